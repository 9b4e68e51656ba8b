import { strFromU8, unzipSync } from 'fflate';
import { contract } from '../../src/features/steering/contract.ts';
import { bodyOf } from './investment.ts';
import type { World } from './world.ts';

/** Kiệt reports for one district and is a member; Hoa is not. */
export const groupOf = (world: World) => ({
  name: 'Ban chỉ đạo giải ngân',
  members: [
    { personId: world.person.long, name: 'Võ Thành Long', role: 'head' as const },
    { personId: world.person.kiet, name: 'Phạm Tuấn Kiệt', role: 'member' as const, area: 'Huyện Ba Tri' },
  ],
});

export const MEETING = {
  title: 'Họp tháng 12',
  heldOn: '2021-12-03',
  place: 'Phòng họp 1',
  year: 2021,
  month: 11,
};

export const planMeeting = async (world: World, fields: Partial<typeof MEETING> = {}): Promise<string> => {
  bodyOf(await world.call('nga', contract.saveSteeringGroup, groupOf(world)));
  return bodyOf(await world.call('nga', contract.planSteeringMeeting, { ...MEETING, ...fields })).id;
};

/** The paragraphs of a Word file, still with XML entities. */
export const wordTextOf = (bytes: Uint8Array): string =>
  strFromU8(unzipSync(bytes)['word/document.xml'] ?? new Uint8Array())
    .replace(/<\/w:p>/g, '\n')
    .replace(/<[^>]+>/g, '');
