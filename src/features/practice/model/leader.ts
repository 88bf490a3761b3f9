// Exercise questions for a leader that receives a vote or a request: whether the slot is chosen, which slots it may apply and what it does
// with a command (R1, R3, L4, L5, S2).
import type { Slot } from '../../../base/units.ts';
import { bitOf } from '../../../protocols/paxos/algorithm/configuration.ts';
import { sameBallot } from '../../../protocols/paxos/algorithm/ballot.ts';
import { printEntry, printOperation } from '../../../protocols/common/entry.ts';
import type { Request } from '../../../protocols/paxos/algorithm/messages.ts';
import type { Leadership } from '../../../protocols/paxos/algorithm/node.ts';
import { orNone, range, slotChoice } from './acceptor.ts';
import { NONE, type Choice, type Decision, type Part } from './decision.ts';
import { incoming, leaving, senderOf, type Situation } from './situation.ts';

const MOST_SLOTS = 6;

/** Handling an Accepted message [R1, R3]. */
export const accepted: Decision = {
  id: 'accepted',
  parts: (s) => {
    const m = incoming(s, 'Accepted');
    const { leadership: l, log, appliedIndex } = s.node;
    if (m === null || l === null || !sameBallot(m.ballot, l.ballot)) return null;
    const open = l.proposals.get(m.slot);
    if (open === undefined || (open.votes & bitOf(senderOf(s))) !== 0) return null;
    const slots = range(appliedIndex + 1, Math.max(m.slot, log.last()));
    return [
      {
        id: 'chosen',
        ask: `Does n${s.node.id} know now that ${printEntry(open.entry)} is chosen in slot ${m.slot}?`,
        choices: [
          { id: 'yes', text: 'Yes' },
          { id: 'no', text: 'Not yet' },
        ],
        decided: (effects) => [effects.some((e) => e.kind === 'chosen' && e.slot === m.slot) ? 'yes' : 'no'],
        rule: () => 'R1',
      },
      ...(slots.length > MOST_SLOTS ? [] : [applies(slots)]),
    ];
  },
};

function applies(slots: readonly Slot[]): Part {
  return {
    id: 'applied',
    ask: 'Which slots can it apply now?',
    choices: [...slots.map(slotChoice), NONE],
    many: true,
    after: { part: 'chosen', choice: 'yes' },
    decided: (effects) => orNone(effects.flatMap((e) => (e.kind === 'apply' ? [e.slot] : []))),
    rule: () => 'R3',
  };
}

/** Handling a client request [L4, L5, S2]. */
export const request: Decision = {
  id: 'request',
  parts: (s) => {
    const m = incoming(s, 'Request');
    const { leadership: l } = s.node;
    if (m === null || l === null || l.nextSlot <= l.recoverTo) return null;
    const last = s.node.machine.session(m.session)?.sequence ?? 0;
    return [
      {
        id: 'place',
        ask: `What does n${s.node.id} do with ${printOperation(m.operation)}?`,
        choices: placesFor(l),
        decided: (effects) => {
          const proposed = effects.find((e) => e.kind === 'propose');
          if (proposed !== undefined) return [String(proposed.slot)];
          if (leaving(effects).some((o) => o.message.type === 'Reply')) return ['answer'];
          return [effects.some((e) => e.kind === 'known') ? 'known' : 'wait'];
        },
        rule: ([chosen]) => {
          if (m.sequence <= last) return 'S2';
          if (chosen === 'answer') return 'D5';
          return l.proposals.has(Number(chosen)) ? 'L5' : 'L4';
        },
        // [S2] A command takes effect once however often it is proposed, so treating a pending duplicate as new is also allowed.
        allows: ([chosen]) => {
          if (m.sequence <= last) return chosen === 'answer';
          const hasRoom = l.nextSlot <= s.node.commitIndex + s.node.settings.window;
          return holds(s, m) && (chosen === 'known' || chosen === (hasRoom ? String(l.nextSlot) : 'wait'));
        },
      },
    ];
  },
};

/** Whether the command is queued, or is in the log but not yet applied. */
function holds({ node }: Situation, m: Request): boolean {
  const isIt = (c: Pick<Request, 'session' | 'sequence'>): boolean => c.session === m.session && c.sequence === m.sequence;
  const open = range(node.appliedIndex + 1, node.log.last()).map((slot) => node.log.chosen(slot) ?? node.log.vote(slot)?.entry);
  return node.queue.some(isIt) || open.some((entry) => entry?.type === 'commands' && entry.commands.some(isIt));
}

function placesFor(l: Leadership): readonly Choice[] {
  const open = Math.min(l.nextSlot, ...l.proposals.keys());
  const slots: readonly Slot[] = open < l.nextSlot ? [open, l.nextSlot] : [l.nextSlot, l.nextSlot + 1];
  return [
    ...slots.map((slot) => ({ id: String(slot), text: `Proposes it in slot ${slot}` })),
    { id: 'wait', text: 'Keeps it until there is room' },
    { id: 'known', text: 'Nothing more: it has this command already' },
    { id: 'answer', text: 'Answers: it has applied it already' },
  ];
}
