// The rules of Raft as pseudocode, for "Show the rule". Each rule switch removes one line.
import { SHARED_RULES, type RuleCatalog } from '../../../core/rules/rule.ts';

export const RAFT_RULES: RuleCatalog = {
  ...SHARED_RULES,
  'pre-vote': {
    codes: ['RE6'],
    heading: 'before an election:',
    lines: {
      ask: 'ask the other members for pre-votes',
      refuse: 'a server that hears a leader, or would not vote, refuses',
      start: 'with pre-votes from a majority: start the election',
    },
  },
  campaign: {
    codes: ['RE1', 'RP1'],
    heading: 'to start an election:',
    lines: { ballot: 'move to a higher term; votedFor ← self', fsync: 'wait for fsync', send: 'send RequestVote to the other members' },
  },
  vote: {
    codes: ['RE3', 'RE4', 'RP1'],
    heading: 'on RequestVote(term, last index, last term):',
    lines: {
      outdated: 'if term < current term: refuse',
      voted: ['if voted for another server in this term: refuse', 'vote-twice'],
      compare: ['compare logs by their last terms before their lengths', 'longest-log-wins'],
      behind: ['if the candidate’s log is behind: refuse', 'any-log'],
      grant: 'votedFor ← the candidate',
      persist: ['write votedFor to disk before replying', 'forget-vote'],
    },
  },
  elect: { codes: ['RE5'], heading: 'as a candidate:', lines: { wait: 'wait for votes from a majority', lead: 'become the leader' } },
  'step-down': {
    codes: ['RE3', 'RE7'],
    heading: 'as a leader, step down:',
    lines: { 'higher-ballot': 'on learning of a higher term', 'no-quorum': 'if no majority answers in time' },
  },
  propose: {
    codes: ['RL1'],
    heading: 'to add an entry:',
    lines: { append: 'append it to the log, with the current term', send: 'send AppendEntries to the followers' },
  },
  accept: {
    codes: ['RE3', 'RL3', 'RP1'],
    heading: 'on AppendEntries(term, preceding entry, entries):',
    lines: {
      outdated: 'if term < current term: refuse',
      mismatch: ['if the log lacks the preceding entry: refuse', 'no-consistency-check'],
      keep: ['keep the entries that match, and all after them', 'always-truncate'],
      write: 'append the others, deleting the log from the first conflict on',
      fsync: 'wait for fsync, then acknowledge',
      failure: ['if the fsync fails: stop the server', 'retry-fsync'],
    },
  },
  commit: {
    codes: ['RC1', 'RC2'],
    heading: 'for each entry:',
    lines: {
      wait: 'wait until a majority has it on disk',
      term: ['if it is from an earlier term: wait for a later entry', 'commit-earlier-terms'],
      chosen: 'commit it and all earlier entries',
    },
  },
  resend: {
    codes: ['RL2'],
    heading: 'while a follower lacks entries:',
    lines: { wait: 'wait for the resend interval', send: 'send AppendEntries again' },
  },
  learn: {
    codes: ['RL4', 'RC3'],
    heading: 'to follow the leader’s log:',
    lines: {
      copy: 'copy its entries after the last one that matches',
      limit: ['limit its commit index to the entries known to match', 'trust-heartbeat-commit'],
      commit: 'commit up to that index',
    },
  },
  apply: {
    codes: ['RC3', 'RQ2'],
    heading: 'for each committed entry, in order:',
    lines: {
      limit: ['as a follower: stop after the entries known to match the leader’s', 'trust-heartbeat-commit'],
      duplicate: 'skip a command that was executed before',
      apply: 'apply the entry',
      reply: 'reply, if the client asked this server',
    },
  },
  request: {
    codes: ['RQ1', 'RQ2'],
    heading: 'on Request(command):',
    lines: {
      stored: 'if it was executed before: send the stored reply',
      redirect: 'if this server cannot serve it: reply Redirect',
      queue: 'queue it until it can be appended',
    },
  },
  read: {
    codes: ['RR1', 'RR3'],
    heading: 'on a read that bypasses the log:',
    lines: {
      stale: 'if the client accepts a stale value: answer at once',
      confirm: ['wait until a majority acknowledges a new heartbeat', 'read-without-quorum'],
      answer: 'apply up to the commit index, and answer',
    },
  },
  lease: {
    codes: ['RR2', 'RT3'],
    heading: 'with leases:',
    lines: {
      refuse: 'a server that has acknowledged a heartbeat refuses candidates',
      transfer: ['the leader gives up its lease before a transfer', 'lease-after-transfer'],
      answer: 'the leader answers reads from its own state',
    },
  },
  restart: {
    codes: ['RP1', 'RP2'],
    heading: 'on restart:',
    lines: {
      damaged: 'if the disk is lost or damaged: take no part',
      read: 'restore the term and the log from disk',
      vote: ['restore votedFor from disk', 'forget-vote'],
      follow: 'become a follower',
    },
  },
  checkpoint: {
    codes: ['RS1'],
    heading: 'to take a snapshot:',
    lines: {
      state: 'include only applied entries',
      sessions: 'include each session’s last reply',
      fsync: 'wait for fsync',
      truncate: 'truncate the log',
    },
  },
  install: {
    codes: ['RS2'],
    heading: 'if a follower needs truncated entries:',
    lines: { send: 'the leader sends its snapshot instead', install: 'the follower replaces its state with the snapshot' },
  },
  change: {
    codes: ['RM2', 'RM3', 'RM4', 'RM5'],
    heading: 'to change the members:',
    lines: {
      pending: ['if an earlier change is not committed: refuse', 'overlapping-changes'],
      term: ['wait until an entry of this term is committed', 'change-before-commit'],
      joint: ['if several servers change: first commit a joint configuration', 'no-joint-consensus'],
      effect: 'append the new configuration, and commit it',
    },
  },
  transfer: {
    codes: ['RT1', 'RT3'],
    heading: 'to transfer the leadership:',
    lines: {
      wait: 'wait until the target has the whole log',
      lease: ['give up the lease', 'lease-after-transfer'],
      send: 'send TimeoutNow',
    },
  },
};
