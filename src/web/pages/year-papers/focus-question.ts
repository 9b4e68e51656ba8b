/** Focuses a card and none of its answers, so that a key pressed twice decides nothing. */
export const focusQuestion = (at: number, block: ScrollLogicalPosition): boolean => {
  const cards = document.querySelectorAll<HTMLElement>('.question[data-open]');
  const card = cards[at] ?? cards[0];
  card?.focus({ preventScroll: true });
  card?.scrollIntoView({ block });
  return card !== undefined;
};
