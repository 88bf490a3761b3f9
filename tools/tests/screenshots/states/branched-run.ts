import type { PageDriver } from '../page-driver.ts';

/** Creates a run with four branches, two of which fork from other branches. */
export async function createBranchedRun(t: PageDriver): Promise<void> {
  await t.world('leader-dies');
  await t.until('acknowledged 12');
  const event = await t.event();
  await t.seek(event - 150);
  await t.act({ kind: 'crash', node: 4 });
  await t.until('acknowledged 14');
  await t.seek(event - 220);
  await t.act({ kind: 'isolate', node: 2 });
  await t.step(60);
  await t.seek(event - 180);
  await t.act({ kind: 'pause', node: 3 });
  await t.step(60);
}
