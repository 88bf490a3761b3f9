// Next stops at each part of a write, however many came before it.
import { expect, test } from '../support/new-user.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('a third write is stepped, and its Accept is dropped', async ({ lab, page }) => {
  await lab.open();
  await lab.pause();
  await lab.nextUntil('Every write waits');
  const send = async (command: string): Promise<void> => {
    await lab.button('Send a write').click();
    await expect(lab.headline()).toContainText(`You send ${command}`);
  };
  const expectNext = async (headline: string | RegExp): Promise<void> => {
    await lab.next();
    await expect(lab.headline()).toContainText(headline);
  };
  await send('y=2');
  await lab.nextUntil('done');

  await send('z=3');
  await expectNext('proposes z=3 in slot 3, and sends Accept');
  await expectNext(/writes z=3 .* for fsync/);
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
  await expectNext(/^n3 writes z=3 .* for fsync/);
  await expectNext('n3 has finished its fsync');
  await expectNext(/z=3 .*is chosen/);
  await expectNext(/z=3 is done/);
});
