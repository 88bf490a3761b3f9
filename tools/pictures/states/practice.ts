// Screenshot states for the "Be the node" exercises and the class handouts.
import { expect, type Locator } from '@playwright/test';
import type { States, Tour } from '../tour.ts';

async function exercise(t: Tour, address: string, steps = 0): Promise<Locator> {
  await t.open(`#${address}`);
  const dialog = t.page.getByRole('dialog');
  for (let i = 0; i < steps; i++) {
    await dialog.getByRole('button', { name: 'Show the answer' }).click();
    await dialog.getByRole('button', { name: /^(Next|Finish)$/ }).click();
  }
  await expect(dialog).toBeVisible();
  return dialog;
}

export const PRACTICE: States = {
  'practice-begin': async (t) => {
    await t.open();
    await t.dialog('Shift+N');
  },
  'practice-acceptor': async (t) => {
    await exercise(t, 'practise=acceptor&seed=7', 3);
  },
  'practice-wrong': async (t) => {
    await exercise(t, 'practise=acceptor&seed=7');
    for (const key of ['2', '1', '1', 'Enter']) await t.page.keyboard.press(key);
  },
  'practice-follower': async (t) => {
    await exercise(t, 'practise=follower&seed=7', 5);
  },
  'practice-leader': async (t) => {
    const dialog = await exercise(t, 'practise=leader&seed=7', 4);
    await dialog.getByRole('button', { name: 'Show the answer' }).click();
  },
  'practice-finish': async (t) => {
    await exercise(t, 'practise=node&seed=7', 8);
  },
  'practice-handouts': async (t) => {
    await t.open('', { drawer: 'lessons' });
    await t.page.getByRole('button', { name: 'For your class' }).click();
    await expect(t.page.getByRole('dialog')).toBeVisible();
  },
};
