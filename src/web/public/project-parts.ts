// What the list of projects, a project's page and the home page have in common.

import { STATUS_NAMES } from '../../features/projects/rules.ts';
import type { PublicProject } from '../../features/public-projects/contract.ts';
import type { DecimalString } from '../../kernel/decimal.ts';
import { formatSpan } from '../../kernel/format.ts';
import { formatBillions } from '../../kernel/money.ts';
import type { Lang } from '../../kernel/problem.ts';
import { glyph } from './band.ts';
import { type Html, html } from './html.ts';
import { inLang, projectsPath } from './layout.ts';
import { PROJECT_WORDS } from './project-words.ts';
import { WORDS } from './words.ts';

export const projectPath = (body: string, id: string): string => `${projectsPath(body)}/${id}`;
export const openDataPath = (body: string): string => `/api/public/${body}/open-data`;

/** Small amounts get more decimals, so that a payment never reads as 0. */
export const billions = (amount: DecimalString | null, lang: Lang): string =>
  amount === null ? '–' : formatBillions(amount, lang, Number(amount) > 0 && Number(amount) < 100 ? 3 : 1);

export const illustrativeMark = ({ illustrative }: PublicProject, lang: Lang): Html | false =>
  illustrative && html` <span class="ill">${WORDS[lang].illustrative}</span>`;

export const statusOf = ({ status, standing, daysLate }: PublicProject, lang: Lang): Html => {
  const name = STATUS_NAMES[status][lang];
  if (standing === 'finished')
    return html`<span class="band b-met_or_exceeded">${glyph('met_or_exceeded')} ${name}</span>`;
  if (standing !== 'behind') return html`<span>${name}</span>`;
  return html`<span>${name}</span> <span class="band b-under_50">${glyph('under_50')} ${PROJECT_WORDS[lang].late(formatSpan(daysLate, lang))}</span>`;
};

/** An SVG, because the pages allow no inline style. The figures are written beside it. */
export const paidBar = (paid: DecimalString | null, whole: DecimalString | null): Html | false => {
  if (paid === null || !(Number(whole) > 0)) return false;
  const share = Math.min(100, (100 * Number(paid)) / Number(whole)).toFixed(1);
  return html`<svg class="paid-bar" aria-hidden="true"><rect width="100%" height="100%"/><rect width="${share}%" height="100%"/></svg>`;
};

export const tableOf = (
  caption: string,
  heads: readonly string[],
  rows: readonly Html[],
  name: string,
): Html =>
  html`<div class="tbl ${name}"><table><caption class="sr">${caption}</caption>
<thead><tr>${heads.map((head) => html`<th scope="col">${head}</th>`)}</tr></thead>${rows}</table></div>`;

const yearsOf = ({ startsOn, endsOn }: PublicProject): string =>
  startsOn || endsOn ? [...new Set([startsOn, endsOn].map((day) => day?.slice(0, 4) ?? '…'))].join('–') : '–';

const row = (project: PublicProject, body: string, lang: Lang): Html => {
  const t = PROJECT_WORDS[lang];
  const { milestones, paid, totalCost } = project;
  const reached = milestones.filter(({ actualOn }) => actualOn).length;
  return html`<tr><th scope="row"><a href="${inLang(projectPath(body, project.id), lang)}">${project.name}</a>${illustrativeMark(project, lang)}<span class="what">${[project.place, project.size].filter(Boolean).join(' · ')}</span></th>
<td data-label="${t.time}">${yearsOf(project)}</td>
<td data-label="${t.totalCost}">${billions(totalCost, lang)}</td>
<td data-label="${t.allotted}">${billions(project.allotted, lang)}</td>
<td data-label="${t.paid}">${billions(paid, lang)}${paidBar(paid, totalCost)}</td>
<td data-label="${t.progress}"><span>${statusOf(project, lang)}</span>${milestones.length > 0 && html`<span class="what">${t.reached(reached, milestones.length)}</span>`}</td></tr>`;
};

export const projectsTable = (projects: readonly PublicProject[], body: string, lang: Lang): Html => {
  const t = PROJECT_WORDS[lang];
  const heads = [t.project, t.time, t.totalCost, t.allotted, t.paid, t.progress];
  const rows = html`<tbody>${projects.map((project) => row(project, body, lang))}</tbody>`;
  return html`<p class="unit-note">${t.inBillions}</p>${tableOf(t.title, heads, [rows], 'projects')}<p class="note">${t.moneyNote}${projects.some(({ illustrative }) => illustrative) && ` ${WORDS[lang].illustrativeNote}`}</p>`;
};
