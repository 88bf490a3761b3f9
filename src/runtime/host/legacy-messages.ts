// Earlier engine versions use older field names. This is the only module that maps them to the current names.
import { formatEventNumber } from '../../base/index.ts';
import { completeFrozenConfig } from '../../core/trace/upgrade.ts';
import type { CountersViewModel, Frame } from '../../core/view/frame.ts';
import type { EngineWorkerMessage } from './protocol.ts';
import { describeViolationCause } from '../../core/trace/describe-engine-faults.ts';
import { isUnsafeConfig } from '../../core/sim/config.ts';

/** Converts a worker message from an earlier engine version to the current format. */
export function upgradeLegacyMessage(message: EngineWorkerMessage): EngineWorkerMessage {
  if (message.type === 'run') {
    const { reigns } = message.run as unknown as { readonly reigns?: typeof message.run.leaderSpans };
    return reigns === undefined ? message : { ...message, run: { ...message.run, leaderSpans: reigns } };
  }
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

function withCandidacies(counters: CountersViewModel): CountersViewModel {
  const { beside } = counters;
  if (beside === undefined) return counters;
  const { standing } = beside as unknown as { readonly standing?: typeof beside.candidacies };
  return standing === undefined ? counters : { ...counters, beside: { ...beside, candidacies: standing } };
}
