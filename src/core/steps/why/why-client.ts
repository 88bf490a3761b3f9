// What has become of a client's command. Unless the question names one, that is its oldest one without a reply, or else its last one.
import type { ClientId } from '../../../base/index.ts';
import { isSameCommand, type CommandId } from '../../../consensus/index.ts';
import { isReplyStillExpected, type ClientCommand } from '../../claims/parts.ts';
import type { NodeEvent } from '../../sim/types.ts';
import { claimRetry, claimQueuedCommand, explainUnanswered, findPendingCommand } from '../consensus/client-steps.ts';
import { claimOutranked, runningLeaders } from '../delays/connectivity.ts';
import { claim, toMessageRef, type StepContext } from '../step-context.ts';
import { replay, type AnswerClaims, type Findings, type Inquiry, type RecentCommand } from './inquiry.ts';
import { claimWait, explainLeadership } from './why-node.ts';
import { claimProposal } from './why-slot.ts';
import { claimIfLost } from '../faults/loss-steps.ts';

const MAX_ANSWERED_COMMANDS = 4;

/** Returns the commands without a reply and the last few with one, oldest first. */
function listCommands(inquiry: Inquiry, client: ClientId): RecentCommand[] {
  const { history, world } = replay(inquiry, () => []).c;
  const known = history.commands().flatMap(({ command, acknowledgment }): RecentCommand[] => {
    if (command.client !== client) return [];
    if (acknowledgment !== null) return [{ ...command, since: acknowledgment.sentAt, micros: acknowledgment.at - acknowledgment.sentAt }];
    return findPendingCommand(world, command) === null ? [] : [{ ...command, since: world.session(command.session)!.since, micros: null }];
  });
  const all = known.sort((a, b) => a.since - b.since);
  const answered = all.filter((x) => x.micros !== null).slice(-MAX_ANSWERED_COMMANDS);
  return all.filter((x) => x.micros === null || answered.includes(x));
}

export function explainClient(inquiry: Inquiry, client: ClientId, id?: CommandId): Findings {
  const commands = listCommands(inquiry, client);
  const asked =
    commands.find((x) => id !== undefined && isSameCommand(x, id)) ?? commands.find((x) => x.micros === null) ?? commands.at(-1);
  if (asked === undefined) return { claims: [{ kind: 'client-idle', client, events: [inquiry.moment.event - 1] }], causes: [] };
  return { ...explainCommand(inquiry, asked), commands: commands.map((x) => ({ ...x, isAsked: x === asked })) };
}

function explainCommand(inquiry: Inquiry, { since, micros, ...command }: RecentCommand): Findings {
  const { moment, source } = inquiry;
  const sent = source.journal.findLast(({ event, at, input }) => event < moment.event && at === since && input.kind === 'command');
  const { c, last } = replay(inquiry, (past, events) => watchCommand(past, events, command), sent?.event);
  if (micros !== null)
    return {
      claims: [claim(c, 'replied', { ...command, micros }), ...claimIfLost(c, command)],
      causes: [last('sent'), last('propose'), last('stored-reply'), last('answered')],
    };
  const session = c.world.session(command.session)!;
  const { to } = session;
  const isRedirecting = c.world.flights().some(({ message: m }) => m.type === 'Redirect' && isSameCommand(m, command));
  // After a redirect that names no leader, the client waits for its own timer before it sends to the next node.
  const isAsked = !isRedirecting && c.history.command(command)!.sent.at(-1)?.to === to;
  // A lease that blocked the request may have expired since, so only the node's current wait names one.
  const unanswered = isAsked
    ? explainUnanswered(c, command, to).filter((r) => r.kind !== 'unanswered' || r.missing.reason !== 'lease')
    : [];
  const isLeading = isAsked && c.world.node(to).status === 'up' && c.world.node(to).node.role !== 'follower';
  const waits = isAsked ? claimWait(c, to).filter((w) => isLeading || (w.kind === 'waiting' && /^(read|lease)/.test(w.wait.reason))) : [];
  const reasons = unanswered.length > 0 ? unanswered : waits;
  // A read that a node answers from its own state may need no leader.
  const needsLeader = command.operation.op !== 'get' || session.mode === 'log';
  const leadership = needsLeader && (runningLeaders(c.world).length === 0 || reasons.length === 0) ? explainLeadership(c) : [];
  const isHopeless = reasons.some((r) => r.kind === 'request-orphaned' || (r.kind === 'unanswered' && !isReplyStillExpected(r.missing)));
  return {
    claims: [
      claim(c, 'pending', { commands: [command] }),
      ...reasons,
      ...leadership,
      ...(isLeading ? claimOutranked(c, to) : []),
      ...(isHopeless || reasons.length + leadership.length === 0 ? claimRetry(c, command) : []),
    ],
    causes: [last('sent'), last('propose'), last('redirect', 'queued', 'stored-reply')],
  };
}

function watchCommand(c: StepContext, events: readonly NodeEvent[], command: ClientCommand): AnswerClaims[] {
  const { actor: node, sent, worldNotes, happening, number } = c.record;
  const found: AnswerClaims[] = [];
  const response = sent.find(
    ({ message: m, to, sentBy }) => to === command.client && sentBy === number && 'session' in m && isSameCommand(m, command),
  );
  const isHandling =
    happening.kind === 'deliver' && happening.flight.message.type === 'Request' && isSameCommand(happening.flight.message, command);
  if (isHandling && response?.message.type === 'Redirect')
    found.push([claim(c, 'redirect', { ...command, node, leader: response.message.leader, message: toMessageRef(response) })]);
  for (const e of events) {
    if (e.kind === 'propose' && e.entry.type === 'commands' && e.entry.commands.some((x) => isSameCommand(x, command)))
      found.push(claimProposal(c, e));
    if (e.kind === 'queue' && isSameCommand(e, command)) found.push(...claimQueuedCommand(c, command, e.why).map((queued) => [queued]));
    if (e.kind === 'known' && e.why === 'answered' && isSameCommand(e, command) && response !== undefined)
      found.push([claim(c, 'stored-reply', { ...command, node, message: toMessageRef(response) })]);
  }
  const request = sent.find(({ message: m }) => m.type === 'Request' && isSameCommand(m, command));
  if (worldNotes.some((n) => n.kind === 'invoke' && isSameCommand(n, command))) {
    const isFirst = happening.kind === 'input' || (happening.kind === 'client' && happening.what === 'next');
    found.push([claim(c, 'sent', { ...command, message: toMessageRef(request!), isFirst })]);
  }
  for (const n of worldNotes) {
    if (n.kind !== 'answered' || !isSameCommand(n, command) || happening.kind !== 'deliver') continue;
    const timeouts = c.world.session(n.session)!.attempt - 1;
    found.push([
      claim(c, 'answered', { ...command, result: n.result, micros: n.afterMicros, timeouts, message: toMessageRef(happening.flight) }),
    ]);
  }
  return found;
}
