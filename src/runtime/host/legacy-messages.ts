// Earlier engine versions use older field names, and send text where the page expects typed data. Only this module converts them.
import { formatEventNumber } from '../../base/index.ts';
import { completeFrozenConfig } from '../../core/trace/upgrade.ts';
import type { CountersViewModel } from '../../core/view/counters-view-model.ts';
import type { Frame, ClientViewModel } from '../../core/view/frame.ts';
import type { EngineWorkerMessage, EngineReplies } from './protocol.ts';
import { describeViolationCause } from '../../core/trace/describe-engine-faults.ts';
import { isUnsafeConfig } from '../../core/sim/config/config.ts';
import { toBookmarkViewModel } from './queries/bookmark-view-model.ts';
import type { DescribedEvent } from '../../core/narration/described-event.ts';

/** Converts a worker message from an earlier engine version to the current format. */
export function upgradeLegacyMessage(message: EngineWorkerMessage): EngineWorkerMessage {
  if (message.type === 'run') {
    const { reigns } = message.run as unknown as { readonly reigns?: typeof message.run.leaderSpans };
    const bookmarks = message.run.bookmarks.map(toBookmarkViewModel);
    return { ...message, run: { ...message.run, bookmarks, ...(reigns && { leaderSpans: reigns }) } };
  }
  if (message.type === 'reply' && message.ok && isEventSearchResult(message.value))
    return { ...message, value: { ...message.value, events: message.value.events.map(withEventReply) } };
  return message.type === 'frame' ? { ...message, frame: upgradeLegacyFrame(message.frame) } : message;
}

/** Adds the settings that an earlier engine version lacks to its view data, with values that match that engine's behavior. */
export function upgradeLegacyFrame(frame: Frame): Frame {
  const config = completeFrozenConfig(frame.config);
  const unknownSettings = Object.keys(config).filter((name) => !(name in frame.config));
  // A frame has no journal, so only the current settings and batteries show whether the user provoked the violation.
  const isUnexpected = frame.violation !== null && !isUnsafeConfig(config) && !frame.nodes.some((n) => n.disk.battery === 'failed');
  return {
    ...frame,
    config,
    unknownSettings,
    clients: frame.clients.map(withClientReply),
    violation: frame.violation && { ...frame.violation, facts: upgradeLegacyFacts(frame.violation.facts) },
    ...(isUnexpected && { violationCause: describeViolationCause(config.engine) }),
    ...(frame.counters && { counters: withCandidacies(frame.counters) }),
  };
}

/** A frozen engine provides only finished sentences, which count events from 0. */
function upgradeLegacyFacts([first, second]: readonly [string, string]): [string, string] {
  const renumber = (fact: string): string => fact.replace(/(?<=^At event )\d+/, (digits) => formatEventNumber(Number(digits)));
  return [renumber(first), renumber(second)];
}

function withClientReply(client: ClientViewModel): ClientViewModel {
  const { state, last, operation, reply } = client;
  if (reply !== undefined || state !== 'idle' || last === '') return client;
  return { ...client, reply: { kind: 'text', text: last.startsWith(`${operation}: `) ? last.slice(operation.length + 2) : last } };
}

const isEventSearchResult = (value: unknown): value is EngineReplies['find-events'] =>
  typeof value === 'object' && value !== null && 'searchedBackTo' in value;

/** Reads engine 3's sentence `You have the answer to you#3 after 40 ms: x=4 is done, version 3.` */
function withEventReply(event: DescribedEvent): DescribedEvent {
  const answer = /the answer to \S+ after [^:]+: (.+?)\.(?: |$)/.exec(event.text)?.[1];
  if (answer === undefined) return event;
  const text = answer.replace(/^.* is (?=done, version \d+$)/, '').replace(/, at least (\d+ slots?) ago$/, '; at least $1 behind');
  return { ...event, reply: { kind: 'text', text } };
}

function withCandidacies(counters: CountersViewModel): CountersViewModel {
  const { beside } = counters;
  if (beside === undefined) return counters;
  const { standing } = beside as unknown as { readonly standing?: typeof beside.candidacies };
  return standing === undefined ? counters : { ...counters, beside: { ...beside, candidacies: standing } };
}
