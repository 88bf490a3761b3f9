// Makes wrong claims from a true one, by changing one field. It goes by the names of fields, so it also works for a new kind.
import type { Claim } from '../../../src/core/claims/claim.ts';

export const ERROR_TYPES = ['value', 'node', 'ballot', 'slot', 'cause', 'count', 'event'] as const;
type ErrorType = (typeof ERROR_TYPES)[number];

export interface PlantedError {
  readonly type: ErrorType;
  /** The changed field, without list indexes: `tally.nodes`. */
  readonly field: string;
  readonly claim: Claim;
}

const NODE_FIELDS =
  'node nodes leader candidate to from old members voters votedFor earlier holders client down knownBy witnesses behind stopped rejectedBy senders informed removed'.split(
    ' ',
  );
const SLOT_FIELDS =
  'slot slots firstSlot lastSlot first last upTo chosenUpTo index open chosen waited later earlierSlot checkpoint appliedIndex'.split(' ');
const BALLOT_FIELDS = 'ballot oldBallot seen promised term leadersTerm'.split(' ');
const VALUE_FIELDS = 'entry wanted operation result values'.split(' ');

const LOSSES = 'loss cut standing-loss down hand';
const OBSTACLES = 'not-leader transfer membership same-members no-members leads not-member witness no-quorum too-slow';

/** The alternative causes or states of a field, by `kind field` or by field alone. Bars separate groups that have different fields. */
const CAUSES: Readonly<Record<string, string>> = {
  'missing.reason': 'in-flight held lost was-down | fsync down damaged paused cut cut-back refused lease erased',
  'wait.reason':
    'down paused damaged replay cpu fsync election quorum own-term entries commit-index gap queue read-quorum timeout witness lease back-off',
  'message-lost why': LOSSES,
  'entry-missed why': LOSSES,
  'previous-attempt fate': `${LOSSES} in-flight held queued`,
  'backtrack hint.reason': 'log-end other-term later-terms',
  'step-down why': 'higher-ballot no-quorum overtaken cannot-learn',
  'queued why': 'window no-leader learning batch basic membership transfer',
  'change why': OBSTACLES,
  'transfer why': OBSTACLES,
  'vote-refused reason': 'leads heard lease not-member',
  'no-campaign reason': 'leader not-member witness lease',
  'change stage': 'asked refused cancelled not-cancelled aborted caught-up done holding resumed promises removed handed-over',
  'transfer stage': 'asked sent refused given-up',
  'losses.why': LOSSES,
  'message-unused reason': 'queued damaged repeated stale directed',
  'node-status role': 'acceptor proposer learner',
  'node-status status': 'up paused crashed damaged',
  'value-selected basis': 'free highest broken-rule',
  'decision-learned source': 'Accepted Decided',
  'leader-blocked cause': 'fsync checkpoint',
  'request-blocked cause': 'fsync checkpoint',
  limit: 'heartbeat delay round-trip',
  deferral: 'idle deadline',
  trigger: 'timeout retry request asked transfer elected pre-vote forced basic',
  occasion: 'timeout forced asked request',
  outcome: 'ignored repeated refused promised voted counted',
  by: 'quorum lease nothing',
  needs: 'quorum lease',
  cause: 'crash disk-full sync-failed',
  'request-orphaned cause': 'restarted stepped-down',
  'entry-erased cause': 'unsynced false-sync wipe damage',
  action: 'delay hold duplicate',
  role: 'leader candidate follower',
  was: 'leader candidate',
  goal: 'election write',
  mode: 'quorum leader-lease follower-lease stale',
  'segments.kind': 'network fsync waiting',
  'commands.mode': 'quorum leader-lease follower-lease stale',
};

/** These fields choose a wording, or are the kind itself. */
const UNCHANGED_FIELDS = ['kind', 'isImplied', 'isBrief', 'showsId'];

function typeOfNumber(path: readonly string[], claim: Claim): ErrorType {
  const name = path.at(-1)!;
  if (name === 'events' || name === 'id') return 'event';
  if (path.some((field) => BALLOT_FIELDS.includes(field))) return 'ballot';
  if (path.some((field) => VALUE_FIELDS.includes(field))) return 'value';
  const isFirstSlot = path.length === 1 && name === 'from' && ('slots' in claim || 'members' in claim);
  if (SLOT_FIELDS.includes(name) || isFirstSlot) return 'slot';
  return NODE_FIELDS.includes(name) && claim.kind !== 'start' ? 'node' : 'count';
}

type Change = readonly [type: ErrorType, path: readonly string[], changed: unknown];

function changeText(text: string, path: readonly string[], claim: Claim): Change[] {
  if (['key', 'value', 'values'].includes(path.at(-1)!)) return [['value', path, `${text}0`]];
  const field = path.join('.');
  const groups = (CAUSES[`${claim.kind} ${field}`] ?? CAUSES[field] ?? '').split(' | ').map((group) => group.split(' '));
  const others = groups.find((group) => group.includes(text))?.filter((other) => other !== text) ?? [];
  return others.map((other) => ['cause', path, other]);
}

function changesOf(value: unknown, path: readonly string[], claim: Claim): Change[] {
  if (typeof value === 'number') return [value + 1, ...(value > 0 ? [value - 1] : [])].map((n) => [typeOfNumber(path, claim), path, n]);
  if (typeof value === 'boolean') return [['cause', path, !value]];
  if (typeof value === 'string') return changeText(value, path, claim);
  if (typeof value !== 'object' || value === null) return [];
  if (Array.isArray(value)) {
    const list: readonly unknown[] = value;
    // The first and the last item stand for all.
    const indexes = list.length === 0 ? [] : [...new Set([0, list.length - 1])];
    return indexes.flatMap((i) => changesOf(list[i], path, claim).map(([type, at, item]): Change => [type, at, list.with(i, item)]));
  }
  return Object.entries(value).flatMap(([name, field]) =>
    UNCHANGED_FIELDS.includes(name) && !([...path, name].join('.') in CAUSES)
      ? []
      : changesOf(field, [...path, name], claim).map(([type, at, changed]): Change => [type, at, { ...value, [name]: changed }]),
  );
}

/** Returns variants of the claim that differ in one number, flag, cause or text. A few of them can be true as well. */
export const plantErrors = (claim: Claim): PlantedError[] =>
  changesOf(claim, [], claim).map(([type, path, changed]) => ({ type, field: path.join('.'), claim: changed as Claim }));
