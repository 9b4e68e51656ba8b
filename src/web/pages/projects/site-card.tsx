// The photo of a project and where it is.
import { useMemo, useState } from 'react';
import type { Project } from '../../../features/projects/contract.ts';
import { Dialog } from '../../components/dialog.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { ProjectMap } from './map/project-map.tsx';
import { PhotoForm } from './photo-form.tsx';
import { ProjectPicture } from './project-picture.tsx';
import { words } from './words.ts';

export function SiteCard({ project }: { project: Project }) {
  const t = useWords(words);
  const f = useFormat();
  const manages = useMay()('projects.manage');
  const [isOpen, setIsOpen] = useState(false);
  const pins = useMemo(() => [project], [project]);
  const { photo, latitude, longitude } = project;
  if (!photo && !latitude && !manages) return null;
  return (
    <section className="card pad stack tight project-site">
      <div className="row between">
        <h2>{t('site')}</h2>
        {manages && (
          <button type="button" className="linkish no-print" onClick={() => setIsOpen(true)}>
            {t(photo ? 'changePhoto' : 'addPhoto')}
          </button>
        )}
      </div>
      <div className="cols">
        {photo && <ProjectPicture project={project} />}
        {latitude && longitude ? (
          <div>
            <ProjectMap projects={pins} />
            <div className="small muted">
              {t('coordinates', { latitude: f.num(latitude), longitude: f.num(longitude) })}
            </div>
          </div>
        ) : (
          manages && <p className="muted">{t('noCoordinates')}</p>
        )}
      </div>
      <Dialog opened={isOpen} onClose={() => setIsOpen(false)} title={t('photo')}>
        <PhotoForm project={project} onDone={() => setIsOpen(false)} />
      </Dialog>
    </section>
  );
}
