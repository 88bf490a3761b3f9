// Messages that share a label can be dropped one by one.
import { expect, test } from '../support/new-user.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, hasTouch: true });

test('the mouse, a finger and the keyboard each drop one message of a shared label', async ({ lab, page }) => {
  await lab.open();
  const commands = ['a', 'b', 'c', 'd'].map((key) => `command ${key}=1 to n1`).join('\n');
  await lab.world(`title Four writes\ncluster 3 exact clients=0\ntimeout n1\nrun 100ms\n${commands}\nrun 13ms`);
  const accept = (slot: number) => lab.button(new RegExp(`^Accept .*slot ${slot}: .*from n1 to n2`));
  const drop = page.getByRole('menuitem', { name: /^Drop(?! every| Accept)/ });
  const readSlots = async (): Promise<number[]> =>
    (await lab.frame()).flights.filter(({ type, to }) => type === 'Accept' && to === 2).map(({ slot }) => slot);

  await accept(2).click();
  await drop.click();
  await expect.poll(readSlots).toEqual([1, 3, 4]);

  await accept(1).tap();
  await page.getByRole('menuitem', { name: /^Drop Accept slot 3: c=1 from n1 to n2/ }).tap();
  await expect.poll(readSlots).toEqual([1, 4]);

  await accept(4).press('Enter');
  await drop.press('Enter');
  await expect.poll(readSlots).toEqual([1]);

  await test.step('a dot gets its label on hover and on focus', async () => {
    const board = page.locator('.board-picture');
    const dot = lab.button(/^Accept .*slot 1: .*from n1 to n3/);
    await page.mouse.move(0, 0);
    await expect(board).not.toContainText('slot 1: a=1');
    await dot.hover();
    await expect(board).toContainText('slot 1: a=1');
    await page.mouse.move(0, 0);
    await expect(board).not.toContainText('slot 1: a=1');
    await dot.focus();
    await expect(board).toContainText('slot 1: a=1');
  });
});
