import { useState } from 'react';
import { contract, type Project } from '../../../features/projects/contract.ts';
import type { WebInput } from '../../client.ts';
import { useWrite } from '../../use-endpoint.ts';

export const REFRESHES = ['/api/projects', '/api/key-projects', '/api/capital-plans'];

type Part = Partial<WebInput<typeof contract.updateProject>>;

const withDocumentId = <Item extends { document: { id: string } | null }>({ document, ...item }: Item) => ({
  ...item,
  documentId: document?.id ?? null,
});

/**
 * Saves the decisions, the next decision or the total cost of a project. `opened` has them as they were when the dialog
 * was opened, so that a colleague's changes since then are kept.
 */
export const usePartUpdate = (project: Project) => {
  const [{ id, code, name, kind, ownerUnit, revision, totalCost, decisions, nextDecision }] =
    useState(project);
  const required = { id, code, name, kind, ownerUnitId: ownerUnit.id, expectedRevision: revision };
  const opened = {
    totalCost,
    decisions: decisions.map(withDocumentId),
    nextDecision: nextDecision && withDocumentId(nextDecision),
  };
  const update = useWrite(contract.updateProject, {
    refreshes: REFRESHES,
    opened: { ...required, ...opened },
  });
  return {
    opened,
    save: (part: Part, reason: string) => update.mutateAsync({ ...required, ...part, reason }),
  };
};
