import { type Block, MAX_PROMPT_LENGTH, type Run } from '../contract.ts';

export const paragraph = (runs: Run[]): Block[] => (runs.length ? [{ kind: 'paragraph', runs }] : []);

/** Cut to the length with which a text can be saved. */
export const todo = (prompt: string): Block => ({
  kind: 'todo',
  prompt:
    prompt.length > MAX_PROMPT_LENGTH
      ? `${prompt.slice(0, MAX_PROMPT_LENGTH - 1).replace(/ \S*$/u, '')}…`
      : prompt,
});
