import { describe, expect, it } from 'vitest';
import { ruleOfStep } from '../rules/rule-of-step.ts';
import { openSteppedScenario } from './testing.ts';
import { ruleCatalogOf } from '../../protocols/rules.ts';

function rulesOf(scenario: string) {
  const { index, source, start } = openSteppedScenario(scenario);
  const { config } = source.momentAt(0).world;
  return [...index.between(0, start + 600)].flatMap(({ kind, claims }) => {
    const rule = ruleOfStep(claims, config, ruleCatalogOf(config));
    return rule === null ? [] : { kind, ...rule };
  });
}

describe('the rule of a step', () => {
  it('marks only the executed lines, with their values', () => {
    const { title, lines } = rulesOf('failover').find((r) => r.kind === 'fill')!;
    expect(title).toBe('The rule at n1');
    expect(lines.filter((l) => l.values !== null)).toMatchObject([{ code: 'otherwise: propose a no-op', values: 'slot 4' }]);
  });

  it.each([
    ['multi-paxos', 'Prepare', '1.n1'],
    ['raft', 'RequestVote', 'n1'],
  ])('shows the handler of the message that a node receives in %s', { tags: ['slow'] }, (protocol, request, values) => {
    const scenario = `cluster 3 exact protocol=${protocol}\ntimeout n1\nrun 2ms\ndeliver ${request} n1 -> n3`;
    const { title, heading, lines } = rulesOf(scenario).find((r) => r.kind === 'handled')!;
    expect(`${title}, ${heading}`).toContain(`The rule at n3, on ${request}`);
    expect(lines.flatMap((l) => l.values ?? [])).toEqual([values]);
  });

  it('shows the line of a rule switch as removed, and never as executed', () => {
    const { lines } = rulesOf('own-value').find((r) => r.kind === 'fill')!;
    expect(lines.filter((l) => l.isRemoved)).toMatchObject([{ ruleSwitch: 'own-value', values: null }]);
  });

  it('shows the wait for fsync as removed if the sync policy skips it', { tags: ['slow'] }, () => {
    const { lines } = rulesOf('cluster 3 sync-policy=early\ntimeout n1\nrun until acknowledged 2').find((r) => r.kind === 'vote')!;
    expect(lines.filter((l) => l.isRemoved).map((l) => l.code)).toEqual(['wait for fsync']);
  });

  it('shows the rule for a checkpoint as soon as a node begins one', () => {
    expect(rulesOf('blocking-checkpoint').find((r) => r.kind === 'checkpoint-begun')).toMatchObject({ heading: 'to take a checkpoint:' });
  });

  it('has none at the start, and shows the heartbeats once a leader has settled', () => {
    const rules = rulesOf('cluster 3 clients=0\ntimeout n1\nrun 100ms');
    expect(rules.map(({ kind }) => kind)).not.toContain('start');
    expect(rules.at(-1)).toMatchObject({ kind: 'summary', title: 'The rule at n1', heading: 'as the leader, at a fixed interval:' });
  });

  it('uses no Paxos terms in a Raft run', { tags: ['slow'] }, () => {
    const text = rulesOf('raft-figure-7').flatMap((r) => [r.title, r.heading, ...r.lines.flatMap((l) => [l.code, l.values])]);
    expect(text.join('|')).not.toMatch(/\b(slot|ballot|promise|chosen|checkpoint)/i);
  });
});
