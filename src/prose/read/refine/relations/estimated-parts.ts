// The sentence after an estimated total can list its parts without "trong đó". Their shares then show the whole.
import type { Draft, Step } from '../../site.ts';

/** In points: what the rounding of a printed share allows. */
const mostOff = (share = ''): number => (share.includes('.') ? 0.1 : 0.5);
const DONE = /(?:^| )đã /iu;

const isShareOf = (part: Draft, whole: Draft): boolean =>
  part.unit === whole.unit &&
  part.period === whole.period &&
  part.relations.some(
    ({ type, value }) =>
      type === 'share_pct' &&
      Math.abs((100 * Number(part.value)) / Number(whole.value) - Number(value)) < mostOff(value),
  );

export const estimateParts: Step = (drafts, { text, sentences }) => {
  const estimates = Map.groupBy(
    drafts.filter(({ kind }) => kind === 'estimate'),
    ({ sentence }) => sentence,
  );
  for (const draft of drafts) {
    const whole = estimates.get(draft.sentence - 1)?.[0];
    if (draft.kind !== 'actual' || whole === undefined || !isShareOf(draft, whole)) continue;
    if (!DONE.test(text.slice(sentences[draft.sentence]?.start, draft.at))) draft.kind = 'estimate';
  }
};
