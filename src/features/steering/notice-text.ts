// The text of the notice that announces the conclusions of a meeting.
import type { Block } from '../../formats/write/index.ts';
import {
  count,
  countObstacles,
  day,
  describePaid,
  ILLUSTRATIVE_BLOCK,
  numberSections,
  paragraph,
  typedParagraphs,
} from '../investment-reports/index.ts';
import type { Briefing, Conclusion, Meeting } from './contract.ts';

const withStop = (text: string): string => (/[.!?…]$/.test(text) ? text : `${text}.`);

const describeFollowUp = (conclusions: readonly Conclusion[]): string | null => {
  const outcomes = conclusions.flatMap(({ task }) =>
    task && task.outcome !== 'cancelled' ? task.outcome : [],
  );
  if (outcomes.length === 0) return null;
  const done = outcomes.filter((one) => one === 'done').length;
  const overdue = outcomes.filter((one) => one === 'overdue').length;
  const rest = outcomes.length - done - overdue;
  const parts = [
    done > 0 && `${count(done)} nhiệm vụ đã hoàn thành`,
    overdue > 0 && `${count(overdue)} nhiệm vụ quá hạn`,
    rest > 0 && `${count(rest)} nhiệm vụ ${overdue > 0 ? 'khác ' : ''}chưa hoàn thành`,
  ];
  return `Trong ${count(outcomes.length)} nhiệm vụ đang theo dõi từ các cuộc họp trước, có ${parts.filter(Boolean).join(', ')}.`;
};

const describeState = (briefing: Briefing): Block[] => {
  const { total, slowCount, projectCount, cutOffOn } = briefing;
  return [
    ...paragraph(
      total && describePaid(cutOffOn, total),
      slowCount > 0 &&
        `Có ${count(slowCount)}/${count(projectCount)} dự án giải ngân chậm so với tiến độ dự kiến.`,
      ...briefing.warnings,
    ),
    ...paragraph(countObstacles(briefing.obstacles)),
    ...paragraph(describeFollowUp(briefing.followUp)),
  ];
};

const describeConclusion = ({ text, task }: Conclusion, at: number): Block[] => {
  const due = task?.dueOn ? `; hoàn thành chậm nhất ngày ${day(task.dueOn)}` : '';
  return paragraph(
    `${at + 1}. ${withStop(text.replace(/\s+/g, ' '))}`,
    task && `Giao ${task.unitName} chủ trì thực hiện${due}.`,
  );
};

export const composeNotice = (meeting: Meeting, groupName: string): Block[] => {
  const { heldOn, place, chair, attendance, briefing, year } = meeting;
  const sections = [
    {
      title: 'Tình hình giải ngân',
      blocks: [...describeState(briefing), ...typedParagraphs(meeting.assessment)],
    },
    { title: 'Kết luận, giao nhiệm vụ', blocks: meeting.conclusions.flatMap(describeConclusion) },
  ];
  return [
    ...(briefing.illustrative ? [ILLUSTRATIVE_BLOCK] : []),
    ...paragraph(
      `Ngày ${day(heldOn)}, ${place ? `tại ${place}, ` : ''}${groupName} đã họp về tình hình giải ngân kế hoạch đầu tư công năm ${year}.`,
      chair && withStop(`Chủ trì cuộc họp: ${chair}`),
      attendance && withStop(`Thành phần dự họp: ${attendance.replace(/\s+/g, ' ')}`),
    ),
    ...paragraph(
      'Sau khi nghe báo cáo và ý kiến của các thành viên dự họp, chủ trì cuộc họp kết luận như sau:',
    ),
    ...numberSections(sections, 1),
    ...paragraph(`${groupName} thông báo để các cơ quan, đơn vị biết và thực hiện.`),
  ];
};
