// Lends browser tabs to tests. A new tab compiles all scripts of the application again, which takes longer than loading
// the page, so a tab is emptied after use and lent again.
import type { Browser, Page } from 'playwright-core';

/** Upper limit, in milliseconds, of a random delay of each response. It exposes assertions that do not wait. */
const LATENCY = Number(process.env.PLENUM_TEST_LATENCY ?? 0);

const delayResponses = (limit: number) => {
  const send = globalThis.fetch;
  globalThis.fetch = async (...request) => {
    const response = await send(...request);
    await new Promise((resolve) => setTimeout(resolve, Math.random() * limit));
    return response;
  };
};

const openTab = async (browser: Browser, url: string): Promise<Page> => {
  const context = await browser.newContext({ baseURL: url, locale: 'vi-VN', reducedMotion: 'reduce' });
  if (LATENCY) await context.addInitScript(delayResponses, LATENCY);
  const page = await context.newPage();
  page.setDefaultTimeout(45_000);
  return page;
};

const emptyTab = async (page: Page, url: string): Promise<void> => {
  const context = page.context();
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await context.setOffline(false);
  await page.emulateMedia({ media: null });
  // A page of the same origin keeps the process and its compiled code; about:blank would not.
  await page.goto('/healthz');
  await page.evaluate(() => sessionStorage.clear());
  await page.mouse.move(0, 0);
  const session = await context.newCDPSession(page);
  await session.send('Storage.clearDataForOrigin', { origin: url, storageTypes: 'all' });
  // Browsers keep a public page for a while, and the next test would see the old one.
  const { entries } = await session.send('Page.getNavigationHistory');
  if (entries.some((entry) => entry.url.includes('/cong-khai/')))
    await session.send('Network.clearBrowserCache');
  await session.send('Page.resetNavigationHistory');
  await session.detach();
};

export type LendTab = (use: (page: Page) => Promise<void>) => Promise<void>;

/**
 * Each tab has cookies and storage of its own. Init scripts and a changed clock outlive `emptyTab`: the test that sets
 * them undoes them (`await using`).
 */
export const createTabPool = (browser: Browser, url: string): LendTab => {
  const idle: Page[] = [];
  return async (use) => {
    const page = idle.pop() ?? (await openTab(browser, url));
    const context = page.context();
    try {
      await use(page);
      if (page.isClosed() || context.pages().length > 1) return;
      await emptyTab(page, url);
      idle.push(page);
    } finally {
      if (!idle.includes(page)) await context.close();
    }
  };
};
