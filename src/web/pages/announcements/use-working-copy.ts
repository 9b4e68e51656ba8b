// The text being edited: saved automatically a moment after each change, and stored in the browser until then.
// Concurrent edits are detected by revision; the second person sees both texts, and nothing is lost.
import { useQueryClient } from '@tanstack/react-query';
import { useCallback, useEffect, useRef, useState } from 'react';
import {
  type Announcement,
  type Content,
  contract,
  type Official,
  type Photo,
} from '../../../features/announcements/contract.ts';
import { removeOnlyResult } from '../../../features/announcements/rules.ts';
import { ApiProblem } from '../../api-problem.ts';
import { call } from '../../client.ts';

export type Copy = { title: string; content: Content; official: Official };
export type SaveState =
  | { state: 'saved'; at: number | null }
  | { state: 'dirty' }
  | { state: 'saving' }
  | { state: 'failed'; error: unknown };

const UNCHANGED: SaveState = { state: 'saved', at: null };
const PAUSE = 1200;
const RETRY = 8000;
const copyOf = ({ title, content, official }: Copy): Copy => ({ title, content, official });
const keyOf = (id: string) => `plenum.announcement.${id}`;

type Kept = { copy: Copy; revision: number };
const readKept = (id: string): Kept | null => {
  try {
    return JSON.parse(sessionStorage.getItem(keyOf(id)) ?? 'null') as Kept | null;
  } catch {
    return null;
  }
};
const keep = (id: string, kept: Kept | null) => {
  try {
    if (kept) sessionStorage.setItem(keyOf(id), JSON.stringify(kept));
    else sessionStorage.removeItem(keyOf(id));
  } catch {
    // A full or forbidden storage costs the second copy, not the text on the page.
  }
};

/** The text on the page and the revision it began with. */
const useText = (loaded: Announcement) => {
  const { id } = loaded;
  const [kept] = useState(() => readKept(id));
  const [copy, setCopy] = useState<Copy>(() => copyOf(kept?.copy ?? loaded));
  /** Counts every time the text is replaced from outside the editor. */
  const [generation, setGeneration] = useState(0);
  const latest = useRef(copy);
  const revision = useRef(kept?.revision ?? loaded.revision);
  const show = useCallback((next: Copy, { isFromEditor = false } = {}) => {
    latest.current = copyOf(next);
    setCopy(latest.current);
    if (!isFromEditor) setGeneration((n) => n + 1);
  }, []);
  /** Shows the text with a part replaced, and stores it in the browser. */
  const edit = useCallback(
    (part: Partial<Copy>, { isFromEditor = true } = {}) => {
      show({ ...latest.current, ...part }, { isFromEditor });
      keep(id, { copy: latest.current, revision: revision.current });
    },
    [id, show],
  );
  return { copy, generation, latest, revision, show, edit, wasKept: kept !== null };
};

/** Gives a saved announcement to the other parts of the page. */
const useShare = (id: string) => {
  const queries = useQueryClient();
  return useCallback(
    (saved: Announcement) => {
      queries.setQueriesData({ queryKey: [contract.getAnnouncement.path, { id }] }, saved);
      // These are read from what was saved.
      for (const { path } of [
        contract.listAnnouncementSources,
        contract.listAnnouncementOrigins,
        contract.listTypedNumbers,
        contract.listDraftRevisions,
      ])
        queries.invalidateQueries({ queryKey: [path, { id }] });
    },
    [id, queries],
  );
};

/** Saves a moment after each change, and again after an error. */
const useAutoSave = (status: SaveState, isInConflict: boolean, save: () => Promise<boolean>): void => {
  useEffect(() => {
    const waits = !isInConflict && (status.state === 'dirty' || status.state === 'failed');
    if (!waits) return;
    const timer = setTimeout(save, status.state === 'dirty' ? PAUSE : RETRY);
    return () => clearTimeout(timer);
  }, [status, isInConflict, save]);
  useEffect(() => {
    const warn = (event: BeforeUnloadEvent) => {
      if (status.state !== 'saved') event.preventDefault();
    };
    window.addEventListener('beforeunload', warn);
    return () => window.removeEventListener('beforeunload', warn);
  }, [status]);
};

export const useWorkingCopy = (loaded: Announcement) => {
  const { id } = loaded;
  const share = useShare(id);
  const { latest, show, edit, ...text } = useText(loaded);
  const { revision } = text;
  const [server, setServer] = useState(loaded);
  const [status, setStatus] = useState<SaveState>(text.wasKept ? { state: 'dirty' } : UNCHANGED);
  const [theirs, setTheirs] = useState<Announcement | null>(null);
  const busy = useRef(false);
  const take = useCallback(
    (next: Announcement, replace: boolean) => {
      revision.current = next.revision;
      setServer(next);
      if (replace) {
        show(next);
        setStatus({ state: 'saved', at: Date.now() });
        keep(id, null);
      }
      share(next);
    },
    [id, share, revision, show],
  );

  const save = useCallback(async (): Promise<boolean> => {
    if (busy.current) return false;
    busy.current = true;
    setStatus({ state: 'saving' });
    const sent = latest.current;
    try {
      const next = await call(contract.saveAnnouncement, { ...sent, id, expectedRevision: revision.current });
      take(next, false);
      const isNewest = latest.current === sent;
      if (isNewest) keep(id, null);
      setStatus(isNewest ? { state: 'saved', at: Date.now() } : { state: 'dirty' });
      return isNewest;
    } catch (error) {
      setStatus({ state: 'failed', error });
      if (error instanceof ApiProblem && error.code === 'conflict')
        setTheirs(await call(contract.getAnnouncement, { id }));
      return false;
    } finally {
      busy.current = false;
    }
  }, [id, take, latest, revision]);
  useAutoSave(status, theirs !== null, save);

  const change = (part: Partial<Copy>, options?: { isFromEditor: boolean }) => {
    edit(part, options);
    setStatus({ state: 'dirty' });
  };
  return {
    ...text,
    // A figure can be corrected in another window while the text stays the same.
    server: loaded.revision === server.revision ? { ...server, changes: loaded.changes } : server,
    status,
    theirs,
    change,
    save,
    take,
    /** Shows the text that the server makes of the saved one. Words typed meanwhile conflict with it, and are not lost. */
    rewrite: async (request: (expectedRevision: number) => Promise<Announcement>): Promise<void> => {
      const sent = latest.current;
      const next = await request(revision.current);
      if (latest.current === sent) take(next, true);
      else setTheirs(next);
    },
    /** Replaces the text from outside the editor, which then shows the new content. */
    replaceContent: (content: Content) => change({ content }, { isFromEditor: false }),
    removeClause: async (factId: string) => {
      // Without a connection the whole clause is removed, with any other result in it.
      const { results, sentences } = await call(contract.listAnnouncementResults, { id }).catch(() => ({
        results: [],
        sentences: [],
      }));
      change(
        { content: removeOnlyResult(latest.current.content, [factId], results, sentences) },
        { isFromEditor: false },
      );
    },
    /** Ends a conflict with this text over the one that was saved meanwhile. */
    settle: (joined: Copy) => {
      if (!theirs) return;
      take(theirs, false);
      show(joined);
      setTheirs(null);
      setStatus({ state: 'dirty' });
    },
    addPhoto: (photo: Photo) => setServer((before) => ({ ...before, photos: [...before.photos, photo] })),
  };
};
export type WorkingCopy = ReturnType<typeof useWorkingCopy>;
