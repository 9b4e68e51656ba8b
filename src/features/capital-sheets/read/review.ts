// Collects the questions and findings about a table. A row with an open question or an error is not saved.
import { addressOf } from '../../../formats/read/index.ts';
import type { Words } from '../../../kernel/problem.ts';
import type { Finding, Question } from '../contract.ts';

export type Place = { row: number; column: number };
type Asked = Pick<Question, 'title' | 'evidence' | 'options'> & { other?: Question['other'] };
type Mark = 'asked' | 'error' | 'warning';

export const SKIP = 'skip';
export const SKIP_OPTION = { value: SKIP, label: { vi: 'Để ngoài', en: 'Leave out' } };
export const SKIPPED = { vi: 'bạn đã chọn để ngoài', en: 'you chose to leave it out' };

export type Review = ReturnType<typeof createReview>;

export const createReview = (answers: Readonly<Record<string, string>>, unitIds: ReadonlySet<string>) => {
  const questions = new Map<string, { question: Question; rows: Set<number> }>();
  const findings: (Finding & Place)[] = [];
  const marks = new Map<string, Mark>();
  const held = new Set<number>();
  const wrong = new Set<number>();
  const isValid = ({ options, other }: Asked, answer: string): boolean =>
    options.some(({ value }) => value === answer) ||
    (other === 'unit' && unitIds.has(answer)) ||
    (other === 'text' && answer.trim() !== '');
  const report = (level: Finding['level']) => (place: Place, code: string, message: Words) => {
    const address = addressOf(place.row, place.column);
    findings.push({ ...place, address, code, level, message });
    if (level === 'error') wrong.add(place.row);
    if (level === 'error' || !marks.has(address)) marks.set(address, level);
  };
  /** Returns the answer, or null and holds the row back. Rows that ask with the same key share one question. */
  const ask = (
    place: { row: number; column: number | null },
    key: string,
    make: () => Asked,
  ): string | null => {
    const address = place.column === null ? '' : addressOf(place.row, place.column);
    let entry = questions.get(key);
    if (!entry) {
      const asked = make();
      const given = Object.hasOwn(answers, key) ? answers[key] : undefined;
      const answer = given !== undefined && isValid(asked, given) ? given : null;
      entry = { question: { other: null, ...asked, key, address, rows: 0, answer }, rows: new Set() };
      questions.set(key, entry);
    }
    entry.question.rows = entry.rows.add(place.row).size;
    if (entry.question.answer === null) {
      held.add(place.row);
      marks.set(address, 'asked');
    }
    return entry.question.answer;
  };
  return {
    ask,
    answerTo: (key: string): string | undefined => answers[key],
    error: report('error'),
    warn: report('warning'),
    hold: (row: number): void => void held.add(row),
    stateOf: (row: number) => (wrong.has(row) ? 'error' : held.has(row) ? 'held' : null),
    markOf: (address: string) => marks.get(address),
    listQuestions: (): Question[] => [...questions.values()].map(({ question }) => question),
    listFindings: (): Finding[] => findings.toSorted((a, b) => a.row - b.row || a.column - b.column),
  };
};
