// The home page of a body: newest announcement, the year's targets as blocks, key figures, projects, earlier announcements.

import type { PublicHome, PublicPicture, PublicTeaser } from '../../features/announcements/contract.ts';
import type { PublicProjectList } from '../../features/public-projects/contract.ts';
import { BAND_WORDS } from '../../kernel/figures.ts';
import { formatDay } from '../../kernel/format.ts';
import { getPeriod, periodName } from '../../kernel/period.ts';
import { isYesNo } from '../../kernel/yes-no.ts';
import { bandSummary, glyph } from './band.ts';
import { type Html, html } from './html.ts';
import {
  articlePath,
  factPath,
  homePath,
  inLang,
  layout,
  type Page,
  photoPath,
  targetsPath,
} from './layout.ts';
import { projectsSection } from './projects.ts';
import { WORDS } from './words.ts';

const dates = (teaser: PublicTeaser, page: Page): Html => {
  const t = WORDS[page.lang];
  return html`<p class="meta"><time datetime="${teaser.publishedAt}">${formatDay(teaser.publishedAt, page.lang)}</time>${teaser.correctedAt && html` · ${t.correctedOn} ${formatDay(teaser.correctedAt, page.lang)}`}</p>`;
};

const newest = (teaser: PublicTeaser, body: string, page: Page): Html => {
  const t = WORDS[page.lang];
  const href = inLang(articlePath(body, teaser.slug), page.lang);
  const { photo } = teaser;
  return html`<section class="newest${photo && ' with-photo'}" aria-labelledby="moi"><div><p class="over">${t.latest}</p><h1 id="moi"><a href="${href}">${teaser.title}</a></h1>${dates(teaser, page)}<p class="lead">${teaser.lead}</p><p><a class="button" href="${href}">${t.read}</a></p></div>
${photo && html`<a href="${href}" tabindex="-1" aria-hidden="true"><img src="${photoPath(body, photo.id)}" alt="" width="${photo.width}" height="${photo.height}"></a>`}</section>`;
};

const KEY_FIGURES = 6;

const keyFigures = (picture: PublicPicture, body: string, page: Page): Html | false => {
  const t = WORDS[page.lang];
  const { lang } = page;
  const shown = picture.targets
    .map((target) => target.parts[0] ?? target)
    .flatMap(({ result, ...target }) =>
      result?.factId && !target.illustrative && !isYesNo(target.unit)
        ? [{ ...target, ...result, factId: result.factId }]
        : [],
    )
    .slice(0, KEY_FIGURES);
  if (!shown.length) return false;
  return html`<section aria-labelledby="so"><h2 id="so">${t.keyFigures}</h2><ul class="keys">${shown.map(
    (target) => {
      const plan = target.plans.find((one) => one.isRating) ?? target.plans[0];
      const rating = target.band === 'not_scored' ? target.explanation : BAND_WORDS[target.band];
      const share =
        plan?.attainment &&
        `${plan.attainment[lang]} ${(picture.isProgress ? t.planOfYear : t.plan).toLocaleLowerCase(lang)}`;
      const under = picture.isProgress
        ? share && html`<span class="what">${share}</span>`
        : html`<span class="what b-${target.band} band">${glyph(target.band)} ${share ?? rating[lang]}</span>`;
      return html`<li><span class="what">${target.name[lang]}${target.isEstimate && ` (${t.vintage_estimate})`}</span><a class="big live" href="${inLang(factPath(body, target.factId), lang)}" data-fact="${target.factId}">${target.text[lang]}</a>${under}</li>`;
    },
  )}</ul></section>`;
};

const year = (picture: PublicPicture, body: string, page: Page): Html => {
  const t = WORDS[page.lang];
  const targets = inLang(targetsPath(body), page.lang);
  const period = periodName(getPeriod(picture.period), page.lang);
  return html`<section class="card year" aria-labelledby="nam"><h2 id="nam">${picture.total} ${t.targetsOf} ${period}</h2>${picture.theme && html`<p class="muted">${t.theme}: “${picture.theme}”</p>`}
${bandSummary(picture, page.lang, (id) => `${targets}#ct-${id}`)}<p><a href="${targets}">${t.allTargets}</a></p></section>`;
};

export const homePage = (
  page: Page,
  { body, announcements, picture }: PublicHome,
  projects: PublicProjectList,
): string => {
  const t = WORDS[page.lang];
  const [first, ...earlier] = announcements;
  return layout(page, {
    body,
    title: t.announcements,
    description: first?.lead || t.noneYetWhy,
    path: homePath(body.slug),
    at: 'home',
    content: html`<main class="home" id="noi-dung">
${first ? newest(first, body.slug, page) : html`<section class="newest"><h1>${t.noneYet}</h1><p class="lead">${t.noneYetWhy}</p></section>`}
${picture && html`${year(picture, body.slug, page)}${keyFigures(picture, body.slug, page)}`}
${projectsSection(projects, page.lang)}
${earlier.length > 0 && html`<section aria-labelledby="truoc"><h2 id="truoc">${t.earlier}</h2><ul class="teasers">${earlier.map((teaser) => html`<li>${dates(teaser, page)}<a href="${inLang(articlePath(body.slug, teaser.slug), page.lang)}">${teaser.title}</a><p>${teaser.lead}</p></li>`)}</ul></section>`}
</main>`,
  });
};
