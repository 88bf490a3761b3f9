// Each idea of “Start here” must make its point at once, and search must find it.
import { describe, expect, it } from 'vitest';
import { titleToUrlSlug } from '../base/index.ts';
import { eachByTier } from '../base/tier-testing.ts';
import type { ClaimKind } from '../core/claims/claim.ts';
import { ADDRESSABLE_SCENARIOS, START_IDEAS, scenarioOfIdea } from '../core/scenario/start-ideas.ts';
import { stepOf } from '../runtime/host/actions/story-testing.ts';
import { HostTestPage } from '../runtime/host/testing.ts';
import { searchGallery } from '../ui/panels/start/find-scenarios.ts';
import { toOpenRequest } from '../ui/state/runs/open-run.ts';

const DECISIVE_CLAIMS: Readonly<Record<string, { readonly kind: ClaimKind } & Readonly<Record<string, unknown>>>> = {
  'phase-1-once': { kind: 'answered', micros: 41_000 },
  'leader-failover': { kind: 'elected', leader: 1 },
  'gap-no-op': { kind: 'fill' },
  'two-leaders': { kind: 'two-leaders' },
  'leader-churn': { kind: 'timeout-too-short' },
  'log-truncation': { kind: 'checkpoint', node: 1 },
  'recovery-replay': { kind: 'entries-replayed' },
  'early-reply': { kind: 'rule-skipped' },
  'diverged-replica': { kind: 'rule-skipped' },
  'fsync-bottleneck': { kind: 'load', report: expect.objectContaining({ limits: ['disks'] }) },
  'stale-follower-read': { kind: 'stale-read' },
  'membership-pause': { kind: 'pause-length' },
};

describe('an idea', () => {
  const ideas = START_IDEAS.filter((idea) => 'scenarioId' in idea).map((idea) => [idea.id, idea] as const);

  eachByTier(
    it,
    { quick: 2, slow: 'all' },
    ideas,
  )('%s opens with its description, and shows its decisive claim within two presses of Next', async (id, idea) => {
    const scenario = scenarioOfIdea(idea);
    const page = await HostTestPage.open();
    await page.request('board', { view: 'both' });
    await page.request('open-scenario', toOpenRequest(scenario));
    expect(page.frame.frame.openingCaption).toEqual({ title: idea.label, description: scenario.description });
    const pressNext = (): Promise<readonly unknown[]> => page.request('show-step', { to: 'next' }).then(() => stepOf(page).claims);
    expect([...(await pressNext()), ...(await pressNext())]).toContainEqual(expect.objectContaining(DECISIVE_CLAIMS[id]!));
    expect(page.run.acts).toBe(0);
  });

  it('has an ID and a label whose addresses open no other run', () => {
    for (const [id, { label }] of ideas)
      for (const slug of [id, titleToUrlSlug(label)])
        expect(ADDRESSABLE_SCENARIOS.filter((each) => each.id === slug || titleToUrlSlug(each.title) === slug)).toMatchObject([{ id }]);
  });

  it.each([
    ['skip Phase 1', 'phase-1-once'],
    ['one round trip', 'phase-1-once'],
    ['failover', 'leader-failover'],
    ['no-op', 'gap-no-op'],
    ['noop', 'gap-no-op'],
    ['hole', 'gap-no-op'],
    ['gap', 'gap-no-op'],
    ['split brain', 'two-leaders'],
    ['split-brain', 'two-leaders'],
    ['churn', 'leader-churn'],
    ['dueling leaders', 'leader-churn'],
    ['snapshot', 'log-truncation'],
    ['compaction', 'log-truncation'],
    ['WAL', 'recovery-replay'],
    ['phantom write', 'early-reply'],
    ['stale checkpoint', 'diverged-replica'],
    ['fsync bottleneck', 'fsync-bottleneck'],
    ['group commit', 'fsync-bottleneck'],
    ['async', 'durability'],
    ['battery', 'durability'],
    ['lying disk', 'durability'],
    ['disk lies', 'durability'],
    ['what if the disk lies?', 'durability'],
    ['stale read', 'stale-follower-read'],
    ['reconfiguration', 'membership-pause'],
    ['membership', 'membership-pause'],
  ])('is the first entry of the scenario list for “%s”', (query, id) => {
    expect(searchGallery(query)[0]?.id).toBe(id);
  });
});
