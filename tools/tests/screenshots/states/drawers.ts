// Screenshot states of every drawer: its top, its sections and its results.
import { expect, type Locator } from '@playwright/test';
import type { ScreenshotSetup, ScreenshotSetups, PageDriver } from '../page-driver.ts';

/** Expands a drawer section and scrolls its heading to the top. */
async function showSection(t: PageDriver, drawer: Locator, title: string | RegExp): Promise<void> {
  const heading = drawer.getByRole('heading', { name: title }).first();
  const folded = drawer.locator('details:not([open])').filter({ has: t.page.getByRole('heading', { name: title }) });
  if ((await folded.count()) > 0) await folded.first().locator('summary').click();
  await t.scrollToTop(heading);
}

async function selectOption(t: PageDriver, list: Locator, option: RegExp): Promise<void> {
  await list.click();
  await t.page.getByRole('option', { name: option }).click();
}

async function search(t: PageDriver, rule: RegExp, to = ''): Promise<Locator> {
  await t.open();
  await t.key('v');
  const drawer = t.page.locator('#drawer');
  await selectOption(t, drawer.getByRole('combobox', { name: 'Bug', exact: true }), rule);
  if (to !== '') await drawer.getByRole('textbox', { name: 'Last seed' }).fill(to);
  await drawer.getByRole('button', { name: 'Find a violation', exact: true }).click();
  return drawer;
}

/** Opens a drawer in the given built-in scenario, or in the default run. */
const drawerAt =
  (position: number, world?: string, condition?: string): ScreenshotSetup =>
  async (t) => {
    await (world === undefined ? t.open() : t.world(world));
    if (condition !== undefined) await t.until(condition);
    await t.drawer(position);
  };

const scrollToEnd = (drawer: Locator): Promise<void> => drawer.locator('.drawer-body').evaluate((e) => e.scrollTo(0, e.scrollHeight));

const TWO_CANDIDATES = `title Two candidates
cluster 3 clients=0 window=1 alpha=1
timeout n1
timeout n3
command x=1 to n1
command x=2 to n3`;

async function explore(t: PageDriver, scenario: string): Promise<Locator> {
  await t.scenario(scenario);
  await t.key('Shift+V');
  const drawer = t.page.locator('#drawer');
  await drawer.getByRole('button', { name: 'Try every order' }).click();
  await expect(drawer.locator('.explore-leaf').first()).toBeVisible();
  return drawer;
}

const RAFT_LEADER = 'title An idle leader\ncluster 3 exact protocol=raft\ntimeout n1\nrun 100ms';

async function allowMembershipChange(t: PageDriver, scenario: string): Promise<Locator> {
  await t.scenario(scenario);
  await t.key('Shift+V');
  const drawer = t.page.locator('#drawer');
  await drawer.getByText('More bounds').click();
  await drawer.getByRole('radiogroup', { name: 'Membership changes' }).getByRole('radio', { name: '1' }).click();
  return drawer;
}

export const DRAWER_SCREENSHOTS: ScreenshotSetups = {
  'drawer-lessons': drawerAt(1),
  'drawer-worlds': drawerAt(2),
  'drawer-worlds-found': async (t) => {
    await t.open();
    const drawer = await t.drawer(2);
    await drawer.getByRole('textbox', { name: 'Search scenarios' }).fill('lease');
  },
  'drawer-worlds-none': async (t) => {
    await t.open();
    const drawer = await t.drawer(2);
    await drawer.getByRole('textbox', { name: 'Search scenarios' }).fill('zebra');
  },
  'drawer-cluster': drawerAt(3, 'leader-dies'),
  'drawer-cluster-members': async (t) => {
    await t.world('members-window');
    await showSection(t, await t.drawer(3), /^Members/);
  },
  'drawer-break-rule': async (t) => {
    await t.world('early-answers');
    await t.lab.openDrawer('Break a rule');
  },
  'drawer-cluster-new-world': async (t) => {
    await t.open();
    const drawer = await t.drawer(3);
    const nodes = drawer.getByRole('slider', { name: 'Nodes' });
    await nodes.focus();
    await nodes.press('ArrowRight');
    await expect(drawer.getByRole('region', { name: 'New run', exact: true })).toBeVisible();
  },
  'drawer-network': drawerAt(4, 'minority'),
  'drawer-regions': async (t) => {
    await t.world('three-regions');
    const drawer = await t.drawer(4);
    await drawer.getByText('Table of regions and round-trip times').click();
    await drawer.locator('.region-map').evaluate((e) => e.scrollIntoView());
  },
  'drawer-network-faults': async (t) => {
    await t.world('one-way');
    await t.lab.command('Network faults');
  },
  'drawer-disks': drawerAt(5),
  'drawer-disks-each': async (t) => {
    await t.world('slow-disk');
    const drawer = await t.drawer(5);
    await drawer.getByRole('radio', { name: 'Each node' }).click();
  },
  'drawer-disks-faults': async (t) => {
    await t.world('disk-battery');
    await t.lab.command('Disk faults');
  },
  'drawer-node-faults': async (t) => {
    await t.world('leader-dies');
    await t.lab.command('Node faults');
  },
  'drawer-clients': drawerAt(6, 'read-modes'),
  'drawer-clients-end': async (t) => {
    await t.world('past-capacity', 'command x=1', 'command y? quorum', 'run 400ms');
    await scrollToEnd(await t.drawer(6));
  },
  'drawer-checks': drawerAt(7, 'leader-dies', 'acknowledged 12'),
  'drawer-checks-violation': drawerAt(7, 'phantom', 'violation'),
  'drawer-checks-linearizable': async (t) => {
    await t.world('leader-dies');
    await t.until('acknowledged 12');
    const drawer = await t.drawer(7);
    await drawer.getByRole('button', { name: 'Check linearizability' }).click();
    await expect(drawer.locator('.checks-verdict')).toBeVisible();
  },
  'drawer-checks-window': async (t) => {
    await t.world('read-asks-nobody');
    await t.until('violation');
    await t.until('answer you');
    const drawer = await t.drawer(7);
    await drawer.getByRole('button', { name: 'Check linearizability' }).click();
    await expect(drawer.locator('.checks-verdict')).toBeVisible();
    await t.scrollToTop(drawer.locator('.checks-verdict'));
    await drawer.getByRole('button', { name: 'Show on the timeline' }).click();
  },
  'drawer-search': async (t) => {
    await t.open();
    await t.key('v');
    await expect(t.page.locator('#drawer').getByRole('combobox')).toBeVisible();
  },
  'drawer-search-refused': async (t) => {
    await t.open();
    await t.key('v');
    await t.page.locator('#drawer').getByRole('textbox', { name: 'Last seed' }).fill('0');
  },
  'drawer-search-running': async (t) => {
    const drawer = await search(t, /^None/, '1000000');
    await expect(drawer.getByRole('button', { name: 'Stop' })).toBeVisible();
  },
  'drawer-search-found': async (t) => {
    const drawer = await search(t, /^Promise before sync/);
    await expect(drawer.getByRole('region', { name: /is violated in seed/ })).toBeVisible({ timeout: 60_000 });
  },
  'drawer-search-raft': async (t) => {
    await t.world('raft-transfer');
    await t.key('v');
    await expect(t.page.locator('#drawer').getByRole('radio', { name: 'Raft' })).toBeChecked();
  },
  'drawer-search-nothing': async (t) => {
    const drawer = await search(t, /^None/, '5');
    await expect(drawer.getByText(/^No invariant was violated in 5 seeds/)).toBeVisible();
  },
  'drawer-explore': async (t) => {
    await t.open();
    await t.key('Shift+V');
    await expect(t.page.locator('#drawer').getByRole('button', { name: 'Try every order' })).toBeVisible();
  },
  'drawer-explore-found': async (t) => {
    const drawer = await explore(t, TWO_CANDIDATES);
    await expect(drawer.getByText('x=2').first()).toBeVisible();
    await drawer.getByRole('button', { name: 'Stop' }).click();
    await expect(drawer.getByText(/^Incomplete/).first()).toBeVisible();
    await t.scrollToTop(drawer.locator('.explore-found'));
  },
  'drawer-explore-broken': async (t) => {
    const drawer = await explore(t, TWO_CANDIDATES.replace('alpha=1', 'alpha=1 break=small-quorum'));
    await drawer.locator('.explore-leaf summary').last().click();
    await t.scrollToTop(drawer.locator('.explore-found'));
  },
  'drawer-explore-bounds': async (t) => {
    const drawer = await allowMembershipChange(t, RAFT_LEADER);
    await t.scrollToTop(drawer.locator('.explore-more'));
  },
  'drawer-explore-change': async (t) => {
    const drawer = await allowMembershipChange(t, RAFT_LEADER.replace('exact', 'exact break=no-joint-consensus'));
    await drawer.getByRole('button', { name: 'Try every order' }).click();
    await drawer.locator('.explore-leaf', { hasText: 'R4' }).locator('summary').click();
    await expect(drawer.getByRole('button', { name: 'Save as a scenario' })).toBeVisible();
    await scrollToEnd(drawer);
  },
  'drawer-explore-complete': async (t) => {
    const drawer = await allowMembershipChange(t, RAFT_LEADER.replace('cluster 3', 'cluster 2'));
    await drawer.getByRole('radiogroup', { name: 'Election timeouts' }).getByRole('radio', { name: '0' }).click();
    await drawer.getByRole('button', { name: 'Try every order' }).click();
    await expect(drawer.getByText(/^Not explored/)).toBeVisible();
    await scrollToEnd(drawer);
  },
  'drawer-explore-raft': async (t) => {
    const drawer = await explore(t, TWO_CANDIDATES.replace('alpha=1', 'protocol=raft break=vote-twice'));
    await drawer.locator('.explore-leaf', { hasText: 'R1' }).locator('summary').click();
    await t.scrollToTop(drawer.locator('.explore-found'));
  },
  'drawer-numbers': drawerAt(8, 'leader-dies', 'acknowledged 30'),
  'drawer-numbers-empty': async (t) => {
    await t.scenario('title Before anything\ncluster 5 seed=3 clients=2');
    await t.drawer(8);
  },
  'drawer-numbers-end': async (t) => {
    await t.world('read-modes');
    await t.until('acknowledged 30');
    await scrollToEnd(await t.drawer(8));
  },
  'drawer-notes-empty': drawerAt(9),
  'drawer-help': async (t) => {
    await t.open();
    await t.lab.openDrawer('Help');
  },
  'drawer-help-end': async (t) => {
    await t.open();
    await t.lab.openDrawer('Help');
    const drawer = t.lab.drawer('Help');
    await expect(drawer.locator('.drawer-waiting')).toHaveCount(0);
    await scrollToEnd(drawer);
  },
};
