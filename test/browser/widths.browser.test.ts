// Every page of the menu, as every role, on a desktop, a tablet and a phone.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MENU } from '../../src/features/records.ts';
import { type Role, scopeOf } from '../../src/kernel/rights.ts';
import { PHONE, startApp, TABLET, type TestApp, WIDE } from './app.ts';
import { findLayoutFaults } from './layout.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(() => app?.stop());

const PEOPLE: Record<Role, string> = {
  administrator: 'quantri',
  office: 'vanphong',
  reporter: 'taichinh',
  leader: 'lanhdao',
  member: 'uyvien',
  inspector: 'kiemtra',
};

/** The pages behind the tabs of the menu entry for investment. */
const INVESTMENT_PAGES = [
  '/projects',
  ...['plans', 'report', 'key-projects', 'steering', 'analysis', 'financial-plan'].map(
    (page) => `/investment/${page}`,
  ),
];

const listFaults = async (who: string, paths: readonly string[]): Promise<string[]> => {
  const faults: string[] = [];
  await app.withPage(who, WIDE, async (page) => {
    for (const path of paths) {
      await page.goto(`/app${path}?year=2021`);
      await page.locator('#main h1').waitFor();
      await page.waitForFunction(() => !document.querySelector('.progress-line'));
      for (const width of [WIDE, TABLET, PHONE]) {
        await page.setViewportSize({ width, height: 900 });
        for (const fault of await findLayoutFaults(page)) faults.push(`${path} at ${width} px: ${fault}`);
      }
    }
  });
  return faults;
};

describe('the pages of the menu fit on every screen', () => {
  it.each(Object.entries(PEOPLE) as [Role, string][])('for the role %s', async (role, who) => {
    const paths = MENU.flatMap((group) => group.pages)
      .filter(({ right }) => scopeOf([{ role, unitIds: [] }], right) !== null)
      .map(({ page }) => page);
    expect(await listFaults(who, paths)).toEqual([]);
  });

  it('and so do the pages on investment', async () => {
    expect(await listFaults(PEOPLE.office, INVESTMENT_PAGES)).toEqual([]);
  });
});
