// Imitates the DOM changes of a browser's page translator, for component and browser tests.

/**
 * Replaces each translatable text node with a `font` element that holds the text in uppercase. The function is self-contained, so that
 * Playwright can evaluate it in the page.
 */
export function translatePage(): void {
  const skipped = 'font, script, style, textarea, svg, [translate="no"]';
  for (const element of document.body.querySelectorAll('*')) {
    if (element.closest(skipped) !== null) continue;
    for (const node of [...element.childNodes]) {
      if (node.nodeType !== Node.TEXT_NODE) continue;
      const translation = document.createElement('font');
      translation.textContent = node.textContent!.toUpperCase();
      node.replaceWith(translation);
    }
  }
}
