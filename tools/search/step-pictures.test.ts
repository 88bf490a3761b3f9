// The picture of a step shows the messages that caused it, no other message that ended in an earlier step, and no blocked message as alive.
import { expect, it } from 'vitest';
import type { EventNumber } from '../../src/base/index.ts';
import { eachByTier, seedRangesByTier } from '../../src/base/tier-testing.ts';
import { Moment } from '../../src/core/history/moment.ts';
import type { AnyInFlightMessage } from '../../src/core/sim/index.ts';
import { makeSteppedRun } from '../../src/core/steps/testing.ts';
import type { BoardScene } from '../../src/core/view/board/board-scene.ts';
import { sceneAtPosition } from '../../src/core/view/board/cluster-testing.ts';
import { listVisibleMessages } from '../../src/core/view/board/visible-messages.ts';
import { listScenarios, scenarioToRun } from './claims/check-run.ts';
import { makeRandomOneValueRun } from './claims/one-value-runs.ts';
import { makeRandomRun, type RunToCheck } from './claims/random-runs.ts';

const MAX_EVENTS = 800;
/** A step about more slots than this draws only the replies for the last ones. */
const MAX_SLOTS = 8;

interface Traffic {
  /** The number of events after which each message was last in flight. */
  readonly lastSeen: Map<number, EventNumber>;
  /** The message that each event delivers. */
  readonly deliveries: Map<EventNumber, AnyInFlightMessage>;
}

function recordTraffic({ header, journal }: RunToCheck, events: EventNumber): Traffic {
  const traffic: Traffic = { lastSeen: new Map(), deliveries: new Map() };
  const moment = Moment.first(header);
  while (moment.event < events && moment.step(journal)) {
    for (const { id } of moment.world.flights()) traffic.lastSeen.set(id, moment.event);
    const { happening, number } = moment.record!;
    if (happening.kind === 'deliver') traffic.deliveries.set(number, happening.flight);
  }
  return traffic;
}

/** Returns the replies whose delivery has completed a quorum that the step's headline reports. */
function listCauses({ step, frame }: BoardScene, { deliveries }: Traffic): AnyInFlightMessage[] {
  const claim = step!.claims[0]!;
  const last = [frame.event - 1];
  let events: readonly EventNumber[] = [];
  if (claim.kind === 'elected' || (claim.kind === 'gap' && claim.isChosen)) events = last;
  // In Raft, the last reply covers all earlier entries.
  if (claim.kind === 'learned' && claim.isChosen)
    events = claim.entries.length > MAX_SLOTS || frame.config.protocol === 'raft' ? last : claim.events;
  return events
    .flatMap((event) => deliveries.get(event) ?? [])
    .filter(({ from, to, message }) => from !== to && ['Accepted', 'AppendReply', 'Promise', 'Vote'].includes(message.type));
}

function findProblems(scene: BoardScene, previousEvent: EventNumber, traffic: Traffic): string[] {
  const { frame, step } = scene;
  const visible = listVisibleMessages(scene);
  const problems: string[] = [];
  for (const { id, from, message } of listCauses(scene, traffic))
    if (!visible.some((item) => item.role === 'named' && item.message.id === id)) problems.push(`${message.type} of n${from} is missing`);
  for (const { message, flight, isDoomed } of visible) {
    // An arrival is drawn only if a claim counts it, so it is among the causes.
    const hasEndedEarlier = flight === undefined && (traffic.lastSeen.get(message.id) ?? Infinity) < previousEvent;
    if (hasEndedEarlier && message.fate !== 'arrived') problems.push(`${message.name} (${message.fate}) ended in an earlier step`);
    const isCut = frame.cuts.some(([from, to]) => from === message.from && to === message.to);
    if (flight?.isBlocked && !(isDoomed && (isCut || message.fate === 'lost')))
      problems.push(`${message.name} is blocked, but looks alive`);
  }
  return problems.map((problem) => `${step!.kind} at ${step!.event}: ${problem}`);
}

function checkPictures(run: RunToCheck): string[] {
  const events = Math.min(run.events, MAX_EVENTS);
  const [stepped, traffic] = [makeSteppedRun(run.header, run.journal), recordTraffic(run, events)];
  const steps = [...stepped.index.between(0, events, 'all')];
  return steps.flatMap((step) => {
    const previous = steps.findLast(({ event, foldedInto }) => event < step.event && foldedInto === undefined);
    const scene = sceneAtPosition(stepped, step);
    return scene.step === null ? [] : findProblems(scene, previous?.event ?? 0, traffic);
  });
}

const WRITE =
  'cluster 3 clients=0 pre-vote=no\ntimeout n1\nrun 100ms\ncommand y=2 to n1\nrun until in flight 2 Accept 1\ndrop all Accept 1';

it.each([
  ['a gap', `${WRITE}\ncommand z=3 to n1\nrun 40ms`, 'gap', ['Accepted 2 arrived']],
  [
    'two slots that are chosen',
    `${WRITE}\ncommand z=3 to n1\nrun 18ms\ncrash n1\nrun 40ms\ntimeout n2\nrun 100ms`,
    'learned',
    ['Accepted 1 arrived', 'Accepted 2 arrived'],
  ],
  ['a repair', 'cluster 3 clients=0 pre-vote=no\nisolate n1\ntimeout n1\nrun 2ms\nheal', 'input', ['Prepare 1 lost', 'Prepare 1 lost']],
])('names the right messages at %s', (_, scenario, kind, expected) => {
  const { header, journal } = scenarioToRun(scenario);
  const run = makeSteppedRun(header, journal);
  const step = [...run.index.between(0, 120)].findLast((candidate) => candidate.kind === kind && candidate.slots?.includes(3) !== true)!;
  const shown = listVisibleMessages(sceneAtPosition(run, step)).filter(({ role, message }) => role === 'named' && message.name !== 'Reply');
  const names = shown.map(
    ({ message: { name, detail, fate } }) => `${name} ${detail !== null && 'slot' in detail ? detail.slot : 1} ${fate}`,
  );
  expect(names.sort()).toEqual(expected);
});

eachByTier(
  it,
  { slow: ({ name }) => name === 'story' },
  listScenarios().map(([name, text]) => ({ name, text })),
)('the pictures of $name show the right messages', ({ text }) => {
  expect(checkPictures(scenarioToRun(text))).toEqual([]);
});

for (const { seeds, label, tags } of seedRangesByTier({ soak: 25 }))
  it.each(['multi-paxos', 'raft', 'one-value'] as const)(
    `the pictures of random runs of %s show the right messages, ${label}`,
    { tags },
    (variant) => {
      const makeRun = (seed: number): RunToCheck => (variant === 'one-value' ? makeRandomOneValueRun(seed) : makeRandomRun(seed, variant));
      expect(seeds.flatMap((seed) => checkPictures(makeRun(seed)).map((problem) => `seed ${seed}, ${problem}`))).toEqual([]);
    },
  );
