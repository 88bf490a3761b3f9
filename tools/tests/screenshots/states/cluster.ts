// Screenshot states that cover every visual indicator in the cluster diagram.
import { expect } from '@playwright/test';
import type { ScreenshotSetup, ScreenshotSetups } from '../page-driver.ts';

const inWorld =
  (id: string, ...conditions: readonly string[]): ScreenshotSetup =>
  async (t) => {
    await t.world(id);
    for (const c of conditions) await t.until(c);
  };

export const CLUSTER_DIAGRAM_SCREENSHOTS: ScreenshotSetups = {
  'cluster-start': (t) => t.open(),
  'cluster-no-leader': (t) => t.scenario('title Before anything\ncluster 5 seed=3 clients=2'),
  'cluster-election': async (t) => {
    await t.scenario('title An election\ncluster 5 seed=3 clients=2\ntimeout n2\nrun until promise');
    await t.step(3);
  },
  'cluster-steady': inWorld('calm', 'acknowledged 12', 'in flight 3 any'),
  'cluster-leader-dies': inWorld('leader-dies', 'candidacy', 'in flight 2 Promise'),
  'cluster-filling': async (t) => {
    await t.world('leader-dies');
    await t.until('filling');
    await t.step(6);
  },
  'cluster-witness': inWorld('witness', 'acknowledged 12'),
  'cluster-ballot-election': inWorld('ballot-takeover', 'in flight 3 ProbeReply'),
  'cluster-disjoint-quorums': inWorld('disjoint-quorums', 'election n3'),
  'cluster-gap': inWorld('lost-accept', 'choice'),
  'cluster-partition': inWorld('minority'),
  'cluster-one-way': inWorld('one-way', 'in flight 2 any'),
  'cluster-paused': async (t) => {
    await t.world('leader-dies', 'pause n3');
    await t.until('in flight 2 any');
  },
  'cluster-no-quorum': async (t) => {
    await t.world('calm');
    await t.act({ kind: 'crash', node: 1 }, { kind: 'crash', node: 2 });
    await t.until('retry');
  },
  'cluster-disk-full': inWorld('disk-full'),
  'cluster-stall': async (t) => {
    await t.world('calm');
    await t.act({ kind: 'stall', node: 2, micros: 400_000 });
    await t.until('acknowledged 9 and unsynced n2');
  },
  'cluster-slow-disk': inWorld('slow-disk', 'in flight 2 any'),
  'cluster-torn': inWorld('torn-tail'),
  'cluster-damaged': inWorld('damaged-record'),
  'cluster-lost-disk': inWorld('lost-disk'),
  'cluster-battery': async (t) => {
    await t.world('disk-battery');
    await t.act({ kind: 'battery-failure', node: 2 });
    await t.until('in flight 2 any');
  },
  'cluster-power': inWorld('power-failure'),
  'cluster-nine': inWorld('nine-nodes', 'acknowledged 9', 'in flight 8 any'),
  'cluster-seven': (t) => t.scenario('title Seven nodes\ncluster 7 seed=5 clients=3\nrun until acknowledged 6\nrun until in flight 5 any'),
  'cluster-one': (t) => t.scenario('title One node\ncluster 1 seed=3 clients=2\nrun until acknowledged 4'),
  'cluster-learner': inWorld('members-window'),
  'cluster-members-change': inWorld('members-window', 'configuration', 'in flight 2 any'),
  'cluster-members-changed': inWorld('members-window', 'configuration {n1 n2 n3 n4 n6} governs', 'in flight 2 any'),
  'cluster-stop-the-world': inWorld('members-pause', 'in flight 1 Accept n1 -> any'),
  'cluster-handover': inWorld('leader-leaves', 'handover n1', 'in flight 1 any'),
  'cluster-removed': inWorld('leader-leaves', 'removed n1', 'leader n2 or leader n3 or leader n4'),
  'cluster-lease': inWorld('lease-drift'),
  'cluster-follower-lease': inWorld('follower-lease'),
  'cluster-by-hand': inWorld('by-hand'),
  'cluster-duel': inWorld('duelling'),
  'cluster-checkpoint': inWorld('checkpoints-own', 'checkpointed'),
  'cluster-coordinated': inWorld('checkpoints-coordinated', 'sent CheckpointAt'),
  'cluster-install': inWorld('slow-follower', 'in flight 1 InstallCheckpoint'),
  'cluster-busy': inWorld('leader-busy'),
  'cluster-capacity': inWorld('past-capacity', 'acknowledged 40'),
  'cluster-unknown-outcome': inWorld('client-retries'),
  'cluster-copies': inWorld('lossy'),
  'cluster-many': async (t) => {
    await t.scenario(
      'title Very many messages\ncluster 9 seed=4 clients=24 think=0 window=64 alpha=64 delay=40ms\nrun until acknowledged 60\nrun until in flight 90 any',
    );
    await expect(t.page.locator('.cluster-counts-note')).toBeAttached();
  },
  'cluster-fast': async (t) => {
    await t.world('calm');
    await t.page.evaluate(() => window.synod.speed(2));
    await t.page.evaluate(() => window.synod.play(2));
    await expect(t.page.locator('.cluster-counts-note')).toBeAttached();
  },
  'cluster-reduced-motion': async (t) => {
    await t.page.emulateMedia({ reducedMotion: 'reduce' });
    await t.world('lossy');
  },
  'cluster-forced-colours': async (t) => {
    await t.page.emulateMedia({ forcedColors: 'active' });
    await t.world('leader-dies');
    await t.until('candidacy');
  },
  'cluster-broken-rule': inWorld('own-value'),
  'cluster-violation': inWorld('own-value', 'violation'),
  'cluster-went-on': async (t) => {
    await t.world('own-value');
    await t.until('violation');
    await t.page.evaluate(() => window.synod.step('message', 1));
    await t.lab.waitForFrame();
  },
};
