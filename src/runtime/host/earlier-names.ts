// Frozen engines use older field names. This is the only module that maps them to the current names.
import { withAllSettings } from '../../core/trace/upgrade.ts';
import type { CountersFrame, Frame } from '../../core/view/frame.ts';
import type { FromWorker } from './protocol.ts';

/** Converts a message from a legacy engine's host to the current format. */
export function inTodaysNames(message: FromWorker): FromWorker {
  if (message.type === 'run') {
    const { reigns } = message.run as unknown as { readonly reigns?: typeof message.run.leaderSpans };
    return reigns === undefined ? message : { ...message, run: { ...message.run, leaderSpans: reigns } };
  }
  return message.type === 'frame' ? { ...message, frame: todaysFrame(message.frame) } : message;
}

/** Fills in settings that a legacy engine lacks with values that match its behavior. */
export function todaysFrame(frame: Frame): Frame {
  const config = withAllSettings(frame.config);
  const unknownSettings = Object.keys(config).filter((name) => !(name in frame.config));
  return { ...frame, config, unknownSettings, ...(frame.counters && { counters: withCandidacies(frame.counters) }) };
}

function withCandidacies(counters: CountersFrame): CountersFrame {
  const { beside } = counters;
  if (beside === undefined) return counters;
  const { standing } = beside as unknown as { readonly standing?: typeof beside.candidacies };
  return standing === undefined ? counters : { ...counters, beside: { ...beside, candidacies: standing } };
}
