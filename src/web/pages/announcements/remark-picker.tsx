// The judgements in the period's documents: each is a paragraph that Space adds to the text or removes.
import { Button, TextInput } from '@mantine/core';
import { useState } from 'react';
import { contract, type Remark } from '../../../features/announcements/contract.ts';
import { addRemark, paragraphsByText, removeRemark } from '../../../features/announcements/rules.ts';
import { fold } from '../../../kernel/folding.ts';
import { Dialog } from '../../components/dialog.tsx';
import { PassageQuote } from '../../components/passage-quote.tsx';
import { Await } from '../../components/states.tsx';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { focusInDialog, moveFocus } from './move-focus.ts';
import { words } from './remark-words.ts';
import type { WorkingCopy } from './use-working-copy.ts';

type Props = { work: WorkingCopy; onClose: () => void };

export function RemarkPicker({ opened, work, onClose }: Props & { opened: boolean }) {
  const t = useWords(words);
  const query = useRead(contract.listAnnouncementRemarks, { id: work.server.id }, { enabled: opened });
  return (
    <Dialog opened={opened} onClose={onClose} title={t('title')} size={860}>
      <Await query={query}>
        {({ remarks, isPartial }) => (
          <>
            <p className="muted">{t(remarks.length ? 'hint' : 'none')}</p>
            {isPartial && <p>{t('partial')}</p>}
            {remarks.length > 0 && <Remarks remarks={remarks} work={work} onClose={onClose} />}
          </>
        )}
      </Await>
    </Dialog>
  );
}

function Remarks({ remarks, work, onClose }: Props & { remarks: readonly Remark[] }) {
  const t = useWords(words);
  const [search, setSearch] = useState('');
  const parts = fold(search).split(/\s+/).filter(Boolean);
  const found = remarks.filter(({ text }) => parts.every((part) => fold(text).includes(part)));
  const { content } = work.copy;
  const paragraphs = paragraphsByText(content);
  const isIn = ({ text }: Remark) => paragraphs.has(text);
  const toggle = (remark: Remark) =>
    work.replaceContent((isIn(remark) ? removeRemark : addRemark)(content, remark, remarks));
  return (
    <>
      <TextInput
        label={t('search')}
        ref={focusInDialog}
        data-autofocus
        onKeyDown={moveFocus}
        value={search}
        onChange={(event) => setSearch(event.currentTarget.value)}
      />
      {!found.length && <p className="muted">{t('notFound')}</p>}
      <fieldset className="results remarks" onKeyDown={moveFocus} aria-label={t('title')}>
        {[...Map.groupBy(found, ({ kind }) => kind)].map(([kind, own]) => (
          <fieldset key={kind}>
            <legend>{t(kind)}</legend>
            {own.map((remark) => (
              <div key={remark.text} className="result">
                <label>
                  <input type="checkbox" checked={isIn(remark)} onChange={() => toggle(remark)} />
                  <span lang="vi">{remark.text}</span>
                </label>
                <div className="remark-source">
                  <PassageQuote source={remark.source} issuedOn={remark.issuedOn} passage={null} />
                  {!remark.isPublic && <span className="tag">{t('internal')}</span>}
                </div>
              </div>
            ))}
          </fieldset>
        ))}
      </fieldset>
      <div className="update-actions">
        <div className="row">
          <Button onClick={onClose}>{t('done', { count: remarks.filter(isIn).length })}</Button>
        </div>
      </div>
    </>
  );
}
