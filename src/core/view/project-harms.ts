// Builds the view data of a run's harms: a sentence for each, and what the board marks.
import { capitalize, nodeName, type Terms } from '../../base/index.ts';
import { isSameCommand, type OperationResult } from '../../consensus/index.ts';
import { nameEntry } from '../claims/entry-names.ts';
import { describeDivergence, describeHarm, nameKeyState, slotsOfHarm } from '../claims/harm-claims.ts';
import { inSlots, nameBallot, type Vocabulary } from '../claims/parts.ts';
import { findChosenState } from '../harm/chosen-state.ts';
import { findDivergence, isReplica } from '../harm/divergence.ts';
import type { Harm } from '../harm/harm.ts';
import { isStillLeading } from '../metrics/leaderships.ts';
import type { AnsweredCommand } from '../sim/cluster/clients.ts';
import type { ChosenValueLookup } from '../sim/index.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import type { AnyWorld } from '../sim/types.ts';
import type { AnswerHarm, HarmViewModel } from './harm-view-model.ts';
import { makeLogCell, toBallotViewModel } from './labels.ts';

type Marks = Pick<HarmViewModel, 'wordings'> & Partial<Pick<HarmViewModel, 'nodes' | 'cells'>>;

/** Replicas can be compared only at equal applied indexes. In between, the marks stay as long as the nodes keep their first values. */
function markDivergence(world: AnyWorld, harm: Harm<'diverged'>, chosenLog: ChosenValueLookup, t: Terms): Marks {
  const replicas = world.nodes.filter(
    (n) => (n.status === 'up' || n.status === 'paused') && n.node.appliedIndex >= harm.slot && isReplica(world, n),
  );
  const current = replicas.map(({ node }) => findDivergence(world, node.appliedIndex)).find((found) => found !== null);
  const { key, groups } = current ?? harm;
  const states = replicas.map(({ id, node }) => {
    const value = node.machine.get(key)?.value ?? null;
    const chosenState = findChosenState(chosenLog, node.appliedIndex);
    return { node: id, value, isCorrect: chosenState !== null && (chosenState.get(key)?.value ?? null) === value };
  });
  const unchanged = groups.filter(({ nodes, value }) => states.some((state) => nodes.includes(state.node) && state.value === value));
  const past = [describeHarm(harm, t), 'The replicas had different states.'] as const;
  return {
    wordings: current === undefined ? past : [describeDivergence(current, t), 'The replicas have different states.'],
    nodes: unchanged.length < 2 ? [] : states.map(({ node, value, isCorrect }) => ({ node, text: nameKeyState(key, value), isCorrect })),
  };
}

/** Whether a key's value, or the result of a read, comes from the second execution. */
const isRepeatedValue = ({ command: { operation }, second }: Harm<'ran-twice'>, state: OperationResult | undefined): boolean =>
  'value' in operation && second.result.ok !== false && state?.value === operation.value && state.version === second.result.version;

function markRepeatedValue(world: AnyWorld, harm: Harm<'ran-twice'>): HarmViewModel['nodes'] {
  const { key } = harm.command.operation;
  return world.nodes.flatMap(({ id, status, node }) => {
    const item = status === 'up' ? node.machine.get(key) : undefined;
    return isRepeatedValue(harm, item) ? { node: id, text: nameKeyState(key, item!.value) } : [];
  });
}

function markHarm(world: AnyWorld, harm: Harm, chosenLog: ChosenValueLookup, t: Vocabulary): Marks {
  const sentence = describeHarm(harm, t);
  switch (harm.kind) {
    case 'missed-write':
      return { wordings: [sentence, harm.isLost ? 'An acknowledged write is lost.' : 'A read missed an earlier write.'] };
    case 'diverged':
      return markDivergence(world, harm, chosenLog, t);
    case 'ran-twice':
      return {
        wordings: [sentence, `${nameEntry({ type: 'commands', commands: [harm.command] })} has run twice.`],
        nodes: markRepeatedValue(world, harm),
      };
    case 'two-chosen':
      return {
        wordings: [sentence, `Two values ${inSlots([harm.slot], t)}.`],
        cells: [harm.first, harm.second].map(({ entry, ballot }) => makeLogCell('chosen', entry, toBallotViewModel(ballot))),
      };
    case 'two-leaders': {
      const term = nameBallot(harm.ballot, t);
      return {
        wordings: [sentence, `${capitalize(term)}: both ${nodeName(harm.nodes[0])} and ${nodeName(harm.nodes[1])} won.`],
        nodes: harm.nodes.map((node) => ({
          node,
          text: isStillLeading({ node, ballot: harm.ballot }, world) ? 'one of two' : `won ${term}`,
        })),
      };
    }
  }
}

/** For a run with a log. The board of Paxos for one value shows a second chosen value through `Frame.chosenValues`. */
export function projectHarms(world: AnyWorld, harms: readonly Harm[], checks: ChosenValueLookup | null): HarmViewModel[] {
  // With two decisions in a slot, no single chosen log exists.
  const chosenLog = checks === null || harms.some(({ kind }) => kind === 'two-chosen') ? {} : checks;
  const t = termsOf(world.config);
  return harms.map((harm) => ({
    kind: harm.kind,
    event: harm.event,
    slots: slotsOfHarm(harm),
    nodes: [],
    cells: [],
    ...markHarm(world, harm, chosenLog, t),
  }));
}

function findRoleIn(harm: Harm, answer: AnsweredCommand): AnswerHarm | undefined {
  if (harm.kind === 'missed-write') {
    if (isSameCommand(harm.read, answer)) return 'missed';
    return harm.isLost && isSameCommand(harm.earlier, answer) ? 'lost' : undefined;
  }
  if (harm.kind !== 'ran-twice') return undefined;
  if (isSameCommand(harm.command, answer)) return 'ran-twice';
  const { operation, result } = answer;
  const readsRepetition = operation.op === 'get' && operation.key === harm.command.operation.key && isRepeatedValue(harm, result);
  return readsRepetition ? 'read-repetition' : undefined;
}

export const findAnswerHarm = (harms: readonly Harm[], answer: AnsweredCommand): AnswerHarm | undefined =>
  harms.map((harm) => findRoleIn(harm, answer)).find((role) => role !== undefined);
