// Describes the decisions of a run with rule code. The usual descriptions give the built-in rules as reasons, and cite them.
import { formatPossessive, formatWordList, nodeName, phrase, pluralize } from '../../../base/index.ts';
import type { SlotEntry } from '../../../core/claims/parts.ts';
import { nameEntry } from '../../../core/claims/entry-names.ts';
import type { EventFilterCategory } from '../../../core/narration/described-event.ts';
import {
  actorSentence,
  eventFilterForMessageType,
  firstCommandName,
  fixedSentence,
  formatNodeNames,
  type EventDescriptionPart,
} from '../../../core/narration/narration-helpers.ts';
import { ACCEPTOR_DESCRIBERS } from './describe-acceptor.ts';
import { describeCall, inSlot, nameBallotNumber, namePromise, nameProposal } from './describe-call.ts';
import { ELECTION_DESCRIBERS } from './describe-election.ts';
import { LEARNING_DESCRIBERS } from './describe-learning.ts';
import { ONE_VALUE_DESCRIBERS } from './describe-one-value.ts';
import { hasDecision, type NoteDescribers, type PaxosEventContext } from './narration.ts';
import type { RuleFunctionName } from '../../../consensus/rule-code.ts';
import { formatCommandId } from '../../../consensus/index.ts';

const MAX_NAMED_ENTRIES = 3;

const TOPICS: Readonly<Record<RuleFunctionName, EventFilterCategory>> = {
  onPrepare: 'phase1',
  onAccept: 'phase2',
  isElected: 'phase1',
  valueToPropose: 'phase2',
  isChosen: 'phase2',
  isMyVoteChosen: 'chosen',
  applyThrough: 'applied',
  isDuplicate: 'client',
  restore: 'disk',
};

type Details = Partial<Pick<EventDescriptionPart, 'interest' | 'slot' | 'command' | 'topics'>>;

const sentence = (topic: EventFilterCategory, predicate: string, details: Details = {}): EventDescriptionPart =>
  actorSentence(`${predicate}.`, { weight: 60, topics: [topic], ...details });

const detailsOf = ({ slot, entry }: SlotEntry, c: PaxosEventContext): Details =>
  c.world.config.oneValue ? {} : { slot, command: firstCommandName(entry) };

const nameEntries = (entries: readonly SlotEntry[], c: PaxosEventContext): string =>
  formatWordList(
    entries.map(({ slot, entry }) => nameEntry(entry) + inSlot(slot, c.world.config)),
    MAX_NAMED_ENTRIES,
  );

const nameOwner = (node: number, c: PaxosEventContext): string => (node === c.record.actor ? 'its own' : formatPossessive(node));

const withoutRules = (part: EventDescriptionPart | null): EventDescriptionPart | null => part && { ...part, rules: [] };

export const RULE_CODE_DESCRIBERS: Partial<NoteDescribers> = {
  /** Describes the first call of each function. The calls of `restore` belong to the details of a recovery. */
  'rule-call': (notes, { record, world }) =>
    notes
      .filter((note) => note.call.name !== 'restore' && notes.find(({ call }) => call.name === note.call.name) === note)
      .map((note) => {
        const { call, entries, slot = null } = note;
        const { input, action } = describeCall({
          node: record.actor,
          call,
          entriesByValue: entries,
          slot,
          oneValue: world.config.oneValue,
        });
        return fixedSentence(`At ${nodeName(record.actor)}, ${call.name} receives ${input}. The function ${action}.`, {
          weight: 35,
          topics: [TOPICS[call.name]],
          note,
        });
      }),
  candidate: (notes, c) =>
    c.world.config.oneValue
      ? ONE_VALUE_DESCRIBERS.candidate!(notes, c)
      : sentence('election', `starts an election with ${nameBallotNumber(notes[0].ballot)}`, {
          interest: 'landmark',
          topics: ['election', 'phase1'],
        }),
  promise: ([n], c) =>
    hasDecision(c, 'candidate')
      ? null
      : sentence('phase1', `promises ${nameBallotNumber(n.ballot)}, and reports ${pluralize(n.votes, phrase('vote'))}`, {
          interest: 'notable',
        }),
  vote: ([n], c) =>
    n.isTruncated
      ? sentence('phase2', `stores nothing for slot ${n.slot}, because its checkpoint covers that slot`, { slot: n.slot })
      : n.again
        ? sentence('phase2', `keeps its ${phrase('vote')}${inSlot(n.slot, c.world.config)}`, detailsOf(n, c))
        : sentence('phase2', `${phrase('votes for')} ${nameProposal(n, c.world.config)}`, detailsOf(n, c)),
  refuse: ([n]) =>
    sentence(eventFilterForMessageType(n.what), `rejects the ${n.what} for ${nameBallotNumber(n.ballot)}`, { interest: 'notable' }),
  promised: ([n], c) => sentence('phase1', `records ${nameOwner(n.by, c)} Promise for ${nameBallotNumber(n.ballot)}`),
  lead: ([n], c) =>
    c.world.config.oneValue
      ? null
      : sentence('election', `becomes the leader with ${nameBallotNumber(n.ballot)}, after Promise from ${formatNodeNames(n.quorum)}`, {
          interest: 'landmark',
          topics: ['election', 'phase1'],
        }),
  propose: (notes, c) =>
    sentence('phase2', `proposes ${nameEntries(notes, c)} (${nameBallotNumber(notes[0].ballot)})`, {
      ...detailsOf(notes[0], c),
      interest: notes[0].why === 'new' ? 'routine' : 'landmark',
    }),
  count: ([n], c) =>
    sentence(
      'phase2',
      `records ${nameOwner(n.by, c)} Accepted${inSlot(n.slot, c.world.config)}`,
      c.world.config.oneValue ? {} : { slot: n.slot },
    ),
  chosen: (notes, c) =>
    sentence('chosen', `treats ${nameEntries(notes, c)} as chosen`, {
      ...detailsOf(notes[0], c),
      interest: notes[0].how === 'quorum' ? 'notable' : 'routine',
    }),
  apply(notes, c) {
    const skipped = notes.flatMap(({ results }) =>
      results.filter(({ repeated }) => repeated).map((r) => formatCommandId(r.session, r.sequence)),
    );
    if (skipped.length === 0) return withoutRules(LEARNING_DESCRIBERS.apply(notes, c));
    return sentence('applied', `applies ${nameEntries(notes, c)}, without executing ${formatWordList(skipped, MAX_NAMED_ENTRIES)}`, {
      ...detailsOf(notes[0], c),
      interest: 'notable',
    });
  },
  known(notes, c) {
    const [{ why, session, sequence }] = notes;
    const command = formatCommandId(session, sequence);
    return why === 'answered'
      ? sentence('client', `treats ${command} as a duplicate`, { command, interest: 'notable' })
      : LEARNING_DESCRIBERS.known(notes, c);
  },
  resend: ([n]) => sentence(eventFilterForMessageType(n.what), `resends ${n.what} to ${formatNodeNames(n.to)}`, { interest: 'notable' }),
  'step-down': (notes, c) =>
    c.world.config.oneValue || notes[0].why === 'overtaken'
      ? sentence('phase1', `abandons ${nameBallotNumber(notes[0].ballot)}`, { interest: 'notable' })
      : ELECTION_DESCRIBERS['step-down'](notes),
  'back-off': () => sentence('election', 'backs off before it tries again'),
  ignore(notes, c) {
    const [{ what, why }] = notes;
    if (why === 'damaged') return ACCEPTOR_DESCRIBERS.ignore(notes, c);
    return hasDecision(c, 'chosen') ? null : sentence(eventFilterForMessageType(what), `ignores the ${what} message`);
  },
  recover: (notes, c) =>
    notes[0].damage !== null || c.record.noteActors !== null
      ? withoutRules(LEARNING_DESCRIBERS.recover(notes, c))
      : sentence(
          'fault',
          `restarts from ${pluralize(notes[0].replayed, 'record')} on its disk, and then has ${namePromise(notes[0].promised)}`,
          { interest: 'landmark' },
        ),
};
