// The state of a review. Each decision is saved on the server after a short delay, other people's changes are merged
// in, and unsent decisions are stored in the browser.
import { useQueryClient } from '@tanstack/react-query';
import { useCallback, useEffect, useRef, useState } from 'react';
import { contract } from '../../../features/readings/contract.ts';
import {
  applyResponse,
  decide,
  type Review,
  startReview,
  unsavedDecisions,
} from '../../../features/readings/rules.ts';
import { contract as yearPapers } from '../../../features/year-papers/contract.ts';
import type { ResponseOf } from '../../../kernel/endpoint.ts';
import { ApiProblem } from '../../api-problem.ts';
import { call } from '../../client.ts';

export type Reading = ResponseOf<typeof contract.getReading>;
export type SaveState = 'kept' | 'saving' | 'failed';

const SAVE_AFTER = 600;
const RETRY_AFTER = 4000;
const POLL_EVERY = 4000;
const keyOf = (id: string) => `plenum.reading.${id}`;

const begin = (reading: Reading): Review => {
  const review = startReview(reading);
  try {
    const waiting = JSON.parse(localStorage.getItem(keyOf(reading.id)) ?? '[]') as ReturnType<
      typeof unsavedDecisions
    >;
    return decide(review, Object.fromEntries(waiting.map((one) => [one.factId, one.state])));
  } catch {
    return review;
  }
};

const storeUnsaved = (id: string, review: Review): void => {
  try {
    const waiting = unsavedDecisions(review);
    if (waiting.length) localStorage.setItem(keyOf(id), JSON.stringify(waiting));
    else localStorage.removeItem(keyOf(id));
  } catch {
    // Without storage, only decisions of the last second can be lost.
  }
};

export const useReview = (reading: Reading) => {
  const { id } = reading;
  const queries = useQueryClient();
  const [review, setReview] = useState(() => begin(reading));
  const [saved, setSaved] = useState<{ state: SaveState; at: string | null }>({ state: 'kept', at: null });
  const latest = useRef(review);
  latest.current = review;

  // Changes with every decision, which restarts the delay before saving; 0 when everything is saved.
  const waiting = Object.keys(review.unsaved).length > 0 ? review.stamp : 0;
  const sending = useRef<Promise<number> | null>(null);

  /** Saves all decisions made before the call and resolves to the revision the person has seen. */
  const flush = useCallback(async (): Promise<number> => {
    await sending.current?.catch(() => null);
    const { unsaved, revision } = latest.current;
    const decisions = unsavedDecisions(latest.current);
    if (!decisions.length) return revision;
    setSaved((before) => ({ ...before, state: 'saving' }));
    const send = async () => {
      const answer = await call(contract.saveDecisions, { id, since: revision, decisions });
      latest.current = applyResponse(latest.current, answer, unsaved);
      setReview((before) => applyResponse(before, answer, unsaved));
      setSaved({ state: 'kept', at: answer.savedAt });
      return answer.changes.length ? revision : answer.revision;
    };
    sending.current = send().finally(() => {
      sending.current = null;
    });
    return sending.current;
  }, [id]);

  useEffect(() => storeUnsaved(id, review), [id, review]);

  // Leaving cancels the delayed save below, and the page of the year shows the same decisions.
  useEffect(
    () => () => {
      flush()
        .then(() => {
          storeUnsaved(id, latest.current);
          return queries.invalidateQueries({ queryKey: [yearPapers.listYearPapers.path] });
        })
        // They stay in the browser's storage until the reading is opened again.
        .catch(() => null);
    },
    [id, flush, queries],
  );

  useEffect(() => {
    if (!waiting) return;
    let timer: ReturnType<typeof setTimeout>;
    const attempt = () => {
      flush().catch((error) => {
        setSaved((before) => ({ ...before, state: 'failed' }));
        // 422: someone else saved or discarded the reading. Fetch it again to show that.
        if (error instanceof ApiProblem && error.status === 422)
          queries.invalidateQueries({ queryKey: [contract.getReading.path] });
        else timer = setTimeout(attempt, RETRY_AFTER);
      });
    };
    timer = setTimeout(attempt, SAVE_AFTER);
    return () => clearTimeout(timer);
  }, [waiting, flush, queries]);

  useEffect(() => {
    const poll = setInterval(async () => {
      if (document.hidden || sending.current) return;
      try {
        const answer = await call(
          contract.listChanges,
          { id, since: latest.current.revision },
          { quiet: true },
        );
        if (answer.status !== 'draft') queries.invalidateQueries({ queryKey: [contract.getReading.path] });
        else if (answer.changes.length) setReview((before) => applyResponse(before, answer));
      } catch {
        // Ignored: the next poll tries again.
      }
    }, POLL_EVERY);
    return () => clearInterval(poll);
  }, [id, queries]);

  return { review, change: setReview, saved, flush, latest };
};
