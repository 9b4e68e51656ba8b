// Which results of the year the text states: each is a sentence that Space sets in or takes out.
import { Button, TextInput } from '@mantine/core';
import { useMemo, useState } from 'react';
import {
  type Content,
  contract,
  type Origins,
  type ResultItem,
  type ResultList,
} from '../../../features/announcements/contract.ts';
import { holdsResult, listRuns, textOf, toggleResult } from '../../../features/announcements/rules.ts';
import { AREA_WORDS, AREAS } from '../../../kernel/figures.ts';
import { fold } from '../../../kernel/folding.ts';
import { Dialog } from '../../components/dialog.tsx';
import { PassageQuote } from '../../components/passage-quote.tsx';
import { sourceAddress } from '../../components/source-link.tsx';
import { Await } from '../../components/states.tsx';
import { useLang, useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { focusInDialog, moveFocus } from './move-focus.ts';
import { words } from './words.ts';

type Props = {
  announcementId: string;
  content: Content;
  opened: boolean;
  onClose: () => void;
  onChange: (content: Content) => void;
};

export function ResultPicker({ announcementId, opened, onClose, ...text }: Props) {
  const t = useWords(words);
  const query = useRead(contract.listAnnouncementResults, { id: announcementId }, { enabled: opened });
  const origins = useRead(contract.listAnnouncementOrigins, { id: announcementId }, { enabled: opened });
  return (
    <Dialog opened={opened} onClose={onClose} title={t('chooseResults')} size={860}>
      <Await query={query}>
        {(list) => <Results list={list} origins={origins.data} onClose={onClose} {...text} />}
      </Await>
    </Dialog>
  );
}

type ResultsProps = Pick<Props, 'content' | 'onChange' | 'onClose'> & {
  list: ResultList;
  origins: Origins | undefined;
};

/** A plan is quoted only on request, in the editor: it would double the list. */
const quoteFinder = ({ facts, quotes }: Origins = { facts: [], quotes: [] }) => {
  const indexes = new Map(
    facts.map(({ id, part, quote, baseQuote, inputs = [] }) => [
      id,
      part === 'plan' ? [] : [quote, ...inputs.map((one) => one.quote), baseQuote],
    ]),
  );
  return ({ factIds }: ResultItem): Origins['quotes'] =>
    [...new Set(factIds.flatMap((id) => indexes.get(id) ?? []))].flatMap((at) => quotes[at ?? -1] ?? []);
};

function Results({ list, origins, content, onChange, onClose }: ResultsProps) {
  const { results } = list;
  const t = useWords(words);
  const lang = useLang();
  const [search, setSearch] = useState('');
  // Set when the filter is switched on, so that a result stays in the list after it was added.
  const [unusedKeys, setUnusedKeys] = useState<ReadonlySet<string> | null>(null);
  const [hidesQuotes, setHidesQuotes] = useState(false);
  const found = useMemo(() => {
    const parts = fold(search).split(/\s+/).filter(Boolean);
    return results.filter(
      ({ key, runs }) =>
        (unusedKeys?.has(key) ?? true) && parts.every((part) => fold(textOf(runs)).includes(part)),
    );
  }, [results, search, unusedKeys]);
  const quotesOf = useMemo(() => quoteFinder(origins), [origins]);
  const runs = listRuns(content);
  const isIn = ({ factIds }: ResultItem) => holdsResult(runs, factIds);
  const unused = results.filter((result) => !isIn(result));
  const toggle = (result: ResultItem) => onChange(toggleResult(content, result, list));
  return (
    <>
      <p className="muted">
        {t('chooseResultsHint', { in: results.length - unused.length, all: results.length })}
      </p>
      <TextInput
        label={t('searchResults')}
        ref={focusInDialog}
        data-autofocus
        onKeyDown={moveFocus}
        value={search}
        onChange={(event) => setSearch(event.currentTarget.value)}
      />
      <div className="row result-filters">
        <Toggle
          isOn={unusedKeys !== null}
          onChange={(isOn) => setUnusedKeys(isOn ? new Set(unused.map(({ key }) => key)) : null)}
        >
          {t('onlyUnused', { count: unused.length })}
        </Toggle>
        <Toggle isOn={hidesQuotes} onChange={setHidesQuotes}>
          {t('hideQuotes')}
        </Toggle>
      </div>
      {!found.length && <p className="muted">{t('noResults')}</p>}
      <fieldset className="results" onKeyDown={moveFocus} aria-label={t('chooseResults')}>
        {AREAS.map((area) => {
          const own = found.filter((result) => result.area === area);
          return (
            own.length > 0 && (
              <fieldset key={area}>
                <legend>{AREA_WORDS[area][lang]}</legend>
                {own.map((result) => (
                  <div key={result.key} className="result">
                    <label>
                      <input type="checkbox" checked={isIn(result)} onChange={() => toggle(result)} />
                      <span>
                        {textOf(result.runs)}{' '}
                        {result.needsCheck && <span className="tag warn">{t('needsCheck')}</span>}
                      </span>
                    </label>
                    {(!hidesQuotes || result.needsCheck) &&
                      quotesOf(result).map((quote) => (
                        <PassageQuote key={sourceAddress(quote.source)} {...quote} />
                      ))}
                  </div>
                ))}
              </fieldset>
            )
          );
        })}
      </fieldset>
      <div className="update-actions">
        <div className="row">
          <Button onClick={onClose}>{t('resultsDone', { count: results.length - unused.length })}</Button>
        </div>
      </div>
    </>
  );
}

type ToggleProps = { isOn: boolean; onChange: (isOn: boolean) => void; children: React.ReactNode };

function Toggle({ isOn, onChange, children }: ToggleProps) {
  return (
    <button
      type="button"
      className={isOn ? 'pick on' : 'pick'}
      aria-pressed={isOn}
      onClick={() => onChange(!isOn)}
    >
      {children}
    </button>
  );
}
