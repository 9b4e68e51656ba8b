// A sketch of the province with a pin for each project that has coordinates. No map server is contacted, and only the
// one province is drawn: no neighbours and no national borders.
import './map.css';
import { Link } from '@tanstack/react-router';
import { useMemo } from 'react';
import type { ProjectHead } from '../../../../features/projects/contract.ts';
import { useWords } from '../../../i18n.ts';
import { useMe } from '../../../session.ts';
import { words } from '../words.ts';
import { HEIGHT, layOutMap, WIDTH } from './geometry.ts';

/** `mark` is the number of the project on its page; a pin without one is no link. */
type Pin = Pick<ProjectHead, 'id' | 'name' | 'latitude' | 'longitude' | 'standing'> & { mark?: number };

export function ProjectMap({ projects }: { projects: readonly Pin[] }) {
  const t = useWords(words);
  const bodyName = useMe().body.name;
  const { path, scale, pins, outside } = useMemo(() => layOutMap(bodyName, projects), [bodyName, projects]);
  return (
    <figure className="project-map" aria-label={t('map')}>
      <div className={path ? undefined : 'without-outline'}>
        <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
          <path className="land" d={path} />
          {pins.map(({ item, at, shownAt }) => (
            <path key={item.id} className="leader" d={`M${at}L${shownAt}M${at}m-1.5 0h3`} />
          ))}
          <path className="scale" d={`M10 ${HEIGHT - 14}v4h${scale.length}v-4`} />
          <text x={10} y={HEIGHT - 18}>{`${scale.km} km`}</text>
        </svg>
        {pins.map(({ item, shownAt: [x, y] }) => (
          <MapPin key={item.id} pin={item} left={x / WIDTH} top={y / HEIGHT} />
        ))}
      </div>
      <figcaption className="small muted">
        {t(path ? 'mapCredit' : 'mapNoOutline')}
        {outside.length > 0 && ` ${t('mapOutside', { names: outside.map(({ name }) => name).join('; ') })}`}
      </figcaption>
    </figure>
  );
}

function MapPin({ pin, left, top }: { pin: Pin; left: number; top: number }) {
  const t = useWords(words);
  const look = {
    className: `map-pin is-${pin.standing}`,
    style: { left: `${100 * left}%`, top: `${100 * top}%` },
  };
  if (pin.mark === undefined) return <span {...look} role="img" aria-label={pin.name} />;
  const label = `${pin.mark}. ${pin.name}: ${t(`standing_${pin.standing}`)}`;
  return (
    <Link {...look} to="/projects/$id" params={{ id: pin.id }} aria-label={label} title={label}>
      {pin.mark}
    </Link>
  );
}
