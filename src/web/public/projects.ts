// The public list of projects, with a search form that needs no script.
import { PROJECT_KINDS, PROJECT_STATUSES, projectFields } from '../../features/projects/contract.ts';
import { KIND_NAMES, STATUS_NAMES } from '../../features/projects/rules.ts';
import {
  type Filter,
  PACKAGE_SIZE,
  PAGE_SIZE,
  type PublicProjectList,
  TABLES,
} from '../../features/public-projects/contract.ts';
import { formatDecimal } from '../../kernel/format.ts';
import type { Lang } from '../../kernel/problem.ts';
import { type Html, html } from './html.ts';
import { inLang, layout, type Page, projectsPath } from './layout.ts';
import { billions, openDataPath, projectsTable } from './project-parts.ts';
import { PROJECT_WORDS } from './project-words.ts';

/** The names of the list's input in the address. */
export const PARAMETERS = {
  q: 'tim',
  kind: 'loai',
  sector: 'nganh',
  status: 'trang-thai',
  unitId: 'don-vi',
  page: 'trang',
} as const;

const ON_HOME_PAGE = 5;

const pathOf = (body: string, filter: Filter, page: number): string => {
  const input = { ...filter, page: page > 1 && String(page) };
  const query = new URLSearchParams();
  for (const [field, name] of Object.entries(PARAMETERS)) {
    const value = input[field as keyof typeof PARAMETERS];
    if (value) query.set(name, value);
  }
  return `${projectsPath(body)}${query.size ? `?${query}` : ''}`;
};

const searchForm = ({ body, all }: PublicProjectList, filter: Filter, lang: Lang): Html => {
  const t = PROJECT_WORDS[lang];
  const select = (field: keyof Filter, label: string, options: readonly (readonly [string, string])[]) =>
    html`<label>${label}<select name="${PARAMETERS[field]}"><option value="">${t.any}</option>${options.map(
      ([value, name]) =>
        html`<option value="${value}"${value === filter[field] && html` selected`}>${name}</option>`,
    )}</select></label>`;
  const statuses = PROJECT_STATUSES.filter((status) => all.statuses.includes(status));
  return html`<form class="finder no-print" role="search" action="${projectsPath(body.slug)}">
<label>${t.search}<input type="search" name="${PARAMETERS.q}" value="${filter.q}" maxlength="200"></label>
${select(
  'kind',
  t.kind,
  PROJECT_KINDS.map((kind) => [kind, KIND_NAMES[kind][lang]]),
)}
${select(
  'sector',
  t.sector,
  all.sectors.map((sector) => [sector, projectFields.sector.options[sector][lang]]),
)}
${select(
  'status',
  t.status,
  statuses.map((status) => [status, STATUS_NAMES[status][lang]]),
)}
${select(
  'unitId',
  t.owner,
  all.units.map(({ id, name }) => [id, name]),
)}
${lang === 'en' && html`<input type="hidden" name="lang" value="en">`}<button>${t.find}</button></form>`;
};

const pager = ({ body, page, total }: PublicProjectList, filter: Filter, lang: Lang): Html | false => {
  const t = PROJECT_WORDS[lang];
  const pages = Math.ceil(total / PAGE_SIZE);
  const link = (to: number, rel: string, word: string) =>
    to >= 1 &&
    to <= pages &&
    html`<a rel="${rel}" href="${inLang(pathOf(body.slug, filter, to), lang)}">${word}</a>`;
  return (
    pages > 1 &&
    html`<nav class="pager" aria-label="${t.pages}">${link(page - 1, 'prev', t.previous)}<span>${t.page(page, pages)}</span>${link(page + 1, 'next', t.next)}</nav>`
  );
};

const downloads = ({ body, all, openData }: PublicProjectList, lang: Lang): Html => {
  const t = PROJECT_WORDS[lang];
  const path = openDataPath(body.slug);
  const parts = Array.from({ length: Math.ceil(all.count / PACKAGE_SIZE) }, (_, at) => at + 1);
  return html`<section class="card downloads no-print" aria-labelledby="mo"><h2 id="mo">${t.openData}</h2><ul>
${TABLES.map((table) => html`<li><a href="${path}/csv/${table}" rel="nofollow">${t.tables[table]}</a></li>`)}
${parts.map((part) => html`<li><a href="${path}/oc4ids?page=${part}" rel="nofollow">${t.package}${parts.length > 1 && `, ${t.part} ${part}`}</a></li>`)}
${openData.licenseUrl && html`<li><a href="${openData.licenseUrl}" rel="license">${t.license}</a></li>`}</ul>
${!openData.isRegistered && html`<p class="small">${t.unregistered(openData.prefix)}</p>`}</section>`;
};

const summaryOf = ({ total, totalCost }: PublicProjectList, lang: Lang): string =>
  PROJECT_WORDS[lang].summary(formatDecimal(String(total), lang), billions(totalCost, lang));

export const projectsPage = (page: Page, list: PublicProjectList, filter: Filter): string => {
  const { lang } = page;
  const t = PROJECT_WORDS[lang];
  const { body } = list;
  const found = list.total
    ? html`${projectsTable(list.projects, body.slug, lang)}${pager(list, filter, lang)}`
    : html`<p><a class="button" href="${inLang(projectsPath(body.slug), lang)}">${t.clear}</a></p>`;
  return layout(page, {
    body,
    title: t.title,
    description: t.about,
    path: pathOf(body.slug, filter, list.page),
    at: 'projects',
    hidden: pathOf(body.slug, filter, 1) !== projectsPath(body.slug),
    content: list.all.count
      ? html`<main class="home" id="noi-dung"><p class="over">${t.title}</p><h1>${list.total ? summaryOf(list, lang) : t.nothing}</h1>
${searchForm(list, filter, lang)}${found}${downloads(list, lang)}</main>`
      : html`<main class="home" id="noi-dung"><h1>${t.none}</h1><p>${t.noneWhy}</p></main>`,
  });
};

/** The first projects, for the home page. */
export const projectsSection = (list: PublicProjectList, lang: Lang): Html | false => {
  const t = PROJECT_WORDS[lang];
  const { slug } = list.body;
  return (
    list.total > 0 &&
    html`<section aria-labelledby="du-an"><h2 id="du-an">${t.title}</h2><p class="muted">${summaryOf(list, lang)}</p>
${projectsTable(list.projects.slice(0, ON_HOME_PAGE), slug, lang)}<p><a href="${inLang(projectsPath(slug), lang)}">${t.seeAll(formatDecimal(String(list.total), lang))}</a></p></section>`
  );
};
