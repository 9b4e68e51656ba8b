import type { KeyboardEvent } from 'react';

/** Up and down go from the search field through the checkboxes; Space is the browser's own key for a box. */
export const moveFocus = (event: KeyboardEvent<HTMLElement>): void => {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  // The list of candidates of an input method uses the same keys.
  if (!step || event.nativeEvent.isComposing) return;
  const inputs = [...(event.currentTarget.closest('[role=dialog]')?.querySelectorAll('input') ?? [])];
  const next = inputs[inputs.indexOf(event.target as HTMLInputElement) + step];
  if (!next) return;
  event.preventDefault();
  next.focus({ preventScroll: true });
  (next.closest('.result') ?? next).scrollIntoView({ block: 'nearest' });
};

/**
 * For a field that loads after its dialog has opened. `autoFocus` would also act while the dialog opens, which then
 * could not return the focus to its button.
 */
export const focusInDialog = (field: HTMLInputElement | null): void => {
  if (field?.closest('[role=dialog]')?.contains(document.activeElement)) field.focus();
};
