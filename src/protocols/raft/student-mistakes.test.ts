// Tests how the built-in scenarios of common Raft mistakes are explained, and that earlier engines refuse their rule switches.
import { describe, expect, it } from 'vitest';
import { loadAndSetUpScenario } from '../../core/scenario/open-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../core/scenario/built-in-scenarios.ts';
import { parseWorldConfig } from '../../core/sim/config/config.ts';
import { openSteppedScenario } from '../../core/steps/testing.ts';
import { replayFlattenedRun } from '../../core/trace/exports/replay-events.ts';

const MISTAKES = [
  {
    id: 'raft-forget-vote',
    name: 'forget-vote',
    headlines: [
      'n2 has forgotten that it voted for n1, so it can vote again in term 1.',
      'n2 votes for n3, although it has voted for n1 in term 1.',
    ],
    sentence: 'The vote is not written to disk.',
    untrue: 'vote; fsync; reply',
  },
  {
    id: 'raft-always-truncate',
    name: 'always-truncate',
    headlines: ['An outdated AppendEntries makes n2 delete index 3.'],
    sentence: 'deletes 2 entries starting at index 2, although its entry at that index matches the leader’s.',
    untrue: /another term|different term|if an entry conflicts|ensures that every leader/,
  },
  {
    id: 'raft-longest-log',
    name: 'longest-log-wins',
    headlines: ['n3 votes for n1, although its own log is more up to date.'],
    sentence: 'It ignores the terms of the last entries: 1 on n1, and 2 in its own log.',
    untrue: /at least as up to date|less up to date|No voter’s log/,
  },
  {
    id: 'raft-trust-heartbeat',
    name: 'trust-heartbeat-commit',
    headlines: ['n1 believes a heartbeat, and takes its own entry at index 2 as committed.'],
    sentence: 'takes its own entries up to index 2 as committed, although the heartbeat confirms none of them.',
    untrue: /n1 learns from the leader|n2 writes x=1/,
  },
] as const;

describe.each(MISTAKES)('the scenario $id', ({ id, name, headlines, sentence, untrue }) => {
  const { text } = BUILT_IN_SCENARIOS.find((s) => s.id === id)!;

  it('explains the mistake in steps and events, and does not claim that the disabled rule holds', () => {
    const { source, index, start } = openSteppedScenario(id);
    const steps = [...index.between(0, start + 300)];
    expect(steps.map((s) => s.headline).filter((h) => headlines.some((expected) => expected === h))).toEqual(headlines);
    expect(steps.findLast(({ kind }) => kind !== 'harm')!.kind).toBe('violation');
    const run = { header: source.momentAt(0).world.header, journal: source.journal, events: steps.at(-1)!.event };
    const events = Array.from(replayFlattenedRun(run), (e) => e.getDescription().text).join(' ');
    expect(events).toContain(sentence);
    expect(events + JSON.stringify(steps)).not.toMatch(untrue);
  });

  it('violates nothing with the rule enabled', () => {
    const opened = loadAndSetUpScenario(`${text.replace(` break=${name}`, '')}\nrun 2s`);
    expect(opened).toMatchObject({ ok: true, value: { violation: null } });
  });

  it('is refused by earlier engines', () => {
    const engine = name === 'trust-heartbeat-commit' ? 5 : 4;
    const refusal = {
      ok: false,
      error: `The rule switch “${name}” needs engine ${engine + 1} or later, but the run uses engine ${engine}.`,
    };
    expect(loadAndSetUpScenario(`engine ${engine}\n${text}`)).toEqual(refusal);
    expect(parseWorldConfig({ engine, protocol: 'raft', switches: [name] })).toEqual(refusal);
  });
});
