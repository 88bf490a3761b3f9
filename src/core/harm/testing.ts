// Short runs that do each kind of harm. Each also runs with its rule on.
import type { HarmKind } from './harm.ts';

interface HarmRun {
  readonly scenario: string;
  readonly kinds: readonly HarmKind[];
}

const run = (options: string, script: string): string =>
  [`cluster 3 exact clients=0 pre-vote=no timeout=2s ${options}`, 'go on', 'timeout n1', ...script.split('; ')].join('\n');

export const withoutBrokenRule = (scenario: string): string => scenario.replace(/ break=\S+/, '');

export const HARM_RUNS = {
  'a phantom write': {
    scenario: run(
      'client-timeout=10s break=reply-early',
      'run 50ms; partition n1 | n2 n3; command x=7 to n1; run 30ms; crash n1; timeout n2; run 50ms; command x? to n2; run 80ms',
    ),
    kinds: ['missed-write'],
  },
  'a read from a deposed leader': {
    scenario: run(
      'client-timeout=10s break=read-without-quorum',
      'run 50ms; command x=1 to n1; run 100ms; partition n1 | n2 n3; timeout n2; run 50ms; command x=2 to n2; run 60ms; command x? quorum to n1; run 40ms',
    ),
    kinds: ['missed-write'],
  },
  'a stale checkpoint': {
    scenario: run(
      'client-timeout=10s checkpoint=0 break=checkpoint-past-chosen',
      'run 50ms; command x=1 to n1; run 100ms; partition n1 | n2 n3; command x=2 to n1; run 20ms; checkpoint n1; run 20ms; crash n1; heal; timeout n2; run 50ms; command y=3 to n2; run 60ms; restart n1; run 150ms',
    ),
    kinds: ['diverged'],
  },
  'a retry without a session table': {
    scenario: run(
      'client-timeout=200ms break=no-dedup',
      'run 50ms; command x=1 to n1; drop next Reply n1 -> you; run 60ms; command x=2 to n1; run 300ms; command x? to n1; run 60ms',
    ),
    kinds: ['ran-twice'],
  },
  'a leader that ignores the reported votes': {
    scenario: run('client-timeout=10s break=own-value', 'run 50ms; command x=1 to n1; run 25ms; crash n1; timeout n2; run 80ms'),
    kinds: ['two-chosen'],
  },
  'a Raft leader with an outdated log': {
    scenario: run(
      'protocol=raft client-timeout=10s break=longest-log-wins',
      'run 100ms; partition n1 | n2 n3; command x=1 to n1; command x=2 to n1; run 20ms; crash n1; timeout n2; run 60ms; crash n2; heal; restart n1; timeout n1 term 3; run 100ms',
    ),
    kinds: ['two-chosen'],
  },
  'a forgotten Raft vote': {
    scenario: run(
      'protocol=raft break=forget-vote',
      'timeout n3; delay next RequestVote n3 -> n2 by 5ms; run until sent Vote n2 -> n1; crash n2; restart n2; run 60ms',
    ),
    kinds: ['two-leaders'],
  },
} as const satisfies Readonly<Record<string, HarmRun>>;

/** A follower that is cut off answers a read in the mode that allows old values. */
export const LAGGING_READ = run('', 'run 50ms; partition n1 n2 | n3; command x=1 to n1; run 60ms; command x? stale to n3; run 40ms');
