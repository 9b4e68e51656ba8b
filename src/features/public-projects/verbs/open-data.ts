// The downloads of public projects, read in steps so that other requests are served in between.
import { createHash } from 'node:crypto';
import { writeCsv } from '../../../formats/write/index.ts';
import { notFound } from '../../../kernel/problem.ts';
import type { SteppedVerb, Steps } from '../../slice.ts';
import { type contract, PACKAGE_SIZE, type PublicProject } from '../contract.ts';
import { toPackage } from '../rules/oc4ids.ts';
import { toTable } from '../rules/tables.ts';
import { readProjects } from './projects.ts';
import { readOpenData } from './settings.ts';

const readPage = (steps: Steps, page: number, id?: string): Promise<PublicProject[]> =>
  steps.read((ctx) =>
    readProjects(ctx, { id }, { offset: (page - 1) * PACKAGE_SIZE, limit: PACKAGE_SIZE, order: 'id' }),
  );

/** The standard allows no package without a project. */
export const downloadProjectPackage: SteppedVerb<typeof contract.downloadProjectPackage> = async (
  steps,
  { page, id },
) => {
  const projects = await readPage(steps, page, id);
  if (projects.length === 0) throw notFound({ vi: 'dự án công khai nào', en: 'public project' });
  const content = toPackage(projects, { publisher: steps.body.name, ...(await steps.read(readOpenData)) });
  // RFC 6920 names a package by its content, wherever it is served from.
  const uri = `ni:///sha-256;${createHash('sha256').update(JSON.stringify(content)).digest('base64url')}`;
  return {
    fileName: `oc4ids-${steps.body.slug}-${id ?? page}.json`,
    contentType: 'application/json; charset=utf-8',
    bytes: new TextEncoder().encode(JSON.stringify({ uri, ...content })),
  };
};

export const downloadProjectTable: SteppedVerb<typeof contract.downloadProjectTable> = async (
  steps,
  { table },
) => {
  const { prefix } = await steps.read(readOpenData);
  const parts: string[] = [];
  for (let page = 1, isFull = true; isFull; page++) {
    const projects = await readPage(steps, page);
    const text = writeCsv(toTable(table, projects, prefix));
    const [header = ''] = text.split(/\r?\n/, 1);
    parts.push(page === 1 ? text : text.slice(header.length));
    isFull = projects.length === PACKAGE_SIZE;
    await steps.pause();
  }
  return {
    fileName: `${table === 'projects' ? 'du-an' : 'von-du-an'}-${steps.body.slug}.csv`,
    contentType: 'text/csv; charset=utf-8',
    bytes: new TextEncoder().encode(parts.join('')),
  };
};
