import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { edits } from './edits.ts';
import { remindTasks } from './remind.ts';
import { prepareTasksImport } from './verbs/import-tasks.ts';
import { prepareTasksJsonImport } from './verbs/import-tasks-json.ts';
import { verbs } from './verbs.ts';

export { NewTask, type State, type Task, taskFields } from './contract.ts';
export { draftsOfConclusion } from './queries/conclusion-drafts.ts';
export { listAskedExtensions } from './queries/extensions.ts';
export { listItemTasks } from './queries/of-items.ts';
export { visibleTo as visibleTask } from './queries/visibility.ts';
export { daysLate } from './rules.ts';
export { fieldsOf as taskFieldsOf } from './verbs/fields-of.ts';
export { finishTaskImports } from './verbs/write-in-parts.ts';
export { remindTasks };
export const tasks = slice({
  name: 'tasks',
  contract,
  verbs,
  edits,
  prepare: { ...prepareTasksImport, ...prepareTasksJsonImport },
  remind: remindTasks,
});
export { changeTasks } from './verbs/bulk-changes.ts';
export { createTask, createTasks } from './verbs/create-tasks.ts';
export { decideTask } from './verbs/decide-task.ts';
export { getTask } from './verbs/tasks.ts';
export { updateTask } from './verbs/update-task.ts';
export { workOnTask } from './verbs/work-on-task.ts';
