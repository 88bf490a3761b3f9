import { HEALTHY_SCENARIO, expect, test, type LabPage } from '../support/lab.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const JSON_FORM = {
  format: 'synod-scenario',
  version: 1,
  title: 'A world of my own',
  cluster: { nodes: 3, seed: 7 },
  steps: [{ runUntil: 'leader' }, { comment: 'it goes on from here' }],
};

async function paste({ page }: LabPage, text: string): Promise<void> {
  await page.evaluate((t) => navigator.clipboard.writeText(t), text);
  await page.locator('body').press('ControlOrMeta+v');
}

test(
  'scenarios open from pasted text, JSON or a file, and an invalid one is rejected with its step',
  { tag: ['@shared', '@ci'] },
  async ({ lab, page }) => {
    await lab.openWorld(HEALTHY_SCENARIO);
    const title = (): Promise<string | undefined> => page.evaluate(() => window.synod.run()?.title);
    await paste(lab, JSON.stringify({ ...JSON_FORM, steps: [{ fly: 1 }] }));
    await expect(lab.notice(/not opened$/).locator('p')).toHaveText(/^Step 1: found “fly”/);
    expect(await title()).toBe('A calm cluster');
    await paste(lab, JSON.stringify(JSON_FORM));
    await expect.poll(title).toBe('A world of my own');
    await paste(lab, 'title By hand\ncluster 3\nrun until leader\n');
    await expect.poll(title).toBe('By hand');
    await page
      .locator('input[type=file]')
      .first()
      .setInputFiles({ name: 'mine.txt', mimeType: 'text/plain', buffer: Buffer.from('Title From a file\rCluster 5\rRun until leader\r') });
    await expect.poll(title).toBe('From a file');
  },
);

test('a table of logs is answered while it is edited, plays an answer, and starts a run', async ({ lab, page }) => {
  await lab.openPaused();
  await lab.openDrawer('Scenarios');
  const open = page.getByRole('button', { name: 'Start from a table or diagram' });
  const dialog = page.getByRole('dialog', { name: 'Table of logs' });
  await open.click();
  await dialog.getByRole('button', { name: 'Examples' }).click();
  await page.getByRole('menuitem', { name: /a majority in different ballots/ }).click();
  await dialog.getByLabel('n3, promised').fill('2.3');
  await expect(dialog.getByText('A node that votes in a ballot also promises that ballot.')).toBeVisible();
  await expect(dialog.getByRole('button', { name: 'Start a run' })).toBeDisabled();
  await dialog.getByRole('button', { name: 'Undo' }).click();
  await dialog.getByText('Who can be elected?').click();
  await dialog.getByRole('button', { name: 'Play: Can be elected, n4' }).click();
  await expect(dialog).toBeHidden();
  await expect(lab.card(4)).toHaveAttribute('data-role', 'leader');
  await open.click();
  await dialog.getByRole('button', { name: 'Start a run' }).click();
  await expect(dialog).toBeHidden();
  await expect(lab.cell(1, 1)).toHaveAccessibleName(/\bx\b.*3\.n1/);
  await page.getByRole('button', { name: 'Start an election on n2' }).click();
  await expect(lab.card(2)).toHaveAttribute('data-role', 'leader');
  await expect(lab.cell(0, 1)).toHaveText('y');
});

test('a pasted sequence diagram is checked, corrected and played', { tag: '@ci' }, async ({ lab, page }) => {
  const lines = [
    'P->>A: Prepare(3)',
    'P->>B: Prepare(3)',
    'P->>A: Accept(3, Plum)',
    'P->>B: Accept(3, Plum)',
    'A-->>P: Accepted',
    'B-->>P: Accepted',
    'Q->>B: Prepare(8)',
    'Q->>C: Prepare(8)',
    'Q->>C: Accept(8, Pear)',
  ];
  const diagram = ['sequenceDiagram', ...lines].join('\n');
  const dialog = page.getByRole('dialog', { name: 'Sequence of messages' });
  await lab.openPaused();
  await page.evaluate((text) => navigator.clipboard.writeText(text), diagram);
  await page.keyboard.press('ControlOrMeta+V');
  await expect(dialog.locator('.log-table-marked-line')).toHaveAttribute('data-line', '10');
  await expect(dialog.getByRole('button', { name: /^Play with / }).first()).toBeVisible();
  await expect(dialog.getByRole('button', { name: 'Play with the rule turned off' })).toBeEnabled();
  await dialog.getByLabel('The messages in time order').fill(diagram.replace('Pear', 'Plum'));
  await dialog.getByRole('button', { name: 'Play the messages' }).click();
  await expect(dialog).toBeHidden();
  await expect(lab.card(5)).toHaveAccessibleName(/\bQ\b/);
});

test('a pasted Multi-Paxos failover is judged, and plays up to its last arrow', async ({ lab, page }) => {
  const diagram = [
    'S1 -x S2, S3: Accept(1, slot=1, red)',
    'S1 -> S2: Accept(1, slot=2, blue)',
    'S1 crashes',
    'S3 -> S2: Prepare(2)',
    'S2 -> S3: Promise(2, slot 2: (1, blue))',
    'S3 -> S2: Accept(2, slot=1, no-op)',
    'S3 -> S2: Accept(2, slot=2, green)',
    'S2 -> S3: Accepted(2, slots 1-2)',
  ].join('\n');
  const dialog = page.getByRole('dialog', { name: 'Sequence of messages' });
  await lab.openPaused();
  await page.getByRole('button', { name: 'Guided view' }).click();
  await paste(lab, diagram);
  await expect(dialog.locator('.log-table-marked-line')).toHaveAttribute('data-line', '7');
  await dialog.getByLabel('The messages in time order').fill(diagram.replace('green', 'blue'));
  await expect(dialog).toContainText('Chosen: slot 1 (no-op) and slot 2 (blue).');
  await dialog.getByRole('button', { name: 'Play the messages' }).click();
  await expect(dialog).toBeHidden();
  await lab.pause();
  while (!(await page.locator('.explanation').textContent())!.includes('Playback has ended.')) await lab.next();
  await expect(page.locator('.explanation')).toContainText(/S3 .*slot 2/);
  await expect(page.locator('.explanation')).toContainText('Playback has ended.');
  expect((await lab.frame()).event).toBeLessThan(60);
});

test('pasted rows play with their own proposers, or with the rule that they break turned off', async ({ lab, page }) => {
  await lab.openPaused();
  await paste(lab, 'S1: P3.1 A3.1 X\nS2: P3.1 A3.1 X P4.3 A4.3 Y\nS3: P4.3 A4.3 Y');
  await lab.waitForPlayAfter(() => page.getByRole('button', { name: 'Play with the rule turned off' }).click());
  await lab.pause();
  await lab.command('Go to the start');
  await expect(page.getByRole('button', { name: /^S3 proposes Y/ })).toBeVisible();
});

test('on a phone, a pasted example shows acceptors instead of a log, and says that a rule is off', async ({ lab, page }) => {
  await lab.openPaused();
  await paste(lab, 'S1: P3.1 A3.1 X\nS2: P3.1 A3.1 X P4.3 A4.3 Y\nS3: P4.3 A4.3 Y');
  await lab.waitForPlayAfter(() => page.getByRole('button', { name: 'Play with the rule turned off' }).click());
  await page.evaluate(() => window.synod.seek(window.synod.run()!.tipEvent));
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(page.getByRole('tabpanel', { name: 'Acceptors' })).toContainText('voted');
  await page.getByRole('button', { name: 'Guided view' }).click();
  await expect(page.getByText('A rule is off', { exact: true })).toBeVisible();
});
