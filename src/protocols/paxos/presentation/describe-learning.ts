// Describes vote counting, chosen and applied slots, queued requests and recovery (rules R1–R4, S2, L4, L6, D7, D8).
import { repliesBeforeSync } from '../../../core/sim/config/config.ts';
import { paxosAlgorithmOf } from '../simulation/multi-paxos.ts';
import {
  formatExactDuration,
  formatWordList,
  nodeName,
  pluralize,
  formatPossessive,
  formatAddress,
  phrase,
  byVocabulary,
  type Slot,
} from '../../../base/index.ts';
import { formatBallot, clientOfSession, formatCommandId, type CommandId } from '../../../consensus/index.ts';
import {
  isOwnVoteCounted,
  hasDecision,
  actingNode,
  type DecisionsOfKind,
  type NoteDescribers,
  type PaxosEventContext,
} from './narration.ts';
import {
  actorSentence,
  describeOutdatedRequest,
  repliesTo,
  firstCommandName,
  fixedSentence,
  formatEntryPhrase,
  formatNodeNames,
  formatSlotRanges,
  formatSlotSpan,
  makeSentence,
  type EventDescriptionPart,
} from '../../../core/narration/narration-helpers.ts';
import { summarizeDamage } from '../../../core/narration/recovery.ts';
import { describeDurability } from '../../../core/narration/durability.ts';

export const LEARNING_DESCRIBERS = {
  /** Describes a counted vote (rules R1, D3). The vote that completes the quorum is described with the chosen slot. */
  count([n], c) {
    if (c.record.notes.some((x) => x.kind === 'chosen' && x.slot === n.slot)) return null;
    const tally = `The slot has ${pluralize(n.count, phrase('vote:counted'))} and needs ${n.needed}.`;
    const entry = actingNode(c)?.log.vote(n.slot)?.entry;
    const metadata = {
      weight: 50,
      topics: ['phase2'],
      slot: n.slot,
      ...(entry && { command: firstCommandName(entry) }),
    } as const;
    if (n.by !== c.record.actor)
      return actorSentence(`receives ${nodeName(n.by)}’s Accepted for slot ${n.slot}. ${tally}`, { ...metadata, rules: ['R1'] });
    const skipsSync = repliesBeforeSync(c.world.config) || c.world.config.switches.includes('vote-before-sync');
    const exception = isOwnVoteCounted(c, n.slot) ? '' : ', but does not count, because it is not a member for that slot';
    const rest = `own ${phrase('vote:counted')} in slot ${n.slot} is now ${skipsSync ? 'acknowledged' : describeDurability(c)}${exception}. ${tally}`;
    return makeSentence((s) => `${s.own} ${rest}`, { ...metadata, rules: ['D3', 'R1'] });
  },

  chosen(notes, c) {
    const n = notes[0];
    const sentence = actorSentence(describeHowChosen(notes, c), {
      weight: n.how === 'commit-index' ? 56 : 65,
      rules: [n.how === 'quorum' ? 'R1' : 'R2'],
      topics: n.how === 'catch-up' ? ['chosen', 'catch-up'] : ['chosen'],
      interest: n.how === 'quorum' ? 'notable' : 'routine',
      slot: n.slot,
      command: firstCommandName(n.entry),
    });
    const gap = n.how === 'quorum' ? describeGap(n.slot, c) : null;
    return gap === null ? [sentence] : [sentence, gap];
  },

  apply(notes, c) {
    const n = notes[0];
    const slots = notes.map((x) => x.slot);
    const what = notes.length === 1 ? `${formatEntryPhrase(n.entry)} (slot ${n.slot})` : formatSlotRanges(slots);
    const repeats = notes.flatMap((x) => x.results.filter((r) => r.repeated));
    const replies = c.record.sent.filter((f) => f.message.type === 'Reply' && f.message.mode === 'log');
    const answers = replies.length === 0 ? '' : ` and replies to ${formatNodeNames([...new Set(replies.map((f) => f.to))])}`;
    const predicate = `applies ${what}${answers}.${repeats.length === 0 ? '' : ` ${describeRepeats(repeats)}`}`;
    return actorSentence(predicate, {
      weight: 40,
      rules: ['R3', ...(replies.length > 0 ? ['R4', 'D5'] : []), ...(repeats.length > 0 ? ['S2'] : [])],
      topics: replies.length > 0 ? ['applied', 'client'] : ['applied'],
      interest: repeats.length > 0 ? 'notable' : 'routine',
      slot: n.slot,
      command: firstCommandName(n.entry),
    });
  },

  queue([n], c) {
    const command = formatCommandId(n.session, n.sequence);
    const { leadership, commitIndex, settings } = c.world.node(c.record.actor).node;
    const isHeldBack = leadership === null || paxosAlgorithmOf(settings).holdsBackCommands(leadership);
    const isLimitedByAlpha = !isHeldBack && leadership.nextSlot > commitIndex + settings.alpha;
    const why = {
      window: `its window of ${pluralize(c.world.config.window, 'slot')} past the commit index is full`,
      'no-leader': 'it is not the leader yet',
      learning: 'it must first catch up on the chosen slots',
      batch: 'it is collecting a batch',
      transfer: 'a leadership transfer is in progress',
      membership: isLimitedByAlpha ? `α limits the window to ${pluralize(settings.alpha, 'slot')}` : 'a membership change is in progress',
    }[n.why];
    const predicate = `queues ${command}, because ${why}.`;
    return actorSentence(predicate, {
      weight: 45,
      rules: [{ window: 'L4', learning: 'L2', 'no-leader': 'L1', batch: 'B1', membership: 'M2', transfer: 'H1' }[n.why]],
      topics: ['client'],
      command,
    });
  },

  known([n], c) {
    const command = formatCommandId(n.session, n.sequence);
    const own = formatPossessive(clientOfSession(n.session));
    const repeated = repliesTo(c.record, n)
      ? `has already applied ${command}, so it resends the stored reply.`
      : `${describeOutdatedRequest(command)}.`;
    const predicate =
      n.why === 'answered' ? repeated : `has already queued or proposed ${command}, so ${own} retry waits for the same reply.`;
    return actorSentence(predicate, { weight: 45, rules: ['S2'], topics: ['client'], interest: 'notable', command });
  },

  ask([n], c) {
    const leads = hasDecision(c, 'lead');
    const predicate = `is behind, so it asks ${nodeName(n.from)} for the chosen ${n.upTo > n.fromSlot ? 'entries' : 'entry'} in ${formatSlotSpan(n.fromSlot, n.upTo)}.`;
    return actorSentence(predicate, {
      weight: leads ? 72 : 46,
      rules: [leads ? 'L2' : 'R2'],
      topics: ['catch-up'],
      interest: 'notable',
      slot: n.fromSlot,
    });
  },

  resend([n], c) {
    const what =
      n.what === 'Prepare' ? 'its Prepare' : `its ${n.slots.length === 1 ? 'Accept' : 'Accepts'} for ${formatSlotRanges(n.slots)}`;
    const thrifty = n.what === 'Accept' && c.world.config.thrifty;
    const they = n.to.length === 1 ? 'which has' : 'which have';
    const held = c.record.held > 0 ? ' The messages are sent after the fsync of its promise.' : '';
    const predicate = thrifty
      ? `times out waiting for ${phrase('votes:counted')}, so it sends ${what} to every node that has not ${byVocabulary('voted', 'accepted it')} (${formatNodeNames(n.to)}).`
      : `resends ${what} to ${formatNodeNames(n.to)}, ${they} not replied.${held}`;
    return actorSentence(predicate, {
      weight: 46,
      rules: thrifty ? ['L6', 'F4'] : ['L6'],
      topics: [n.what === 'Prepare' ? 'phase1' : 'phase2'],
      interest: 'notable',
      ...(n.slots.length > 0 ? { slot: n.slots[0]! } : {}),
    });
  },

  recover(notes, c) {
    const n = notes[0];
    if (c.record.noteActors !== null) return describeClusterRecovery(notes, c);
    if (c.record.worldNotes.some((w) => w.kind === 'added')) return null; // A newly added node has nothing to recover.
    const promised = n.promised.round === 0 ? 'It has made no promise' : `It has promised ${phrase('ballot')} ${formatBallot(n.promised)}`;
    const known = n.applied === 0 ? 'and knows of no chosen slot' : `and knows that the log is chosen up to slot ${n.applied}`;
    const took = c.world.node(c.record.actor).readyAt - c.record.at;
    const predicate =
      n.damage === null
        ? `restarts and replays ${pluralize(n.replayed, 'record')} from its disk${took === 0 ? '' : ` in ${formatExactDuration(took)}`}. ${promised} ${known}.`
        : `restarts but cannot participate, because ${summarizeDamage(n.damage)}. It must not ${phrase('vote:verb')} under its old identity.`;
    return actorSentence(predicate, {
      weight: 90,
      rules: n.damage === null ? ['D7'] : ['D7', 'D8'],
      topics: ['fault', 'disk'],
      interest: 'landmark',
    });
  },
} satisfies Partial<NoteDescribers>;

function describeHowChosen(notes: DecisionsOfKind<'chosen'>, c: PaxosEventContext): string {
  const n = notes[0];
  const slots = notes.map((x) => x.slot);
  const what = notes.length === 1 ? `${formatEntryPhrase(n.entry)} is chosen in slot ${n.slot}` : `${formatSlotRanges(slots)} are chosen`;
  switch (n.how) {
    case 'quorum': {
      const count = c.record.notes.find((x) => x.kind === 'count');
      const vote =
        count === undefined
          ? ''
          : `, because ${count.by === c.record.actor ? `its own ${phrase('vote:counted')}` : `${nodeName(count.by)}’s ${phrase('vote:counted')}`} completes a quorum of ${count.count} ${phrase('in ballot')} ${formatBallot(n.ballot)}`;
      return `now knows that ${what}${vote}.`;
    }
    case 'commit-index':
      return `learns from the leader’s commit index that ${what}, because it ${phrase('voted')} there ${phrase('in ballot')} ${formatBallot(n.ballot)}.`;
    case 'decided':
    case 'catch-up': {
      const h = c.record.happening;
      return `learns from ${h.kind === 'deliver' ? formatAddress(h.flight.from) : 'a peer'} that ${what}.`;
    }
  }
}

// Rule R3: describes a slot chosen above slots that this node does not know to be chosen.
function describeGap(slot: Slot, c: PaxosEventContext): EventDescriptionPart | null {
  const node = actingNode(c);
  if (node === undefined || slot <= node.commitIndex) return null;
  const missing: Slot[] = [];
  for (let s = node.commitIndex + 1; s < slot && missing.length < 64; s++) if (node.log.chosen(s) === undefined) missing.push(s);
  if (missing.length === 0) return null;
  const predicate = `must wait for ${formatSlotRanges(missing)} before it applies slot ${slot}.`;
  return actorSentence(predicate, { weight: 64, rules: ['R3'], topics: ['chosen'], interest: 'notable' });
}

function describeRepeats(repeats: readonly CommandId[]): string {
  const commands = [...new Set(repeats.map((r) => formatCommandId(r.session, r.sequence)))];
  return `${formatWordList(commands, 4)} ${commands.length === 1 ? 'is a duplicate' : 'are duplicates'}, so the session table supplies the result and nothing is executed again.`;
}

function describeClusterRecovery(notes: DecisionsOfKind<'recover'>, c: PaxosEventContext): EventDescriptionPart {
  const actors = c.record.notes.flatMap((x, i) => (x.kind === 'recover' ? [{ node: c.record.noteActors![i]!, damage: x.damage }] : []));
  const intact = actors.filter((a) => a.damage === null).map((a) => a.node);
  const damaged = actors.filter((a) => a.damage !== null).map((a) => a.node);
  const records = notes.reduce((sum, n) => sum + n.replayed, 0);
  const out =
    damaged.length === 0
      ? ''
      : ` ${formatNodeNames(damaged)} cannot participate, because ${damaged.length === 1 ? 'its disk is' : 'their disks are'} lost or corrupted.`;
  const back =
    intact.length === 0
      ? ''
      : `${formatNodeNames(intact)} ${intact.length === 1 ? 'replays' : 'replay'} ${pluralize(records, 'record')} in total.`;
  const text = `${back}${out}`.trim();
  return fixedSentence(text, {
    weight: 90,
    rules: damaged.length === 0 ? ['D7'] : ['D7', 'D8'],
    topics: ['fault', 'disk'],
    interest: 'landmark',
  });
}
