// Compares what the user gets with the log. This shows harm that the order of requests and replies alone does not reveal.
import type { SessionId, Slot } from '../../../../base/index.ts';
import { isSameCommand, NOOP, sameEntry, type Command } from '../../../../consensus/index.ts';
import type { Claim } from '../../../../core/claims/claim.ts';
import type { ClientCommand } from '../../../../core/claims/parts.ts';
import type { LoggedCommand } from '../../../../core/claims/rule-code-claims.ts';
import { factsOf } from '../../../../core/steps/commands/facts.ts';
import { claim, commandsOf } from '../../../../core/steps/step-context.ts';
import { highestChosenSlot } from '../../algorithm/log.ts';
import type { Draft, ModeClaims } from '../actions/draft.ts';
import type { EventContext } from '../actions/event-context.ts';

const MAX_SEARCHED_SLOTS = 1_024;

interface ChosenCommand extends Command {
  readonly slot: Slot;
  /** Whether this or a later command of its session precedes it in the log. */
  readonly isDuplicate: boolean;
}

/** Adds what is wrong to the step of a reply or a timeout, unless the step already has an explanation. */
export function addClientHarm(c: EventContext, draft: Draft): Draft {
  const [headline, ...explanation] = draft.claims;
  if (explanation.length > 0) return draft;
  if (headline?.kind === 'answered') return { ...draft, claims: [headline, ...claimWrongRead(c, headline)] };
  if (headline?.kind === 'retry') return { ...draft, claims: [headline, ...claimVotesAtTimeout(c, headline.commands[0]!)] };
  return draft;
}

function claimVotesAtTimeout(c: EventContext, retried: ClientCommand): ModeClaims {
  const { command, entries } = c.history.command(retried)!;
  if (entries.length !== 1) return [];
  const { slot, entry } = entries[0]!;
  const running = c.world.nodes.filter(({ status }) => status === 'up').map(({ node }) => node);
  if (running.some((node) => Math.max(highestChosenSlot(node), node.appliedIndex) >= slot)) return [];
  const voters = running.filter(({ log }) => sameEntry(log.vote(slot)?.entry ?? NOOP, entry)).map(({ id }) => id);
  return voters.length === 0 ? [] : [claim(c, 'votes-at-timeout', { command, slot, voters })];
}

function claimWrongRead(c: EventContext, answer: Claim<'answered'>): ModeClaims {
  const { operation, result, message } = answer;
  const { command, entries } = c.history.command(answer)!;
  if (c.violation === null || operation.op !== 'get' || entries.length !== 1) return [];
  const read = { command, slot: entries[0]!.slot };
  const writes = listCommandsBefore(c, read).filter(({ operation: { op, key } }) => op !== 'get' && key === operation.key);
  const latest = writes.findLast(({ isDuplicate }) => !isDuplicate);
  if (latest?.operation.op !== 'put' || latest.operation.value === result.value) return [];
  const write = toLoggedCommand(c, latest);
  const last = writes.at(-1)!;
  const executions = (c.history.command(last)?.entries ?? []).filter((entry) =>
    factsOf(entry, 'applied').some(
      ({ node, results }) => node === message.from && results.some((r) => isSameCommand(r, last) && !r.repeated),
    ),
  );
  const isRepeated =
    last !== latest && executions.some(({ slot }) => slot < last.slot) && executions.some(({ slot }) => slot === last.slot);
  return write === null ? [] : [claim(c, 'read-contradicts-log', { read, write, repeated: isRepeated ? toLoggedCommand(c, last) : null })];
}

/** Returns no commands unless the read and every slot before it are known to be chosen. */
function listCommandsBefore({ checks }: EventContext, read: LoggedCommand): ChosenCommand[] {
  const commands: ChosenCommand[] = [];
  const lastSequences = new Map<SessionId, number>();
  for (let slot = 1; slot <= Math.min(read.slot, MAX_SEARCHED_SLOTS); slot++) {
    const chosen = checks.chosen(slot);
    if (chosen === undefined) break;
    for (const command of commandsOf([chosen])) {
      if (isSameCommand(command, read.command)) return slot === read.slot ? commands : [];
      const isDuplicate = command.sequence <= (lastSequences.get(command.session) ?? 0);
      if (!isDuplicate) lastSequences.set(command.session, command.sequence);
      commands.push({ ...command, slot, isDuplicate });
    }
  }
  return [];
}

/** Returns null for a command that no client has sent within the history, such as one on the initial disks. */
function toLoggedCommand({ history }: EventContext, chosen: ChosenCommand): LoggedCommand | null {
  const record = history.command(chosen);
  return record === undefined || record.sent.length === 0 ? null : { command: record.command, slot: chosen.slot };
}
