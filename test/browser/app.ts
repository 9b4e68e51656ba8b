// Starts the complete application for a browser test, with the demo data in its own database, and opens pages in
// Chromium signed in as one of the demo users.

import { createServer } from 'node:net';
import { type Browser, type BrowserContext, chromium, type Page } from 'playwright-core';
import { inject } from 'vitest';
import { emailOf, loadBenTre } from '../../seeds/ben-tre/index.ts';
import { DEMO_PASSWORD } from '../../seeds/ben-tre/people.ts';
import { findDemonstration } from '../../seeds/demonstration.ts';
import { type Running, serve } from '../../src/main.ts';
import type { Store } from '../../src/store/connect.ts';
import { openTestStore } from '../harness/database.ts';
import { openSnapshot } from '../harness/snapshot.ts';
import { CHROMIUM } from './chromium.ts';
import { createTabPool } from './tabs.ts';

/** Viewport widths: all columns visible, a tablet, and a phone. */
export const WIDE = 1280;
export const TABLET = 820;
export const PHONE = 390;

/** Keys of the demo users: 'vanphong' (office), 'lanhdao' (leader), 'taichinh' (reporter) … */
export type Who = string;

export type TestApp = {
  address: string;
  running: Running;
  /**
   * Passes an empty tab, signed in as `who` (null: signed out), to `use`. Errors on the page fail the test.
   */
  withPage: (
    who: Who | null,
    width: number,
    use: (page: Page, context: BrowserContext) => Promise<void>,
  ) => Promise<void>;
  stop: () => Promise<void>;
};

const ARGUMENTS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // A page lives for seconds: optimizing its scripts and frequent garbage collection cost more than they save.
  '--js-flags=--max-opt=1 --min-semi-space-size=32',
];

const openDemonstration = async (): Promise<Store> => {
  const file = inject('demonstration');
  if (file) return openSnapshot(file);
  const store = await openTestStore();
  await loadBenTre(store);
  return store;
};

type Load = (store: Store) => Promise<unknown>;

/** Starts with the demo data of Bến Tre, or with that of `instead`; `also` adds to either. */
export const startApp = async ({ instead, also }: { instead?: Load; also?: Load } = {}): Promise<TestApp> => {
  const store = await (instead ? openTestStore() : openDemonstration());
  await instead?.(store);
  await also?.(store);
  const port = await freePort();
  const url = `http://127.0.0.1:${port}`;
  const running = await serve(
    {
      port,
      host: '127.0.0.1',
      url,
      dataFolder: '',
      secret: 'a secret for browser tests only, 32 long',
      mail: { from: 'plenum@localhost' },
    },
    store,
    await findDemonstration(store),
  );
  const browser = await chromium.launch({ executablePath: CHROMIUM, args: ARGUMENTS });
  const sessions = new Map<Who, BrowserState>();
  const lendTab = createTabPool(browser, url);
  const withPage: TestApp['withPage'] = (who, width, use) =>
    lendTab(async (page) => {
      const context = page.context();
      await page.setViewportSize({ width, height: width === PHONE ? 844 : 900 });
      if (who) await context.addCookies((await signedIn(browser, url, who, sessions)).cookies);
      const errors: Error[] = [];
      const collect = (error: Error) => errors.push(error);
      page.on('pageerror', collect);
      await use(page, context);
      page.off('pageerror', collect);
      if (errors.length) throw errors[0]!;
    });
  return {
    address: url,
    running,
    withPage,
    stop: async () => {
      await browser.close();
      await running.stop();
    },
  };
};

type BrowserState = Awaited<ReturnType<BrowserContext['storageState']>>;

/** Signs in once per person and shares the session cookies between their pages. */
const signedIn = async (
  browser: Browser,
  url: string,
  who: Who,
  sessions: Map<Who, BrowserState>,
): Promise<BrowserState> => {
  const kept = sessions.get(who);
  if (kept) return kept;
  const context = await browser.newContext({ baseURL: url });
  const response = await context.request.post('/api/auth/sign-in/email', {
    headers: { 'x-plenum': '1' },
    data: { email: emailOf(who), password: DEMO_PASSWORD },
  });
  if (!response.ok()) throw new Error(`${who} cannot sign in: ${response.status()} ${await response.text()}`);
  const state = await context.storageState();
  await context.close();
  sessions.set(who, state);
  return state;
};

const freePort = (): Promise<number> =>
  new Promise((resolve, reject) => {
    const probe = createServer();
    probe.once('error', reject);
    probe.listen(0, '127.0.0.1', () => {
      const address = probe.address();
      probe.close(() =>
        typeof address === 'object' && address ? resolve(address.port) : reject(new Error('no port')),
      );
    });
  });
