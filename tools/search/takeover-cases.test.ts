// The cases that a new leader finds, and the answers about the values that it drops.
import { describe, expect, it } from 'vitest';
import { findBuiltInScenario } from '../../src/core/scenario/built-in-scenarios.ts';
import { openSteppedScenario } from '../../src/core/steps/testing.ts';
import { answerWhy } from '../../src/core/steps/why/answer-why.ts';
import { listWithSubsteps, type Step } from '../../src/core/view/board/step.ts';
import { checkClaims, findFault } from './claims/check-claims.ts';
import { checkRun, scenarioToRun } from './claims/check-run.ts';
import { plantErrors } from './claims/plant-errors.ts';
import { RunRecord } from './claims/run-record.ts';

const FOUR_CASES = findBuiltInScenario('four-cases')!.text;
const SPLIT_BRAIN = findBuiltInScenario('split-brain')!.text;
const CHECKED_EVENTS = 450;

const textOf = ({ headline, sentences }: Step): string => [headline, ...sentences].join(' ');

function findAdoption(scenario: string): Step {
  return [...openSteppedScenario(scenario).index.between(0, CHECKED_EVENTS)].find(({ kind }) => kind === 'adopt')!;
}

/** Asks about a cell at the scenario's end, and checks the answer. The checker must reject each wrong node in its reason. */
function askWhy(scenario: string, slot: number, node: number | null): string {
  const { source, index, start } = openSteppedScenario(scenario);
  const { state } = answerWhy({ moment: source.momentAt(start), source, steps: index }, { kind: 'slot', slot, node });
  const { header, journal } = scenarioToRun(scenario);
  const record = new RunRecord(header, journal, start);
  expect(checkClaims(record, start, state.claims)).toEqual([]);
  const errors = state.claims.flatMap((claim) => (claim.kind === 'value-dropped' ? plantErrors(claim) : []));
  expect(errors.filter(({ type, claim }) => type === 'node' && findFault(record, start, claim, state.claims) === null)).toEqual([]);
  return textOf(state);
}

describe('a takeover', () => {
  it('has one substep for each case, which adds only that case’s proposals', () => {
    const steps = listWithSubsteps(findAdoption(FOUR_CASES));
    expect(steps.map(textOf)).toEqual([
      expect.stringMatching(/^In slot 1, a=1 is already chosen, .* n3, n4 and n5 have a=1 on disk.* only from n3, and must adopt a=1/),
      expect.stringMatching(/^In slot 2, b=2 was never chosen, .* only n2 and n5 have b=2 .* cannot tell this case from a chosen value/),
      expect.stringMatching(/^In slot 4, different votes compete, and n1 adopts e=5.* d=4 from the lower ballot.* higher ballot wins/),
      expect.stringMatching(/^n1 adopts a=1, b=2 and e=5 in slots 1, 2 and 4\. One rule covers these cases/),
    ]);
    expect(steps.map(({ slots }) => slots)).toEqual([[1], [2], [4], [1, 2, 4]]);
    const proposals = steps.map(({ takeover }) =>
      takeover!.proposals.map(({ slot, sources }) => `${slot} from n${sources.join()}`).join(', '),
    );
    expect(proposals.slice(0, 3)).toEqual(['1 from n3', '1 from n3, 2 from n2', '1 from n3, 2 from n2, 4 from n3']);
  });

  it('plays its cases only in a run about a takeover', () => {
    expect(findAdoption(FOUR_CASES).playsSubsteps).toBe(true);
    const other = findAdoption(FOUR_CASES.replace('subject takeover', ''));
    expect([other.playsSubsteps, other.substeps?.length]).toEqual([undefined, 3]);
  });

  it('gives the slots of one case one substep, and needs none if all slots have the same case', () => {
    const { substeps } = findAdoption(FOUR_CASES.replace(', voted 4 1.n5 d=4\nholds n3', '\nholds n3'));
    expect(substeps!.map(({ slots }) => slots)).toEqual([[1], [2, 4]]);
    expect(findAdoption('failover').substeps).toBeUndefined();
  });

  it('does not say that the leader cannot tell the cases apart, if its promises show that a value is not chosen', () => {
    const { substeps } = findAdoption(`cluster 4 exact
holds n1 promised 1.n4, voted 1 1.n4 a=1
holds n2 promised 1.n4, voted 1 1.n4 a=1, voted 2 1.n4 b=2
holds n4 promised 1.n4, voted 1 1.n4 a=1
crash n4
timeout n1`);
    expect(substeps![1]).toMatchObject({ slots: [2], sentences: ['In slot 2, n2 reported b=2 from ballot 1.n4.'] });
  });
});

describe('Why?', () => {
  it('says that a value was outvoted, and then overwritten', () => {
    const reason = 'd=4 was dropped, because the new leader n1 found e=5 from the higher ballot 2.n4 in the promise of n3.';
    expect(askWhy(FOUR_CASES, 4, 2)).toContain(`n2 had d=4 from ballot 1.n5 there, and has overwritten it. ${reason}`);
    expect(askWhy(FOUR_CASES, 4, null)).toContain(reason);
  });

  it('says that no promise reported a value', () => {
    expect(askWhy(FOUR_CASES, 3, 5)).toMatch(/c=3 was dropped, because no promise reported it: n1 .* promises of n1, n2 and n3/);
    expect(askWhy(SPLIT_BRAIN, 1, 1)).toMatch(/n1 had x=1 .* overwritten it\. x=1 was dropped, because no promise reported it: n3/);
  });

  it('says that a Raft leader was elected without a value', () => {
    const run = 'cluster 3 protocol=raft clients=0\ntimeout n1\nrun until applied 1 everywhere\npartition n1 | n2 n3\ncommand x=1 to n1\n';
    const answer = askWhy(`${run}run until election\nheal\nrun until applied 2 everywhere`, 2, 1);
    expect(answer).toMatch(
      /n1 had x=1 from term 1 there, and has overwritten it\. x=1 was dropped, because n[23] was elected in term \d without it/,
    );
  });

  it('calls no value dropped that is adopted, or that a leader may still adopt', () => {
    expect(askWhy(FOUR_CASES, 2, 5)).not.toContain('dropped');
    expect(askWhy(FOUR_CASES.replace(/run until applied.*/s, 'run until leader n1\ncrash n1'), 3, 5)).not.toContain('dropped');
  });
});

it.each(['four-cases', 'split-brain', 'failover'])('the claims about %s are true', { tags: ['slow'] }, (id) => {
  const { rejected } = checkRun({ ...scenarioToRun(findBuiltInScenario(id)!.text), events: CHECKED_EVENTS });
  expect(rejected.map(({ claim, reason }) => `${claim.kind}: ${reason}`)).toEqual([]);
});
