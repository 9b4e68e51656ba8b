// The page with the targets of a year, as published or in a preview.

import type { z } from 'zod';
import type { PublicAnnouncement, PublicBody, PublicPicture } from '../../features/announcements/contract.ts';
import { formatDay } from '../../kernel/format.ts';
import { getPeriod, periodName } from '../../kernel/period.ts';
import { previewLinks } from './article-links.ts';
import { bandSummary } from './band.ts';
import { type Html, html } from './html.ts';
import { factPath, inLang, layout, type Page, previewBanner, targetsPath } from './layout.ts';
import { targetsTable } from './targets-table.ts';
import { WORDS } from './words.ts';

type Data = { body: z.output<typeof PublicBody>; picture: PublicPicture | null; years: number[] };

const titleOf = ({ total, period }: PublicPicture, { lang }: Page): string =>
  `${total} ${WORDS[lang].targetsOf} ${periodName(getPeriod(period), lang)}`;

const targetsMain = (
  picture: PublicPicture,
  page: Page,
  { navigation, factHref }: { navigation: Html | false; factHref: (factId: string) => string },
): Html => {
  const { lang } = page;
  const t = WORDS[lang];
  return html`<main class="home" id="noi-dung"><p class="over">${t.yearTitle}</p><h1>${titleOf(picture, page)}</h1>
<p class="meta">${picture.theme && html`${t.theme}: “${picture.theme}” · `}${t.snapshot} ${formatDay(picture.snapshot.takenAt, lang)}</p>
${navigation}
<div class="card year">${bandSummary(picture, lang, (id) => `#ct-${id}`)}</div>
${targetsTable(picture, { lang, factHref })}<details class="hash"><summary>${t.technical}</summary><p>${t.figuresHash} (SHA-256): <code>${picture.snapshot.hash}</code></p></details></main>`;
};

export const targetsPage = (page: Page, { body, picture, years }: Data): string => {
  const t = WORDS[page.lang];
  const path = targetsPath(body.slug);
  if (!picture)
    return layout(page, {
      body,
      title: t.targets,
      description: t.noneYetWhy,
      path,
      at: 'targets',
      content: html`<main class="home" id="noi-dung"><h1>${t.noneYet}</h1><p>${t.noneYetWhy}</p></main>`,
    });
  const { year } = getPeriod(picture.period);
  const title = titleOf(picture, page);
  const yearLinks = years.map(
    (one) =>
      html`<a href="${inLang(`${path}?nam=${one}`, page.lang)}"${one === year && html` aria-current="page"`}>${one}</a>`,
  );
  return layout(page, {
    body,
    title,
    description: `${t.yearTitle}: ${title}`,
    path: years[0] === year ? path : `${path}?nam=${year}`,
    at: 'targets',
    content: targetsMain(picture, page, {
      navigation: years.length > 1 && html`<nav class="years" aria-label="${t.years}">${yearLinks}</nav>`,
      factHref: (id) => inLang(factPath(body.slug, id), page.lang),
    }),
  });
};

/** The targets as they would be published with a working copy. */
export const previewTargetsPage = (
  page: Page,
  { body, picture }: PublicAnnouncement,
  announcementId: string,
): string => {
  const links = previewLinks(announcementId);
  const title = titleOf(picture, page);
  const main = targetsMain(picture, page, {
    navigation: html`<p><a href="${inLang(links.article, page.lang)}">${WORDS[page.lang].toPreview}</a></p>`,
    factHref: (id) => links.fact(id, page.lang),
  });
  return layout(page, {
    body,
    title,
    description: title,
    path: links.targets,
    hidden: true,
    content: html`${previewBanner(page)}${main}`,
  });
};

export const missingPage = (page: Page, body: { slug: string; name: string }): string => {
  const t = WORDS[page.lang];
  return layout(page, {
    body,
    title: t.notFound,
    description: t.notFoundWhy,
    path: `/cong-khai/${body.slug}`,
    hidden: true,
    content: html`<main class="home" id="noi-dung"><h1>${t.notFound}</h1><p>${t.notFoundWhy}</p><p><a href="${inLang(`/cong-khai/${body.slug}`, page.lang)}">${t.toHome}</a></p></main>`,
  });
};
