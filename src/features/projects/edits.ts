import { labelsOf } from '../../kernel/record-fields.ts';
import type { EditsOf } from '../slice.ts';
import { type contract, type DecisionFields, projectFields, type SourceShare } from './contract.ts';
import { getProject } from './verbs/projects.ts';

export const edits: EditsOf<typeof contract> = {
  updateProject: {
    read: (ctx, { id }) => getProject(ctx, { id }),
    labels: {
      ...labelsOf(projectFields),
      isPublic: { vi: 'Công khai', en: 'Public' },
      sources: { vi: 'Nguồn vốn', en: 'Sources of capital' },
      decisions: { vi: 'Các quyết định', en: 'Decisions' },
      nextDecision: { vi: 'Quyết định tiếp theo', en: 'Next decision' },
      targetIds: { vi: 'Chỉ tiêu liên quan', en: 'Linked targets' },
      documentIds: { vi: 'Văn bản liên quan', en: 'Linked documents' },
    },
    itemsBy: {
      milestones: ({ id, name }: { id?: string; name: string }) => id ?? name,
      sources: ({ source }: SourceShare) => source,
      decisions: (one: DecisionFields) => one.id ?? JSON.stringify(one),
    },
  },
};
