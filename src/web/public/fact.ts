// The origin of a published number, as a page and as an HTML fragment for the popover.
import type { PublicFact } from '../../features/announcements/contract.ts';
import { BASELINE_WORDS } from '../../kernel/figures.ts';
import { formatDay, formatInstant, upperFirst } from '../../kernel/format.ts';
import { getPeriod, periodName } from '../../kernel/period.ts';
import type { Lang } from '../../kernel/problem.ts';
import { type Html, html } from './html.ts';
import { articlePath, factPath, inLang, layout, type Page, targetsPath } from './layout.ts';
import { WORDS } from './words.ts';

type Line = [label: string, value: Html | string | null | false];

const sourceText = (source: PublicFact['source'], lang: Lang): string | null =>
  source && ([source.number, source.title].filter(Boolean).join(', ') || WORDS[lang].internalDocument);

const linesOf = (fact: PublicFact, lang: Lang): Line[] => {
  const t = WORDS[lang];
  const kind =
    fact.kind === 'actual' && fact.vintage
      ? t[`vintage_${fact.vintage}`]
      : fact.kind && t[`kind_${fact.kind}`];
  return [
    [t.period, periodName(getPeriod(fact.period), lang)],
    [t.kind, kind],
    [
      t.plan,
      fact.plans.length > 0 &&
        html`${fact.plans.map(
          (plan, i) =>
            html`${i > 0 && ' · '}${plan.text[lang]}${fact.plans.length > 1 && html` <span class="what">${plan.label ?? BASELINE_WORDS[plan.name][lang]}</span>`}`,
        )}`,
    ],
    [t.source, sourceText(fact.source, lang)],
    [t.author, fact.author],
    [t.reportedOn, fact.reportedAt && formatDay(fact.reportedAt, lang)],
    [t.figureVersion, fact.version === null ? null : String(fact.version)],
  ];
};

const definitions = (lines: readonly Line[]): Html =>
  html`<dl class="dl">${lines.map(([label, value]) => value && html`<div><dt>${label}</dt><dd>${value}</dd></div>`)}</dl>`;

const heading = (fact: PublicFact, lang: Lang): Html =>
  html`<b>${fact.name[lang]}</b> <span class="tag">${fact.label[lang]}</span>${fact.illustrative && html` <span class="ill">${WORDS[lang].illustrative}</span>`}`;

const correctionNotice = ({ correction, body }: PublicFact, lang: Lang): Html | false => {
  if (!correction) return false;
  const t = WORDS[lang];
  const { slug, publishedAt, successor } = correction;
  const now =
    successor &&
    html`${t.statesNow} <a href="${inLang(factPath(body.slug, successor.id), lang)}">${successor.text[lang]}</a>.`;
  return html`<p class="notice"><b>${t.correctedOn} ${formatDay(publishedAt, lang)}.</b> ${now} <a href="${inLang(articlePath(body.slug, slug), lang)}#dinh-chinh">${t.corrections}</a></p>`;
};

/** For the popover; the page's script inserts it as it is. */
export const factFragment = (fact: PublicFact, lang: Lang): string =>
  html`${heading(fact, lang)}${correctionNotice(fact, lang)}${definitions(linesOf(fact, lang))}<p class="more"><a href="${inLang(factPath(fact.body.slug, fact.id), lang)}">${WORDS[lang].more}</a></p>`
    .markup;

export const factPage = (page: Page, fact: PublicFact): string => {
  const { lang } = page;
  const t = WORDS[lang];
  const { snapshot } = fact;
  const lines: Line[] = [
    ...linesOf(fact, lang),
    [
      t.indicator,
      fact.indicator &&
        `${fact.indicator.code} · ${(lang === 'en' && fact.indicator.nameEn) || fact.indicator.nameVi}`,
    ],
    [t.place, fact.orgUnit],
    [
      fact.part === 'change' && fact.source ? t.comparedWith : t.computedFrom,
      fact.inputs !== undefined &&
        html`${fact.inputs.map(
          ({ label, source }) =>
            html`<div>${label[lang]}${source && html` <span class="what">${sourceText(source, lang)}</span>`}</div>`,
        )}`,
    ],
    [t.explanation, fact.explanation?.[lang] ?? null],
    [
      t.targets,
      fact.members.length > 0 &&
        html`${fact.members.map(
          ({ targetId, name }, i) =>
            html`${i > 0 && html`<br>`}<a href="${inLang(`${targetsPath(fact.body.slug)}?nam=${getPeriod(fact.period).year}`, lang)}#ct-${targetId}">${name[lang]}</a>`,
        )}`,
    ],
    [
      t.frozen,
      html`${formatInstant(snapshot.takenAt, lang)} · ${snapshot.reason}<details class="hash"><summary>${WORDS[lang].technical}</summary><code>SHA-256 ${snapshot.hash}</code></details>`,
    ],
    [
      t.usedIn,
      fact.announcements.length > 0 &&
        html`${fact.announcements.map(({ slug, title }, i) => html`${i > 0 && html`<br>`}<a href="${inLang(articlePath(fact.body.slug, slug), lang)}">${title}</a>`)}`,
    ],
  ];
  return layout(page, {
    body: fact.body,
    title: `${fact.name[lang]}: ${fact.text[lang]}`,
    description: `${fact.name[lang]}, ${periodName(getPeriod(fact.period), lang)}: ${fact.text[lang]}`,
    path: factPath(fact.body.slug, fact.id),
    content: html`<div class="wrap one"><main id="noi-dung"><p class="meta">${t.whereFrom}</p><h1 class="figure">${upperFirst(fact.text[lang])}</h1><p>${heading(fact, lang)}</p>${correctionNotice(fact, lang)}${definitions(lines)}</main></div>`,
  });
};
