import { expect, test } from '../support/new-user.ts';

test('Play pauses at a violation, Next goes on, and the end offers the comparison', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.open('#world=phantom');
  const status = page.getByRole('region', { name: 'Run status' });
  const suggestions = page.getByRole('group', { name: 'Things to try' });
  await expect(suggestions).toBeVisible();
  await lab.button('Play').click();
  await expect(page.getByRole('region', { name: 'Explanation' })).toContainText('Invariant violated');
  await expect(lab.button('Play')).toBeVisible();
  await expect(status).toContainText('A rule is off.');
  await expect(page.getByRole('region', { name: /^(Run status|Explanation)$/ }).filter({ hasText: /D5|I9|event \d/ })).toHaveCount(0);
  await expect(suggestions).toHaveCount(0);

  await lab.button('Show the rule').click();
  await expect(page.getByRole('group', { name: 'Rule' })).toContainText(/Violated at event \d+: .*\(I9\)/);

  await expect(lab.button('Compare with the rule on')).toHaveCount(0);
  while (await lab.button('Compare with the rule on').isHidden()) await lab.next();
  expect(await lab.run()).toMatchObject({ acts: 0, canUndo: false });
});
