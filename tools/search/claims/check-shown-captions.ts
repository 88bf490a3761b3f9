// Checks that a caption is true in a given state of the run: at the caption's step, or later during playback.
import type { Claim, ClaimKind } from '../../../src/core/claims/claim.ts';
import type { MissingReply } from '../../../src/core/claims/parts.ts';
import { findScriptAt } from '../../../src/core/history/running-script.ts';
import type { Step } from '../../../src/core/view/board/step.ts';
import { CAPTION_CHECKS } from './caption-checks.ts';
import { findFault } from './check-claims.ts';
import { ensure, findRejection } from './ensure.ts';
import { hasRole, knowsChosen } from './nodes.ts';
import type { Checks, Scene } from './scene.ts';

const holdsReply = (scene: Scene, node: number): boolean => scene.node(node).sim.disk.held.length > 0;

/** These claims are about an event, but their words also describe a state that follows from it. */
const CONTINUING_CHECKS: Partial<Checks<ClaimKind>> = {
  vote: ({ node, waits }, scene) => ensure(!waits || holdsReply(scene, node), 'the node has replied'),
  'reply-sync': ({ writers, waits }, scene) => ensure(!waits || writers.every(({ node }) => holdsReply(scene, node)), 'a node has replied'),
  gap: ({ leader, open }, scene) => ensure(!knowsChosen(scene.node(leader), open), 'the gap is closed'),
  campaign: ({ node, events }, scene) =>
    ensure(scene.node(node).role === scene.after(events.at(-1)!).node(node).role, 'the election is over'),
  elected: ({ leader, events }, scene) =>
    ensure(scene.node(leader).role === scene.after(events.at(-1)!).node(leader).role, 'the node no longer leads'),
  'no-leader-now': (_claim, { nodes }) =>
    ensure(
      nodes.every(({ status, role }) => status !== 'up' || role === 'follower'),
      'a node leads or is a candidate',
    ),
  crash: ({ node }, scene) => ensure(scene.node(node).status !== 'up', 'the node is running'),
  summary: ({ leader }, scene) =>
    ensure(leader === null || hasRole(scene.node(leader.node), 'leader', leader.ballot), 'the node no longer leads'),
  rival: ({ rivals }, scene) =>
    ensure(
      rivals.every(({ node, ballot }) => hasRole(scene.node(node), 'candidate', ballot)),
      'a rival has stopped',
    ),
  'leader-unheard': ({ message }, scene) => ensure(scene.fateOf(scene.message(message)) !== 'handled', 'the message has arrived'),
  queued: (command, scene) => ensure(!scene.isAnswered(scene.command(command)), 'the command is answered'),
};

/** These claims state a rule, or tell of an instant, and their checks apply only at that instant. All others are checked again. */
const INSTANT_KINDS: ReadonlySet<ClaimKind> = new Set([
  'idea',
  'reports',
  'acknowledged',
  'adopt',
  'adopt-case',
  'adopted-copies',
  'must-adopt',
  'outvoted',
  'fill',
  'will-retry',
  'was-queued',
  'unreported-vote',
  'too-few-copies',
  'disrupted',
  'asked-again',
  'pre-vote-before',
  'pre-vote-granted',
  'no-leader-now',
  'leader-unheard',
  'caught-up-after-pause',
  'just-resumed',
  'on-disk',
  'start',
  'wrong-reply',
  'missed-write',
  'stale-read',
  'read-contradicts-log',
  'votes-at-timeout',
  'chosen-late',
  'rule-skipped',
  'follows',
  'lease-over',
  'rival',
  'adopted-vote',
  'summary',
  'load-unchanged',
]);

/** “The Accept was lost” stays true while another copy is in flight. */
function withoutPastReasons(claim: Claim): Claim[] {
  const isCurrent = ({ reason }: MissingReply): boolean => !['lost', 'was-down', 'refused', 'refusal-lost', 'erased'].includes(reason);
  if (claim.kind === 'unanswered') return isCurrent(claim.missing) ? [claim] : [];
  if (claim.kind !== 'missing' && claim.kind !== 'not-awaited') return [claim];
  return claim.missing.some(isCurrent) ? [{ ...claim, missing: claim.missing.filter(isCurrent) }] : [];
}

function findLaterFault<K extends ClaimKind>(claim: Claim<K> & Claim, step: Step, scene: Scene): string | null {
  const { run, count } = scene;
  const continuing = findRejection(() => CONTINUING_CHECKS[claim.kind as K]?.(claim, scene));
  if (continuing !== null || INSTANT_KINDS.has(claim.kind) || findFault(run, count, claim, step.claims) === null) return continuing;
  // A claim about a state cites the event that has led to it.
  const events = [...claim.events.filter((event) => event !== step.event - 1), count - 1];
  return findFault(run, count, { ...claim, events }, step.claims);
}

export function listCaptionFaults(step: Step, scene: Scene): string[] {
  const { asserts, claims } = step;
  const subject = findScriptAt(scene.run.journal, step.event) ?? { node: 0, slot: 0, stageEnds: [0] };
  const faults = claims
    .filter(({ isImplied }) => isImplied !== true)
    .flatMap((claim) => (scene.count === step.event ? claim : withoutPastReasons(claim)))
    .map((claim) => [
      claim.kind,
      scene.count === step.event ? findFault(scene.run, step.event, claim, claims) : findLaterFault(claim, step, scene),
    ]);
  if (asserts !== undefined) faults.push([asserts, findRejection(() => CAPTION_CHECKS[asserts](scene, subject))]);
  return faults.flatMap(([name, reason]) => (reason === null ? [] : [`${name}: ${reason}`]));
}
