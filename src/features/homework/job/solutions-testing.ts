// A solution and a near miss for each built-in assignment, as scenario lines that follow the assignment's own.

interface Tried {
  readonly solves: string;
  readonly misses: string;
}

export const TRIED: Readonly<Record<string, Tried>> = {
  'first-leader': {
    solves: 'crash n1\ntimeout n3\nrun until leader n3',
    misses: 'crash n1\ntimeout n2\nrun until leader n2\nrun 200ms',
  },
  'by-hand': {
    solves:
      'deliver Prepare n1 -> n2\nrun 20ms\ndeliver Promise n2 -> n1\nstep\ncommand x=4 to n1\nrun 50ms\ndeliver Accept n1 -> n2\nrun 20ms\ndeliver Accepted n2 -> n1\nrun 20ms',
    misses: 'deliver Prepare n1 -> n2\nrun 20ms\ndeliver Promise n2 -> n1\nstep\ncommand x=4 to n1\nrun 50ms',
  },
  'bare-majority': { solves: 'restart n4\nrun 500ms', misses: 'run 500ms' },
  'follower-gap': {
    solves: 'command x=2 to n1\ndrop next Accept 2 n1 -> n3\ncommand x=3 to n1\nrun until gap 2 on n3\nrun until applied 3 on n3',
    misses: 'command x=2 to n1\ncommand x=3 to n1\nrun until applied 3 on n3',
  },
  'old-leader-refused': {
    solves: 'isolate n1\ntimeout n2\nrun until leader n2\nheal\nrun 300ms',
    misses: 'timeout n2\nrun 300ms',
  },
  'mend-the-gap': {
    solves: 'run until no-op 8\nrestart n5\nrun until applied 9 everywhere',
    misses: 'run until no-op 8\nrun until applied 9 everywhere\nrun 100ms',
  },
  'cut-off-leader': {
    solves: 'timeout n3\nrun until leader n3\ncommand y=9 to n3\nrun until chosen 2 in fact\nheal\nrun until applied 2 everywhere',
    misses: 'heal\nrun 50ms\ncommand y=9 to n1\nrun until applied 3 everywhere',
  },
  'answered-and-dead': { solves: 'timeout n3\nrun 200ms', misses: 'restart n1\nrun 20ms\ntimeout n1\nrun 300ms' },
  'one-vote-saved': {
    solves: 'timeout n2\nrun until chosen 2 in fact',
    misses: 'isolate n2\ntimeout n3\nrun until leader n3\ncommand x=5 to n3\nrun until chosen 2 in fact',
  },
  'one-vote-lost': {
    solves: 'isolate n2\ntimeout n3\nrun until leader n3\ncommand y=9 to n3\nrun until chosen 2 in fact',
    misses: 'timeout n2\nrun until leader n2\ncommand y=9 to n2\nrun until chosen 3 in fact',
  },
  'old-leader-returns': {
    solves: 'restart n1\nrun 20ms\ntimeout n1\nrun until chosen 2 in fact',
    misses: 'timeout n2\nrun until leader n2\ncommand y=9 to n2\nrun until chosen 2 in fact\nrestart n1\nrun 300ms',
  },
  'five-logs': {
    solves: 'restart n5\nrestart n2\nrestart n3\nrun 50ms\ntimeout n5\nrun 200ms',
    misses: 'restart n3\nrestart n4\nrestart n5\nrun 50ms\ntimeout n3\nrun 200ms',
  },
  'two-leaders': {
    solves: 'partition n1 n2 | n3 n4 n5\ntimeout n3\nrun until leader n3\ncommand y=9 to n3\nrun until chosen 2 in fact',
    misses: 'crash n1\ntimeout n3\nrun until leader n3\ncommand y=9 to n3\nrun until chosen 2 in fact',
  },
  'lost-answer': {
    solves: 'command x=4 to n1\ndrop next Reply any -> you\nrun until acknowledged x=4',
    misses: 'command x=4 to n1\nrun until acknowledged x=4',
  },
  'own-vote': {
    solves: 'command x=4 to n1\nrun until chosen 2 in fact\ncrash n1 keeping 0',
    misses: 'command x=4 to n1\nrun until open 1\ncrash n1 keeping 0\ndrop all Accept\nrun 200ms',
  },
  'too-far-behind': {
    solves: 'isolate n3\nrun until truncated 20 on n1 and truncated 20 on n2\nheal\nrun until installed n3',
    misses: 'isolate n3\nrun 50ms\nheal\nrun 500ms',
  },
  'replace-a-node': {
    solves:
      'add-node\nrun 100ms\nreconfigure n1 n2 n4 by stop-the-world\nrun until configuration {n1 n2 n4} governs on n1\nrun until member n4',
    misses: 'add-node\nrun 500ms',
  },
  'rival-ballots': {
    solves:
      'drop all Accept\ntimeout n2\nrun until leader n2\nrun until open 1\ndrop all Accept\ntimeout n3\nrun until ballot 3.n3 and open 1\nrun until chosen 1 in fact',
    misses: 'run 300ms',
  },
  'majority-of-two-ballots': {
    solves: 'isolate n3\ntimeout n5\nrun until chosen 1 in fact',
    misses: 'timeout n3\nrun until chosen 1 in fact\nrun 100ms',
  },
  'empty-disk': {
    solves: 'crash n2\nlose-disk n2\nrestart n2\ntimeout n3\nrun until leader n3\ncommand y=9 to n3\nrun 200ms',
    misses: 'crash n2\nrestart n2\ntimeout n3\nrun until leader n3\ncommand y=9 to n3\nrun 200ms',
  },
  'ignored-votes': {
    solves: 'command x=4 to n1\nrun until chosen 1 in fact\ncrash n1\ntimeout n2\nrun until leader n2\ncommand y=9 to n2\nrun 200ms',
    misses: 'command x=4 to n1\nrun until applied 1 everywhere\ncrash n1\ntimeout n2\nrun until leader n2\ncommand y=9 to n2\nrun 200ms',
  },
};
