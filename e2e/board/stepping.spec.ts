// Next stops at each part of a write, however many came before it.
import { expect, test } from '../support/new-user.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('a later write is stepped, and its Accept is dropped', async ({ lab, page }) => {
  await lab.open();
  await lab.pause();
  await lab.nextUntil('This is Multi-Paxos');
  const send = async (command: string): Promise<void> => {
    await lab.button('Send a write').click();
    await expect(lab.headline()).toContainText(`You send ${command}`);
  };
  const expectNext = async (headline: string | RegExp): Promise<void> => {
    await lab.next();
    await expect(lab.headline()).toContainText(headline);
  };
  await send('x=4');
  await lab.nextUntil('done');

  await send('y=5');
  await expectNext('proposes y=5 in slot 5, and sends Accept');
  await expectNext(/writes y=5 .* for fsync/);
  await expectNext('replies with Accepted');
  for (const headline of ['for fsync', 'sends Accept']) {
    await lab.button('Back').click();
    await expect(lab.headline()).toContainText(headline);
  }

  const accept = (await lab.frame()).flights.find(({ type, to }) => type === 'Accept' && to === 2)!;
  await page.locator(`[data-flight="${accept.id}"]`).click();
  await page.getByRole('menuitem', { name: /^Drop(?! every| Accept)/ }).click();
  await expect(lab.headline()).toContainText('Accept');
  await expect.poll(async () => (await lab.frame()).flights.map(({ id }) => id)).not.toContain(accept.id);
  await expectNext(/^n3 writes y=5 .* for fsync/);
  await expectNext('n3 has finished its fsync');
  await expectNext(/y=5 .*is chosen/);
  await expectNext(/y=5 is done/);
});
