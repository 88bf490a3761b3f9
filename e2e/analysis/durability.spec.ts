// The durability table, and the way to one of its runs and back.
import { expect, reloadPage, test } from '../support/lab.ts';

test('a row of the durability table opens a run that loses as many writes as the row says', { tag: '@ci' }, async ({ lab, page }) => {
  await page.goto('#durability');
  const table = page.getByRole('dialog', { name: 'Durability against throughput' });
  await expect(table.getByText('What if the disk lies?')).toBeVisible();
  const row = table.getByRole('row', { name: /^Background sync/ });
  const lost = await row.getByRole('cell').last().innerText();
  expect(Number(lost)).toBeGreaterThan(0);
  await row.click();
  await expect(table).toBeHidden();

  const explanation = page.getByRole('region', { name: 'Explanation' });
  await expect(explanation).toContainText('Next, the power fails.');
  await lab.nextUntil('The power fails');
  for (let n = 0; n < 10 && !(await explanation.innerText()).includes('acknowledged writes'); n++) await lab.next();
  await expect(explanation).toContainText(`${lost} acknowledged writes are lost`);

  await reloadPage(page);
  await lab.button('Back to the table').click();
  await expect(table).toBeVisible();
  await reloadPage(page);
  await expect(row).toContainText(lost);
});
