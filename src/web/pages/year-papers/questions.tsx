// The open questions, followed by the answered ones in one line each.

import { Button } from '@mantine/core';
import { useEffect, useRef, useState } from 'react';
import type { Question, YearPapers } from '../../../features/year-papers/contract.ts';
import { toastUndo } from '../../components/undo-toast.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { type Adoption, AdoptionCard } from './adoption-card.tsx';
import { focusQuestion } from './focus-question.ts';
import { type EnteredPlan, PlanDialog } from './plan-dialog.tsx';
import { QuestionCard } from './question-card.tsx';
import { answerWords, questionText } from './question-words.ts';
import { useAnswers } from './use-answers.ts';
import { VersionCard } from './version-card.tsx';
import { words } from './words.ts';

type Props = { data: YearPapers; adoption: Adoption | null };

/** An answered card disappears with the focus in it; the next one takes it, and after the last the box of the save button. */
const useFocusAfterAnswer = (isAnswering: boolean, openCount: number) => {
  const before = useRef<{ at: number; openCount: number } | null>(null);
  useEffect(() => {
    const last = before.current;
    if (isAnswering || !last || openCount >= last.openCount) return;
    before.current = null;
    if (document.activeElement !== document.body) return;
    if (!focusQuestion(last.at, 'nearest'))
      document.querySelector<HTMLElement>('.save-all')?.focus({ preventScroll: true });
  }, [isAnswering, openCount]);
  return (question: Question | undefined) => {
    const cards = [...document.querySelectorAll('.question[data-open]')];
    const at = cards.findIndex((card) => card.getAttribute('aria-labelledby') === `ask-${question?.id}`);
    before.current = { at, openCount };
  };
};

export function Questions({ data, adoption }: Props) {
  const t = useWords(words);
  const { answering, answer, answerSavedAs, enterPlan, dropAll, reopen } = useAnswers(data);
  const [unplanned, setUnplanned] = useState<Question | null>(null);
  const open = data.questions.filter(({ chosen }) => chosen === null);
  const answered = data.questions.filter(({ chosen }) => chosen !== null);
  const numberOf = new Map(data.columns.map(({ id }, i) => [id, i + 1]));
  const details = open.filter(({ isDetail }) => isDetail);
  const count = details.reduce((sum, { figures }) => sum + figures.length, 0);
  const rememberPlace = useFocusAfterAnswer(answering !== null, open.length);
  const dropDetails = async () => {
    rememberPlace(details[0]);
    const saved = await dropAll(details);
    if (saved) toastUndo(t('droppedDetails', { count }), () => reopen(details, saved));
  };
  const savePlan = async (question: Question, plan: EnteredPlan) => {
    const saved = await enterPlan(question, plan);
    if (saved) toastUndo(t('planEntered', { name: plan.indicator }), () => reopen([question], saved));
    return saved !== null;
  };
  const toCard = (question: Question) => (
    <QuestionCard
      key={question.id}
      question={question}
      numbers={question.columns.flatMap((id) => numberOf.get(id) ?? [])}
      ownPlace={data.ownPlace}
      answering={answering}
      onAnswer={(one, answerId) => {
        rememberPlace(one);
        answer(one, answerId);
      }}
      onEnterPlan={setUnplanned}
    />
  );
  return (
    <section aria-label={t('questions')} className="stack">
      <ul className="plain questions">
        {adoption && <AdoptionCard {...adoption} />}
        {data.papers.map((paper) => (
          <VersionCard
            key={paper.readingId}
            paper={paper}
            isAnswering={answering !== null}
            onAnswer={answerSavedAs}
          />
        ))}
        {open.filter(({ isDetail }) => !isDetail).map(toCard)}
      </ul>
      {details.length > 0 && (
        <>
          <div className="row between">
            <div>
              <h2>{t('details', { count })}</h2>
              <p className="small muted">{t('detailsWhy')}</p>
            </div>
            <Button variant="default" disabled={answering !== null} onClick={dropDetails}>
              {t('dropDetails', { count })}
            </Button>
          </div>
          <ul className="plain questions">{details.map(toCard)}</ul>
        </>
      )}
      {answered.length > 0 && (
        <details className="card pad folded">
          <summary>{t('answered', { count: answered.length })}</summary>
          <ul className="plain lines">
            {answered.map((question) => (
              <Answered
                key={question.id}
                question={question}
                ownPlace={data.ownPlace}
                onReopen={(one) => reopen([one])}
              />
            ))}
          </ul>
        </details>
      )}
      <PlanDialog question={unplanned} onSave={savePlan} onClose={() => setUnplanned(null)} />
    </section>
  );
}

type AnsweredProps = { question: Question; ownPlace: string; onReopen: (question: Question) => void };

function Answered({ question, ownPlace, onReopen }: AnsweredProps) {
  const t = useWords(words);
  const f = useFormat();
  const chosen = question.answers.find(({ id }) => id === question.chosen);
  const title = questionText(question, t, f);
  return (
    <li>
      <span>
        {title} <b>{chosen && answerWords(question, chosen, ownPlace, t, f)}</b>
      </span>
      <button
        type="button"
        className="linkish small"
        aria-label={`${t('change')}: ${title}`}
        onClick={() => onReopen(question)}
      >
        {t('change')}
      </button>
    </li>
  );
}
