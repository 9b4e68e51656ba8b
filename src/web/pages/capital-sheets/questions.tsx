// Questions about the table, with answers of equal weight. Their rows are held back until they are answered.
import { Button, Select, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { Preview, Question } from '../../../features/capital-sheets/contract.ts';
import { contract as people } from '../../../features/people/contract.ts';
import { useLang, useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { words } from './words.ts';

type OnAnswer = (key: string, answer: string) => void;
type Unit = { value: string; label: string };

const AT_FIRST = 6;

export function Questions({
  preview: { questions, openQuestions },
  onAnswer,
}: {
  preview: Preview;
  onAnswer: OnAnswer;
}) {
  const t = useWords(words);
  const lang = useLang();
  const [areAllShown, setAllShown] = useState(false);
  const listed = useRead(people.listUnits, {}, { enabled: questions.some(({ other }) => other === 'unit') });
  const units = (listed.data ?? [])
    .filter(({ validTo }) => validTo === null)
    .map(({ id, name }) => ({ value: id, label: name }));
  const open = questions.filter(({ answer }) => answer === null).slice(0, areAllShown ? undefined : AT_FIRST);
  const answered = questions.filter(({ answer }) => answer !== null);
  const nameAnswer = ({ answer, options }: Question) =>
    options.find(({ value }) => value === answer)?.label[lang] ??
    units.find(({ value }) => value === answer)?.label ??
    answer;
  return (
    <>
      {open.length > 0 && (
        <ul className="plain sheet-questions" aria-label={t('questions')}>
          {open.map((question) => (
            <QuestionCard key={question.key} {...{ question, units, onAnswer }} />
          ))}
        </ul>
      )}
      {openQuestions > open.length && (
        <p className="muted">
          {areAllShown ? (
            t('moreLater', { count: openQuestions - open.length })
          ) : (
            <button type="button" className="linkish" onClick={() => setAllShown(true)}>
              {t('moreQuestions', { count: openQuestions - open.length })}
            </button>
          )}
        </p>
      )}
      {answered.length > 0 && (
        <details className="card pad sheet-list">
          <summary>{t('answered', { count: answered.length })}</summary>
          <ul className="plain lines">
            {answered.map((question) => (
              <li key={question.key}>
                <span>
                  {question.title[lang]} <b>{nameAnswer(question)}</b>
                </span>
                <button type="button" className="linkish nowrap" onClick={() => onAnswer(question.key, '')}>
                  {t('answerAgain')}
                </button>
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}

function QuestionCard({
  question,
  units,
  onAnswer,
}: {
  question: Question;
  units: Unit[];
  onAnswer: OnAnswer;
}) {
  const t = useWords(words);
  const lang = useLang();
  const [typed, setTyped] = useState('');
  const { key, address, title, evidence, options, other, rows } = question;
  const submit = (event: React.FormEvent) => {
    event.preventDefault();
    onAnswer(key, typed.trim());
  };
  return (
    <li className="card question">
      <p className="over small muted">
        <span className="tag warn">{address ? t('cell', { address }) : t('wholeTable')}</span>{' '}
        {t('waiting', { count: rows })}
      </p>
      <h2>{title[lang]}</h2>
      <p className="small muted">{evidence[lang]}</p>
      <div className="row answers">
        {other === 'unit' && (
          <Select
            searchable
            limit={50}
            placeholder={t('chooseUnit')}
            aria-label={t('chooseUnit')}
            data={units}
            value={null}
            onChange={(id) => id && onAnswer(key, id)}
          />
        )}
        {other === 'text' && (
          <form className="row" onSubmit={submit}>
            <TextInput
              aria-label={t('giveReason')}
              placeholder={t('giveReason')}
              maxLength={500}
              value={typed}
              onChange={(event) => setTyped(event.currentTarget.value)}
            />
            <Button type="submit" variant="default" disabled={typed.trim() === ''}>
              {t('useReason')}
            </Button>
          </form>
        )}
        {options.map(({ value, label }) => (
          <Button key={value} variant="default" onClick={() => onAnswer(key, value)}>
            {label[lang]}
          </Button>
        ))}
      </div>
    </li>
  );
}
