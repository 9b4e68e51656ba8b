import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { openSharedApp } from '../harness/index.ts';
import { scoreYear } from './score.ts';
import { readYear } from './year-file.ts';

const { newWorld } = await openSharedApp();

const WORKING = new URL('working/', import.meta.url);
const FIGURES_PER_QUESTION = 5;
/** How many results a draft still lacks. */
const KNOWN_LOSSES: Readonly<Record<string, number>> = {
  'bac-giang-2023.txt': 2,
  'binh-duong-2022.txt': 1,
  'da-nang-2022.txt': 1,
  'dien-bien-2024.txt': 1,
  'ha-noi-2022.txt': 1,
  'mong-cai-2023.txt': 1,
  'quang-nam-2022.txt': 1,
  'tp-ho-chi-minh-2022.txt': 1,
  'vinh-phuc-2022.txt': 1,
};

it.each(readdirSync(WORKING))(
  'drafts %s with its results, no wrong number and few questions',
  async (name) => {
    const { lost, wrong, figures, questions } = await scoreYear(
      await newWorld(),
      readYear(new URL(name, WORKING)),
    );
    expect(wrong).toEqual([]);
    expect(lost.length, JSON.stringify(lost)).toBeLessThanOrEqual(KNOWN_LOSSES[name] ?? 0);
    expect(questions * FIGURES_PER_QUESTION).toBeLessThanOrEqual(figures);
  },
);

it.each(['binh-dinh-2024.txt', 'binh-thuan-2024.txt', 'ha-tinh-2023.txt', 'khanh-hoa-2024.txt'])(
  'saves %s on its page, newest document first, as the page showed it and without a wrong number',
  async (name) => {
    const year = readYear(new URL(name, WORKING));
    const score = await scoreYear(await newWorld(), year, { together: true, reversed: true });
    expect(score).toMatchObject({ wrong: [], changedBySaving: [] });
    expect(score.lost.length, JSON.stringify(score.lost)).toBeLessThanOrEqual(1);
  },
);
