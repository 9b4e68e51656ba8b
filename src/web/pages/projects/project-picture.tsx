// The photo of a project, or a drawing of its kind of works where it has none.
import { contract, type ProjectHead } from '../../../features/projects/contract.ts';
import { addressOf } from '../../client.ts';

/** Paths in a frame of 160 × 120 with the ground at 88. */
const DRAWINGS = {
  bridge:
    'M8 76h144M8 80h144M52 94V30M108 94V30M52 34 20 76M52 46 34 76M52 34l26 42M52 46l14 30M108 34 82 76M108 46 94 76M108 34l32 42M108 46l18 30',
  road: 'M8 56h144M74 56 34 112M86 56l40 56M80 62v6m0 8v10m0 10v14M28 56V44m-7 0a7 9 0 1 1 14 0zM132 56V46m-6 0a6 8 0 1 1 12 0z',
  water:
    'M56 88l14-36h24l22 36zM76 52V38h12v14M8 66q6-5 12 0t12 0 12 0 12 0M8 77q6-5 12 0t12 0 12 0M120 82q5-4 10 0t10 0 10 0',
  industry: 'M26 88V58l24-14v14l24-14v14l24-14v44zM98 88V62h36v26zM112 62V30h10v32M38 72h8m12 0h8m12 0h8',
  energy: 'M58 88V44m0 0V20m0 24 21 12M58 44 37 56M112 88V58m0 0 8-15m-8 15 9 15m-9-15H95',
  port: 'M20 76h76l-10 12H30zM34 76V64h18v12m0-12h18v12M44 64V53h18v11M118 88V28M130 88V28M84 34h62M124 20 90 34m34-14 20 14M92 34v16',
  school:
    'M28 88V58h104v30zM64 58l16-14 16 14M80 44V22l14 5-14 5M73 88V72h14v16M38 68h8m6 0h8m40 0h8m6 0h8M38 77h8m6 0h8m40 0h8m6 0h8',
  hospital:
    'M56 88V32h48v56zM56 56H28v32h104V56h-28M80 40v16m-8-8h16M73 88V72h14v16M37 66h10m-10 10h10m66-10h10m-10 10h10',
  nature: 'M52 88V60m0 10-8-7m8 1 7-6M52 30a20 20 0 1 1-.1 0M108 88V66m0-22a14 14 0 1 1-.1 0',
  town: 'M30 88V54h26v34zM62 88V30h34v58zM102 88V48h28v40zM71 42h16M71 53h16M71 64h16M38 64h10M38 74h10M110 59h12M110 70h12',
  hall: 'M34 52l46-22 46 22zM44 58v24m24-24v24m24-24v24m24-24v24M34 82h92v6H34z',
};
type Drawing = keyof typeof DRAWINGS;

const BY_SECTOR: Partial<Record<NonNullable<ProjectHead['sector']>, Drawing>> = {
  education: 'school',
  health: 'hospital',
  environment: 'nature',
};
/** The sector "economic activities" holds works of many kinds, which only their names tell apart. */
const BY_NAME: readonly [RegExp, Drawing][] = [
  [/(^|dựng |án )cầu /iu, 'bridge'],
  [/cảng|logistic/iu, 'port'],
  [/công nghiệp/iu, 'industry'],
  [/điện|năng lượng/iu, 'energy'],
  [/đường|lộ |giao thông/iu, 'road'],
  [/nước|đê |kè |cống |thủy lợi|hồ /iu, 'water'],
  [/đô thị|dân cư|nhà ở/iu, 'town'],
  [/nông|rừng|tôm|dừa|giống|du lịch/iu, 'nature'],
];

type Pictured = Pick<ProjectHead, 'id' | 'name' | 'sector' | 'photo'>;

const drawingOf = ({ name, sector }: Pictured): Drawing => {
  if (sector && sector !== 'economy' && sector !== 'other') return BY_SECTOR[sector] ?? 'hall';
  return BY_NAME.find(([pattern]) => pattern.test(name))?.[1] ?? 'town';
};

export function ProjectPicture({ project }: { project: Pictured }) {
  const { id, photo } = project;
  if (photo) {
    const address = addressOf(contract.downloadProjectPhoto, { id, photoId: photo.id });
    return <img className="project-picture" src={address} alt={photo.alt} />;
  }
  const drawing = drawingOf(project);
  return (
    <svg
      className="project-picture"
      viewBox="0 0 160 120"
      preserveAspectRatio="xMidYMid slice"
      aria-hidden="true"
    >
      <rect className="ground" y={drawing === 'road' ? 56 : 88} width={160} height={64} />
      <path d={DRAWINGS[drawing]} />
    </svg>
  );
}
