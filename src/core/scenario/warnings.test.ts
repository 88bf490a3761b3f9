import { describe, expect, it } from 'vitest';
import { randomBetween, makeRandomStream, pickRandom, type RandomStream } from '../../base/prng.ts';
import { seedRangesByTier } from '../../base/tier-testing.ts';
import { DEFAULT_CONFIG, type ConfigFieldName, type WorldConfig } from '../sim/config/config.ts';
import type { AnyEventRecord } from '../sim/events.ts';
import { CONFIG_FIELD_NAMES, CONFIG_FIELDS } from '../sim/config/fields.ts';
import { allMessageTypes } from '../sim/messages/table.ts';
import { findSettingLimitation } from '../sim/config/setting-limitations.ts';
import { makeAnyWorld, type AnyWorld } from '../sim/world.ts';
import { conditionHolds } from './condition.ts';
import { EVENT_CONDITIONS } from './occurrences.ts';
import { executeScenario } from './execute-scenario.ts';
import { parseScenario, type Scenario } from './parse-scenario.ts';
import { printClusterDirective } from './print-directive.ts';
import { findScenarioWarnings } from './warnings.ts';
import { BUILT_IN_SCENARIOS } from './built-in-scenarios.ts';
import { PROTOCOL_NAMES } from '../sim/protocol/protocol-registry.ts';

function parse(text: string): Scenario {
  const parsed = parseScenario(text.replaceAll('; ', '\n'));
  return parsed.ok ? parsed.value : expect.fail(parsed.error);
}

const warningsOf = (text: string): readonly string[] => findScenarioWarnings(parse(text));

describe('a line without effect', () => {
  it.each([
    ['cluster 3 protocol=raft quorum1=3', 'Line 1: “quorum1=3” has no effect: Raft does not use this setting.'],
    ['cluster 3 protocol=raft; set thrifty=yes', 'Line 2: “thrifty=yes” has no effect'],
    ['cluster 3; set window=32', 'Line 2: “window=32” has a limited effect: alpha=8 caps the window'],
    ['cluster 3 window=16; set window=32', 'alpha=16 caps'],
    ['cluster 3 rate=50', 'only load=open'],
    ['cluster 3 preferred-leader=4', 'there is no n4'],
    ['cluster 3 break=no-drift-bound', 'leases are off'],
    ['cluster 3; command x? leader-lease', 'the leader asks a quorum'],
    ['cluster 3 protocol=raft; reconfigure n1 by stop-the-world', '“by stop-the-world” has no effect'],
    ['cluster 3 protocol=raft; drop next Accept', '“Accept” can never match: Raft has no Accept messages'],
    ['cluster 3; run until leader or sent AppendEntries', 'Multi-Paxos has no AppendEntries messages'],
    ['cluster 3 protocol=raft pre-vote=no; run until sent PreVote', 'pre-vote is off'],
    ['cluster 3 protocol=raft; hold Appended', 'does not cross the network'],
    ['cluster 3 protocol=raft; expect ballot 1.n1', 'Raft writes a term as t3, not as 1.n1'],
    ['cluster 3 protocol=raft; run until gap', 'no gaps'],
    ['cluster 3; drop next Accept c1 -> n2', 'Accept messages go from a node to a node'],
    ['cluster 3; run until sent Reply to n2', 'Reply messages go from a node to a client'],
    ['cluster 3 clients=2; drop next Request from c3', 'there is no c3 (clients=2)'],
    ['cluster 3 exact; run until answer c1', 'there is no c1'],
    ['cluster 3; run until answer n1', 'this event happens on a client'],
    ['cluster 3 witnesses=1; run until leader n3', 'n3 is a witness'],
    ['cluster 3; run until violation R4', 'no invariant R4'],
  ])('is reported: %s', (text, warning) => {
    expect(warningsOf(text)).toEqual([expect.stringContaining(warning)]);
  });

  it.each([
    'cluster 3 exact battery=yes',
    'cluster 3 window=32; set window=4; set window=32',
    'cluster 3 protocol=raft; set window=32',
    'cluster 3 rate=50; run 1s; set load=open',
    'cluster 3 preferred-leader=4; add-node',
    'cluster 3 protocol=raft; run until arrival Appended',
    'cluster 3 exact; set clients=1; run until answer c1 or sent Redirect n1 -> you or sent Request you -> n1',
    'cluster 3 protocol=raft; run until leader n3',
  ])('is not assumed: %s', (text) => {
    expect(warningsOf(text)).toEqual([]);
  });

  it('occurs in no built-in scenario', { tags: ['slow'] }, () => {
    const warned = BUILT_IN_SCENARIOS.filter(({ text }) => warningsOf(text.replaceAll('; ', ', ')).length > 0);
    expect(warned.map(({ id }) => id)).toEqual([]);
  });
});

describe.each(PROTOCOL_NAMES)('in %s', (protocol) => {
  const start = `cluster 3 exact protocol=${protocol}; timeout n1; run 100ms`;

  it.each(['timeout n1', 'transfer to n1', 'cancel reconfigure', 'add-node; timeout n4', 'reconfigure n1 n2; reconfigure n1'])(
    'a refused action gives its reason: %s',
    (lines) => {
      const { refusals, stuck } = executeScenario(parse(`${start}; ${lines}`));
      expect([stuck, refusals]).toEqual([null, [expect.stringMatching(/^Line \d: n\d .*(, because|\.) \w/)]]);
    },
  );

  it('PreVote and PreVoteReply match only a pre-vote', () => {
    expect(
      executeScenario(parse(`${start}; cut n1 -> n2; run until sent PreVote within 2s; run until sent PreVoteReply`)).stuck,
    ).toBeNull();
    expect(executeScenario(parse(`${start}; timeout n2; run until sent PreVote within 100ms`)).stuck).toMatch(/did not come/);
  });
});

/** Settings that only scale times or sizes. Random values would just make the runs idle. */
const KEPT_FIELDS = new Set<ConfigFieldName>([
  'protocol',
  'oneValue',
  'electionTimeoutMicros',
  'delayMicros',
  'byHand',
  'receiveMicros',
  'sendMicros',
]);

function randomValue(name: ConfigFieldName, s: RandomStream): number | string | boolean {
  const spec = CONFIG_FIELDS[name];
  if (spec.type === 'flag') return pickRandom(s, [true, false]);
  if (spec.type === 'choice') return pickRandom(s, spec.choices);
  if (spec.type === 'text') return name === 'roundTrips' ? 'east-us:west-us:9ms' : 'east-us,west-us';
  if (name.endsWith('KibPerSecond')) return spec.initial;
  const typical = { µs: Math.max(spec.initial, 1) === 1 ? 150_000 : spec.initial * 2, ppm: 50_000, '%': 100, '': 5 }[spec.unit];
  return pickRandom(s, [spec.min, randomBetween(s, spec.min, Math.min(spec.max, typical))]);
}

function randomConfig(seed: number, s: RandomStream): WorldConfig {
  const changed = CONFIG_FIELD_NAMES.filter((name) => !KEPT_FIELDS.has(name) && pickRandom(s, [true, false, false]));
  const values = Object.fromEntries(changed.map((name) => [name, randomValue(name, s)]));
  const mode = seed % 4 === 0 && { oneValue: true, witnesses: 0 };
  return { ...DEFAULT_CONFIG, checkpointEvery: 4, ...values, ...mode, seed, protocol: PROTOCOL_NAMES[seed % 2]! };
}

/** Runs through an election, client commands, a crash and a restart. Returns the digest. */
function runWithFailover(config: WorldConfig, observe?: (record: AnyEventRecord, world: AnyWorld) => void): number {
  const world = makeAnyWorld({ config });
  world.apply({ kind: 'campaign', node: 1 }, 0);
  for (let i = 0; i < 900; i++) {
    if (i === 300 || i === 600) world.apply({ kind: i === 300 ? 'crash' : 'restart', node: 1 }, world.now);
    if (i % 50 === 0 && config.oneValue) world.apply({ kind: 'propose', node: 1, value: 'tea' }, world.now);
    else if (i % 50 === 0) world.apply({ kind: 'command', operation: { op: 'put', key: 'x', value: '1' } }, world.now);
    const record = world.step();
    if (record !== null) observe?.(record, world);
  }
  return world.digest();
}

const ALL_CONDITIONS = [
  ...Object.entries(EVENT_CONDITIONS).flatMap(([name, { args }]) =>
    args === 'pattern' ? allMessageTypes().map((t) => `${name} ${t}`) : name,
  ),
  ...Object.entries(EVENT_CONDITIONS).flatMap(([name, { args }]) => (args === 'who' ? [`${name} n1`, `${name} c1`] : [])),
  ...['Request', 'Reply', 'Redirect'].flatMap((type) => [`sent ${type} from n1`, `sent ${type} to n1`]),
  ...['gap', 'lease', 'checkpoint 1', 'truncated 1'],
];

describe('the warnings are true in random configurations', () => {
  for (const { seeds, label, tags } of seedRangesByTier({ quick: 1, slow: 4, soak: 120 }))
    it(`${label}: a setting without effect keeps the digest, and an impossible condition never holds`, { tags }, () => {
      for (const seed of seeds) {
        const s = makeRandomStream(seed, 'warnings');
        const config = randomConfig(seed, s);
        const cluster = printClusterDirective(config);
        const scenario = parse([cluster, ...ALL_CONDITIONS.map((c) => `expect ${c}`)].join('\n'));
        const warned = new Set(findScenarioWarnings(scenario).map((warning) => warning.split(':')[0]));
        const impossible = scenario.blocks[0]!.steps.flatMap(({ where, directive: d }) =>
          d.kind === 'expect' && warned.has(where) ? d : [],
        );
        const digest = runWithFailover(config, (record, world) => {
          for (const { condition, text } of impossible) if (conditionHolds(condition, record, world)) expect.fail(`${text} in ${cluster}`);
        });
        const inRun = { ...config, initialWindow: config.window, nodeCount: config.nodes };
        for (const name of CONFIG_FIELD_NAMES) {
          if (config[name] === DEFAULT_CONFIG[name] || findSettingLimitation(inRun, name)?.effect !== 'none') continue;
          expect(runWithFailover({ ...config, [name]: DEFAULT_CONFIG[name] }), `${name} in ${cluster}`).toBe(digest);
        }
      }
    });
});
