// The page of a published announcement: text with linked numbers, photos, the year's targets as blocks, downloads,
// sharing, corrections, comments.

import type { PublicAnnouncement } from '../../features/announcements/contract.ts';
import { formatDay, formatInstant } from '../../kernel/format.ts';
import { itemAt } from '../../kernel/must-get.ts';
import { getPeriod, periodName } from '../../kernel/period.ts';
import { type ArticleLinks, previewLinks, publishedLinks } from './article-links.ts';
import { bandSummary } from './band.ts';
import { commentsHtml, type Sent } from './comments.ts';
import { type Html, html } from './html.ts';
import { articlePath, homePath, inLang, layout, type Page, previewBanner } from './layout.ts';
import { contentHtml, renderingOf } from './text.ts';
import { WORDS } from './words.ts';

const corrections = (article: PublicAnnouncement, page: Page): Html | false => {
  const t = WORDS[page.lang];
  if (article.versions.length < 2) return false;
  const at = articlePath(article.body.slug, article.slug);
  const newest = itemAt(article.versions, -1);
  const list = article.versions.map(
    ({ version, publishedAt, note }) =>
      html`<li><time datetime="${publishedAt}">${formatInstant(publishedAt, page.lang)}</time> · ${
        version === article.version
          ? html`<b>${t.version} ${version}</b>`
          : html`<a href="${inLang(version === newest.version ? at : `${at}?ban=${version}`, page.lang)}">${t.version} ${version}</a>`
      }: ${note ?? t.firstVersion}</li>`,
  );
  return html`<section class="corrections" aria-labelledby="dinh-chinh"><h2 id="dinh-chinh">${t.corrections}</h2><ol>${list}</ol></section>`;
};

const notice = (article: PublicAnnouncement, page: Page): Html | false => {
  const t = WORDS[page.lang];
  const newest = itemAt(article.versions, -1);
  const at = articlePath(article.body.slug, article.slug);
  if (article.version !== newest.version)
    return html`<p class="notice">${t.olderVersion} <a href="${inLang(at, page.lang)}">${t.toNewest}</a></p>`;
  return (
    newest.note !== null &&
    html`<p class="notice"><b>${t.correctedOn} ${formatDay(newest.publishedAt, page.lang)}.</b> ${newest.note} <a href="#dinh-chinh">${t.corrections}</a></p>`
  );
};

const targetsCard = ({ picture }: PublicAnnouncement, links: ArticleLinks, { lang }: Page): Html => {
  const t = WORDS[lang];
  const targets = inLang(links.targets, lang);
  return html`<section class="card" aria-labelledby="ct"><h2 id="ct">${picture.total} ${t.targetsOf} ${periodName(getPeriod(picture.period), lang)}</h2>
${bandSummary(picture, lang, (id) => `${targets}#ct-${id}`)}
<p><a href="${targets}">${t.allTargets}</a></p></section>`;
};

const downloadsCard = ({ docx, data }: ArticleLinks, { lang }: Page): Html => {
  const t = WORDS[lang];
  return html`<section class="card" aria-labelledby="tai"><h2 id="tai">${t.download}</h2><p><a href="${docx}">${t.asDocx}</a>${data && html`<br>${t.data}: <a href="${data}/xlsx">.xlsx</a> · <a href="${data}/csv">.csv</a> · <a href="${data}/json">.json</a>`}</p></section>`;
};

const sharingCard = (links: ArticleLinks, page: Page): Html => {
  const t = WORDS[page.lang];
  const address = encodeURIComponent(page.origin + links.article);
  return html`<section class="card no-print" aria-labelledby="cs"><h2 id="cs">${t.share}</h2><ul class="row"><li hidden><button class="linkish" type="button" data-copy>${t.copyLink}</button></li><li><a href="https://zalo.me/share?u=${address}" rel="noopener noreferrer" target="_blank">Zalo</a></li><li><a href="https://www.facebook.com/sharer/sharer.php?u=${address}" rel="noopener noreferrer" target="_blank">Facebook</a></li><li hidden><button class="linkish" type="button" data-print>${t.print}</button></li></ul><p class="small" role="status" data-copied="${t.copied}"></p></section>`;
};

const metaLine = (article: PublicAnnouncement, { data }: ArticleLinks, { lang }: Page): Html => {
  const t = WORDS[lang];
  const { publishedAt } = itemAt(article.versions, 0);
  const snapshot = `${t.snapshot} ${formatDay(article.picture.snapshot.takenAt, lang)}`;
  return html`<p class="meta">${t.announcements} · <time datetime="${publishedAt}">${formatInstant(publishedAt, lang)}</time> · ${data ? html`<a href="${data}/json">${snapshot}</a>` : snapshot}</p>`;
};

const jsonLd = (article: PublicAnnouncement, page: Page, photo: string | null) => ({
  '@context': 'https://schema.org',
  '@type': 'NewsArticle',
  headline: article.title,
  description: article.content.lead,
  inLanguage: 'vi',
  datePublished: itemAt(article.versions, 0).publishedAt,
  dateModified: article.publishedAt,
  url: page.origin + articlePath(article.body.slug, article.slug),
  author: {
    '@type': 'GovernmentOrganization',
    name: article.body.name,
    url: page.origin + homePath(article.body.slug),
  },
  publisher: { '@type': 'GovernmentOrganization', name: article.body.name },
  ...(photo && { image: [photo] }),
  ...(article.versions.length > 1 && {
    correction: article.versions.slice(1).map(({ note, publishedAt }) => ({
      '@type': 'CorrectionComment',
      text: note,
      datePublished: publishedAt,
    })),
  }),
});

const firstPhoto = (article: PublicAnnouncement) => {
  for (const block of article.content.sections.flatMap((section) => section.blocks)) {
    const size = block.kind === 'photo' && article.photos.find((photo) => photo.id === block.photoId);
    if (size && block.kind === 'photo') return { ...size, alt: block.alt };
  }
  return null;
};

/** `previewId`: the announcement whose working copy this is, as its authors see it. */
export const articlePage = (
  page: Page,
  article: PublicAnnouncement,
  { sent, previewId }: { sent?: Sent; previewId?: string } = {},
): string => {
  const t = WORDS[page.lang];
  const isPreview = previewId !== undefined;
  const links = isPreview ? previewLinks(previewId) : publishedLinks(article);
  const rendering = renderingOf(article, links, page.lang);
  const photo = firstPhoto(article);
  const inVietnamese = page.lang !== 'vi' && html` lang="vi"`;
  const isNewest = article.version === itemAt(article.versions, -1).version;
  return layout(page, {
    body: article.body,
    title: article.title,
    description: article.content.lead,
    path: links.article,
    type: 'article',
    publishedAt: itemAt(article.versions, 0).publishedAt,
    modifiedAt: article.publishedAt,
    hidden: isPreview || !isNewest,
    ...(photo && {
      image: { path: links.photo(photo.id), alt: photo.alt, width: photo.width, height: photo.height },
    }),
    ...(!isPreview && { jsonLd: jsonLd(article, page, photo && page.origin + links.photo(photo.id)) }),
    content: html`${isPreview && previewBanner(page)}<div class="wrap"><main id="noi-dung"><article>
${metaLine(article, links, page)}<h1${inVietnamese}>${article.title}</h1>${!isPreview && notice(article, page)}
<div${inVietnamese}>${contentHtml(article.content, rendering)}</div>
${article.illustrativeFactIds.length > 0 && html`<p class="note">${t.illustrativeMarkNote}</p>`}
<details class="hash"><summary>${t.technical}</summary>${!isPreview && html`<p>${t.contentHash} (SHA-256): <code>${article.hash}</code></p>`}<p>${t.figuresHash} (SHA-256): <code>${article.picture.snapshot.hash}</code></p></details></article>
${corrections(article, page)}${!isPreview && commentsHtml(article, page, sent)}</main>
<aside>${targetsCard(article, links, page)}${downloadsCard(links, page)}${!isPreview && sharingCard(links, page)}</aside></div>`,
  });
};
