/**
 * Calls `measure` before the next paint, and again when an element is resized or presenter mode changes the font sizes. Returns a function
 * that stops observing.
 */
export function observeSize(elements: readonly Element[], measure: () => void): () => void {
  const sizes = new ResizeObserver(measure);
  for (const element of elements) sizes.observe(element);
  const presenterMode = new MutationObserver(measure);
  presenterMode.observe(document.documentElement, { attributeFilter: ['data-presenter'] });
  return () => {
    sizes.disconnect();
    presenterMode.disconnect();
  };
}

export const fontSizeOf = (element: Element): number => parseFloat(getComputedStyle(element).fontSize);
