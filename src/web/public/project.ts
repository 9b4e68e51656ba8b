// The public page of one project: its description, its published capital and its milestones.
import { SOURCE_NAMES } from '../../features/capital-plans/contract.ts';
import { projectFields } from '../../features/projects/contract.ts';
import { KIND_NAMES } from '../../features/projects/rules.ts';
import type { Capital, PublicProject } from '../../features/public-projects/contract.ts';
import { paidThrough, yearsOf } from '../../features/public-projects/rules.ts';
import { decimal, toDecimalString } from '../../kernel/decimal.ts';
import { formatDay, formatDecimal } from '../../kernel/format.ts';
import type { Lang } from '../../kernel/problem.ts';
import { glyph } from './band.ts';
import { type Html, html } from './html.ts';
import { inLang, layout, type Page, projectsPath } from './layout.ts';
import {
  billions,
  illustrativeMark,
  openDataPath,
  paidBar,
  projectPath,
  statusOf,
  tableOf,
} from './project-parts.ts';
import { PROJECT_WORDS } from './project-words.ts';
import { WORDS } from './words.ts';

const facts = (project: PublicProject, lang: Lang): Html => {
  const t = PROJECT_WORDS[lang];
  const day = (iso: string | null) => iso && formatDay(iso, lang);
  const money = (amount: string | null) => amount && `${billions(amount, lang)} ${t.billions}`;
  const { latitude, longitude, group, sector } = project;
  const lines = [
    [t.size, project.size],
    [t.place, project.place],
    [
      t.coordinates,
      latitude && longitude && `${formatDecimal(latitude, lang)}°; ${formatDecimal(longitude, lang)}°`,
    ],
    [t.totalCost, money(project.totalCost)],
    [t.allotted, money(project.allotted)],
    [t.decidedOn, day(project.decidedOn)],
    [t.startsOn, day(project.startsOn)],
    [t.endsOn, day(project.endsOn)],
    [t.owner, project.ownerUnit.name],
    [t.investor, project.investor],
    [t.sector, sector && projectFields.sector.options[sector][lang]],
    [t.group, group && projectFields.group.options[group][lang]],
    [t.code, project.code],
  ];
  return html`<h2>${t.facts}</h2><dl class="dl">${lines.map(([name, value]) => value && html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`;
};

const rateOf = ({ paid, planned }: Capital, lang: Lang): string => {
  if (paid === null || planned === null || decimal(planned).isZero()) return '–';
  const rate = toDecimalString(decimal(paid).times(100).div(planned).toDecimalPlaces(1));
  return `${formatDecimal(rate, lang, { decimals: 1, fixed: true })}%`;
};

const capitalRow = (one: Capital, lang: Lang): Html => {
  const t = PROJECT_WORDS[lang];
  const through = paidThrough(one);
  const payments = html`<td data-label="${t.paid}">${billions(one.paid, lang)}</td>
<td data-label="${t.rate}">${rateOf(one, lang)}${paidBar(one.paid, one.planned)}</td>
<td data-label="${t.through}">${through ? formatDay(through, lang) : '–'}</td>`;
  return html`<tr><th scope="row">${SOURCE_NAMES[one.source][lang]}${one.isCarriedOver && html`<span class="what">${t.carriedOver}</span>`}</th>
<td data-label="${t.planned}">${billions(one.planned, lang)}</td>${one.firstYear === one.lastYear ? payments : html`<td colspan="3"></td>`}</tr>`;
};

const capitalTable = ({ capital }: PublicProject, lang: Lang): Html => {
  const t = PROJECT_WORDS[lang];
  if (capital.length === 0) return html`<p class="muted">${t.noCapital}</p>`;
  const plans = Map.groupBy(
    capital,
    (one) => `${one.firstYear === one.lastYear ? t.year : t.mediumTerm} ${yearsOf(one)}`,
  );
  const groups = [...plans].map(
    ([name, ofPlan]) =>
      html`<tbody><tr class="area"><th colspan="5" scope="rowgroup">${name}</th></tr>${ofPlan.map((one) => capitalRow(one, lang))}</tbody>`,
  );
  return html`<p class="unit-note">${t.inBillions}</p>${tableOf(t.capital, [t.source, t.planned, t.paid, t.rate, t.through], groups, 'capital')}<p class="note">${t.moneyNote}</p>`;
};

const BANDS = {
  reached: 'met_or_exceeded',
  reached_late: 'nearly_met',
  overdue: 'under_50',
  near: 'no_data',
  waiting: 'no_data',
} as const;

const milestoneTable = ({ milestones }: PublicProject, lang: Lang): Html | false => {
  const t = PROJECT_WORDS[lang];
  const rows = milestones.map(
    ({ name, plannedOn, actualOn, standing }) =>
      html`<tr><th scope="row">${name}</th><td data-label="${t.planned}">${formatDay(plannedOn, lang)}</td>
<td data-label="${t.actual}">${actualOn ? formatDay(actualOn, lang) : '–'}</td>
<td data-label="${t.progress}"><span class="band b-${BANDS[standing]}">${glyph(BANDS[standing])} ${t.standings[standing]}</span></td></tr>`,
  );
  return (
    rows.length > 0 &&
    html`<h2>${t.milestones}</h2>${tableOf(t.milestones, [t.milestone, t.planned, t.actual, t.progress], [html`<tbody>${rows}</tbody>`], 'milestones')}`
  );
};

type Data = { body: { slug: string; name: string }; project: PublicProject };

export const projectPage = (page: Page, { body, project }: Data): string => {
  const { lang } = page;
  const t = PROJECT_WORDS[lang];
  const { paid, totalCost } = project;
  return layout(page, {
    body,
    title: project.name,
    description: [project.size, project.place].filter(Boolean).join(' · ') || t.about,
    path: projectPath(body.slug, project.id),
    at: 'projects',
    content: html`<div class="wrap one"><main id="noi-dung"><p class="meta"><a href="${inLang(projectsPath(body.slug), lang)}">${t.title}</a> · ${KIND_NAMES[project.kind][lang]}</p>
<h1>${project.name}</h1><p>${statusOf(project, lang)}${illustrativeMark(project, lang)}</p>
${paid && totalCost && html`<div class="card paid-so-far"><p><b>${t.paidOf(billions(paid, lang), billions(totalCost, lang))}</b></p>${paidBar(paid, totalCost)}</div>`}
${facts(project, lang)}<h2>${t.capital}</h2>${capitalTable(project, lang)}${milestoneTable(project, lang)}
<p class="note">${t.updated} ${formatDay(project.updatedAt, lang)}.${project.illustrative && ` ${WORDS[lang].illustrativeNote}`}</p>
<p class="no-print">${t.openData}: <a class="underlined" href="${openDataPath(body.slug)}/oc4ids?id=${project.id}" rel="nofollow">${t.package}</a></p></main></div>`,
  });
};
