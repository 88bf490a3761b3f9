// Explains an election timeout that is too short for the disks or the network, and suggests longer timeouts.
import { formatDuration } from '../../base/index.ts';
import type { WorldConfig } from './config.ts';
import { suggestLongerTimeouts } from './deployments.ts';
import { estimateElectionTime, isElectionTimeoutTooShort, totalMicrosOf } from './election-time.ts';

export interface TimeoutAdvice {
  readonly summary: string;
  readonly reason: string;
  /** Null if even the longest election timeout is too short. */
  readonly longerTimeouts: Partial<WorldConfig> | null;
}

export function findTimeoutAdvice(config: WorldConfig): TimeoutAdvice | null {
  if (!isElectionTimeoutTooShort(config)) return null;
  const time = estimateElectionTime(config);
  const isDiskSlower = time.fsyncMicros > time.networkMicros;
  // An election waits for two fsyncs. Their mean accounts for batteries and for disks with their own latency.
  const longerTimeouts = suggestLongerTimeouts({ ...config, syncMicros: time.fsyncMicros / 2 });
  return {
    summary: `The election timeout is too short for ${isDiskSlower ? 'these disks' : 'this network'}.`,
    reason: `An election needs about ${formatDuration(totalMicrosOf(time))}, mostly for ${isDiskSlower ? 'fsync' : 'messages'}, but the timeout is ${formatDuration(config.electionTimeoutMicros)}. Candidates can give up before they win.`,
    longerTimeouts: isElectionTimeoutTooShort({ ...config, ...longerTimeouts }) ? null : longerTimeouts,
  };
}
