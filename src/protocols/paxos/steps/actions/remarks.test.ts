import { beforeAll, describe, expect, it } from 'vitest';
import { withNotation } from '../../../../base/index.ts';
import type { IdeaName } from '../../../../core/claims/ideas.ts';
import { REFERENCE_SOURCE } from '../../../../core/rule-code/reference.ts';
import { withRuleCode } from '../../../../core/scenario/rule-code.ts';
import { openSteppedScenario } from '../../../../core/steps/testing.ts';
import type { Step } from '../../../../core/view/board/step.ts';
import { loadRuleSandbox } from '../../../../runtime/sandbox/load-sandbox.ts';
import { ONE_VALUE_SWITCHES } from '../../algorithm/switches.ts';

beforeAll(loadRuleSandbox);

const CLUSTER = 'cluster 3 exact one-value=yes sync=40ms timeout=2s';
const PROPOSALS = 'propose n1 tea\nrun 400ms\npropose n2 tea\nrun 400ms';
const ONE_VALUE = `${CLUSTER}\n${PROPOSALS}`;
const LOG = 'cluster 3 exact clients=0 sync=40ms timeout=2s\ntimeout n1\nrun until leader n1\ncommand x=1 to n1';

const stepsOf = (scenario: string): Step[] => [...openSteppedScenario(scenario).index.between(0, 200)];
const textsOf = (scenario: string): string[] =>
  withNotation({ ballots: '25' }, () => stepsOf(scenario).map(({ headline, sentences }) => [headline, ...sentences].join(' ')));
const ideasOf = (scenario: string): IdeaName[] =>
  stepsOf(scenario).flatMap(({ claims }) => claims.flatMap((x) => (x.kind === 'idea' ? x.name : [])));

it.each([
  ['one value', ONE_VALUE],
  ['one value with rule code', withRuleCode(ONE_VALUE, REFERENCE_SOURCE)],
  ['a log with rule code', withRuleCode(LOG, REFERENCE_SOURCE)],
])('explains ballot 11 and each wait for fsync once, for %s', { tags: ['slow'] }, (_name, scenario) => {
  expect(textsOf(scenario).filter((text) => /last digit|for fsync/.test(text))).toEqual([
    expect.stringMatching(/ballot 11.* The last digit of a ballot is its node/),
    expect.stringMatching(/n2 and n3 wait 40 ms for fsync before sending Promise.*ends, a crash could erase the write/),
    expect.stringMatching(/n3 waits? 40 ms for fsync before sending Accepted/),
  ]);
});

describe('the rules of Paxos', () => {
  it('are stated in a safe run', () => {
    expect(ideasOf(ONE_VALUE)).toEqual(['ballot', 'fsync', 'phase-2', 'overlap', 'prepare']);
  });

  it.each(ONE_VALUE_SWITCHES)('are not stated under the switch %s', (name) => {
    expect(ideasOf(`${CLUSTER} break=${name}\n${PROPOSALS}`).filter((idea) => idea !== 'no-fsync')).toEqual(['ballot', 'unsynced']);
  });

  it('are not stated under rule code', () => {
    expect(ideasOf(withRuleCode(ONE_VALUE, REFERENCE_SOURCE))).toEqual(['ballot', 'unsynced']);
  });
});

it('tells no wait of a reply that is sent before fsync', () => {
  expect(textsOf(`${CLUSTER} break=vote-before-sync\n${PROPOSALS}`).join(' ')).toContain('n2 and n3 send Accepted before fsync.');
  const steps = stepsOf(withRuleCode(ONE_VALUE, REFERENCE_SOURCE.replaceAll('fsync();', '')));
  const kinds = steps.flatMap(({ claims }) => claims.map(({ kind }) => kind));
  expect(kinds).toContain('rule-broken');
  expect(kinds).not.toContain('reply-sync');
});

it('tells the wait again when the latency has changed', () => {
  const texts = textsOf(`${CLUSTER}\npropose n1 tea\nrun 400ms\nset sync=80ms\npropose n1 tea`);
  expect(texts.join(' ')).toContain('n2 and n3 wait 80 ms for fsync before sending Accepted.');
});

it('does not call a round that the scenario gives the highest', () => {
  expect(ideasOf(`${CLUSTER}\npropose n1 tea ballot 3`)[0]).toBe('ballot-parts');
});
