// Moves a draft from its snapshot to a later one. Sentences that are still worded as composed are written again;
// in the editor's own, only the live numbers change.
import type { Content } from '../contract.ts';
import { tidyContent, withoutEmptiedHeadings } from '../rules.ts';
import { withoutEarlierReminders } from './edit-sentences.ts';
import { type Figures, type UpdatedResults, updateResults } from './results.ts';
import { updateReminders, updateSummaries } from './summaries.ts';

export const updateContent = (content: Content, figures: Figures): UpdatedResults => {
  const summaries = updateSummaries(content, figures);
  const results = updateResults(summaries.content, figures);
  const reminded = withoutEarlierReminders(updateReminders(results.content, figures), content);
  return {
    content: withoutEmptiedHeadings(tidyContent(reminded), content),
    updates: [...summaries.updates, ...results.updates],
    addedFactIds: results.addedFactIds,
  };
};
