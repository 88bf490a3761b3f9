// Runs the axe accessibility checker in a page. The library is injected once per document, because parsing it costs more than most checks.
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import type { Page } from '@playwright/test';
import type axe from 'axe-core';

declare const window: { readonly axe?: typeof axe };

const AXE_SCRIPT = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

/** Axe takes all text of a control for its label. A card's label is only its title, and a marker's count or a key cap is no label. */
const LABEL_IN_NAME: axe.Rule = { id: 'label-content-name-mismatch', selector: ':not(.kit-list-card-button, .mark, :has(> kbd))' };

/** Checks the elements that match `selector`. `runOnly` lists rule IDs or tags; the default is every rule that axe enables. */
export async function findAxeViolations(page: Page, selector: string, runOnly?: readonly string[]): Promise<axe.Result[]> {
  if (await page.evaluate(() => window.axe === undefined)) {
    await page.evaluate(await readFile(AXE_SCRIPT, 'utf8'));
    await page.evaluate((rules) => window.axe!.configure({ rules }), [LABEL_IN_NAME]);
  }
  const options: axe.RunOptions = { resultTypes: ['violations'], ...(runOnly === undefined ? {} : { runOnly: [...runOnly] }) };
  return page.evaluate(async ({ selector, options }) => (await window.axe!.run(selector, options)).violations, { selector, options });
}
