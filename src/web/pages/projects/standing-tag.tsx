import type { ProjectStanding } from '../../../features/projects/contract.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { words } from './words.ts';

const LOOKS: Record<ProjectStanding, [string, string]> = {
  behind: ['tag bad', '▲'],
  on_course: ['tag info', '●'],
  finished: ['tag good', '✓'],
  halted: ['tag', '■'],
};

export function StandingTag({
  of: { standing, daysLate },
}: {
  of: { standing: ProjectStanding; daysLate: number };
}) {
  const t = useWords(words);
  const f = useFormat();
  const [look, shape] = LOOKS[standing];
  return (
    <span className={look}>
      <span aria-hidden="true">{shape}</span> {t(`standing_${standing}`)}
      {daysLate > 0 && ` ${f.span(daysLate)}`}
    </span>
  );
}
