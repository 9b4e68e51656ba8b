// Finds faults of a page's layout: sideways scrolling, controls on top of each other, text that is cut off, and small touch
// targets.
import type { Page } from 'playwright-core';

/** Descriptions of the faults at the current width; empty when there are none. */
export const findLayoutFaults = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const faults: string[] = [];
    const nameOf = (element: Element): string =>
      `${element.tagName.toLowerCase()}.${element.className} "${(element.getAttribute('aria-label') ?? element.textContent ?? '').trim().slice(0, 40)}"`;
    const isShown = (element: Element): boolean => {
      const { width, height } = element.getBoundingClientRect();
      return (
        width > 1 &&
        height > 1 &&
        element.checkVisibility({ opacityProperty: true, visibilityProperty: true })
      );
    };
    const isInScroller = (element: Element): boolean => {
      for (let up = element.parentElement; up && up !== document.body; up = up.parentElement)
        if (/auto|scroll/.test(getComputedStyle(up).overflowX) && up.scrollWidth > up.clientWidth)
          return true;
      return false;
    };
    /** Content that is scrolled out of its box has the position of whatever is beside the box. */
    const scrollerOf = (element: Element): Element | null => {
      for (let up = element.parentElement; up && up !== document.body; up = up.parentElement)
        if (/auto|scroll/.test(getComputedStyle(up).overflowY) && up.scrollHeight > up.clientHeight)
          return up;
      return null;
    };
    const isFixed = (element: Element): boolean => {
      for (let up: Element | null = element; up; up = up.parentElement)
        if (/fixed|sticky/.test(getComputedStyle(up).position)) return true;
      return false;
    };

    const { scrollWidth, clientWidth } = document.documentElement;
    if (scrollWidth > clientWidth + 1) {
      const widest = [...document.querySelectorAll('body *')]
        .filter(
          (one) => isShown(one) && !isInScroller(one) && one.getBoundingClientRect().right > clientWidth + 1,
        )
        .slice(-1);
      faults.push(`scrolls sideways by ${scrollWidth - clientWidth} px: ${widest.map(nameOf)}`);
    }

    const controls = [...document.querySelectorAll('a, button, input, select, textarea, summary')].filter(
      (one) => isShown(one) && !isFixed(one) && !isInScroller(one),
    );
    const boxes = controls.map((element) => ({ element, box: element.getBoundingClientRect() }));
    boxes.sort((a, b) => a.box.top - b.box.top);
    for (const [at, one] of boxes.entries())
      for (const other of boxes.slice(at + 1)) {
        if (other.box.top >= one.box.bottom - 4) break;
        const width = Math.min(one.box.right, other.box.right) - Math.max(one.box.left, other.box.left);
        const isNested = one.element.contains(other.element) || other.element.contains(one.element);
        // An input and the buttons inside its frame.
        const isOneField = one.element.parentElement
          ?.closest('.mantine-Input-wrapper')
          ?.contains(other.element);
        if (width > 4 && !isNested && !isOneField && scrollerOf(one.element) === scrollerOf(other.element))
          faults.push(`overlap: ${nameOf(one.element)} and ${nameOf(other.element)}`);
      }

    for (const element of document.querySelectorAll('#main *, header.top *'))
      if (
        element.children.length === 0 &&
        isShown(element) &&
        /hidden|clip/.test(getComputedStyle(element).overflowX) &&
        !(element instanceof HTMLInputElement) &&
        // The title shows the whole text.
        !element.hasAttribute('title') &&
        element.scrollWidth > element.clientWidth + 1
      )
        faults.push(`cut off: ${nameOf(element)}`);

    const search = document.querySelector<HTMLInputElement>('header.top .search input');
    const canvas = document.createElement('canvas').getContext('2d');
    if (search && canvas) {
      const { fontSize, fontFamily, paddingLeft, paddingRight } = getComputedStyle(search);
      canvas.font = `${fontSize} ${fontFamily}`;
      const room = search.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight);
      // On a phone the short hint replaces the long one a moment after a resize.
      if (innerWidth > 760 && canvas.measureText(search.placeholder).width > room)
        faults.push(`cut off: hint "${search.placeholder}"`);
    }

    if (innerWidth < 1024)
      for (const element of document.querySelectorAll(
        '#main .mantine-Button-root, #main .pick, header.top button, .tab-bar *',
      ))
        if (isShown(element) && element.matches('a, button') && element.getBoundingClientRect().height < 43.5)
          faults.push(`under 44 px high: ${nameOf(element)}`);
    return faults;
  });
