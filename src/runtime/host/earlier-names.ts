// Frozen engines keep the names of their time. What the page reads under another one today is given its present name here, and nowhere else.
import { withAllSettings } from '../../core/trace/upgrade.ts';
import type { CountersFrame, Frame } from '../../core/view/frame.ts';
import type { FromWorker } from './protocol.ts';

/** What a host of an earlier engine says, as today’s would say it. */
export function inTodaysNames(message: FromWorker): FromWorker {
  if (message.type === 'run') {
    const { reigns } = message.run as unknown as { readonly reigns?: typeof message.run.leaderSpans };
    return reigns === undefined ? message : { ...message, run: { ...message.run, leaderSpans: reigns } };
  }
  return message.type === 'frame' ? { ...message, frame: todaysFrame(message.frame) } : message;
}

/** Settings that the engine does not have get the values that describe what it does. */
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
