// Tests the rule switches that model common mistakes in student implementations.
import { describe, expect, it } from 'vitest';
import type { RaftMessage } from './messages.ts';
import type { RaftRuleSwitch } from './settings.ts';
import {
  decisionsOfKind,
  deliverMessage,
  logTerms,
  makeAppendMessage,
  makeLogWithTerms,
  makeRaftRecords,
  startTestServer,
  writtenRecords,
} from './testing.ts';

const voteRequest = (term: number, lastIndex = 0, lastTerm = 0): RaftMessage => ({
  type: 'RequestVote',
  term,
  pre: false,
  lastIndex,
  lastTerm,
});

describe('a Raft server with a rule switch', () => {
  it('[RP1] forget-vote: remembers its vote while it runs, but only its term after a restart', () => {
    const secondVotes = (...broken: RaftRuleSwitch[]) => {
      const s = startTestServer(2, { broken });
      const records = [...makeRaftRecords(2, 0), ...writtenRecords(deliverMessage(s, 1, voteRequest(1)))];
      const restarted = startTestServer(2, { broken }, records);
      expect(restarted.term).toBe(1);
      return [s, restarted].map((voter) => decisionsOfKind(deliverMessage(voter, 3, voteRequest(1)), 'ballot')[0]!.why);
    };
    expect(secondVotes()).toEqual(['voted', 'voted']);
    expect(secondVotes('forget-vote')).toEqual(['voted', 'granted']);
  });

  it('[RE4] longest-log-wins: compares only the last indexes', () => {
    const why = (lastIndex: number, lastTerm: number): string => {
      const s = startTestServer(3, { broken: ['longest-log-wins'] }, makeRaftRecords(3, 2, 1, 1, 2));
      return decisionsOfKind(deliverMessage(s, 1, voteRequest(4, lastIndex, lastTerm)), 'ballot')[0]!.why;
    };
    expect([why(9, 1), why(3, 1), why(2, 3)]).toEqual(['granted', 'granted', 'log-behind']);
  });

  it('[RL3] always-truncate: deletes later entries on a repeated message, unless the message has no unapplied entry', () => {
    const entriesLeft = (broken: RaftRuleSwitch[], commitIndex: number, count: number): number => {
      const s = startTestServer(2, { broken });
      const entries = makeLogWithTerms(1, 1, 1);
      deliverMessage(s, 1, makeAppendMessage(1, 0, 0, entries, commitIndex));
      deliverMessage(s, 1, makeAppendMessage(1, 0, 0, entries.slice(0, count)));
      return logTerms(s).length;
    };
    expect(entriesLeft([], 0, 1)).toBe(3);
    const broken: RaftRuleSwitch[] = ['always-truncate'];
    expect([entriesLeft(broken, 0, 1), entriesLeft(broken, 1, 2), entriesLeft(broken, 1, 1), entriesLeft(broken, 0, 0)]).toEqual([
      1, 2, 3, 3,
    ]);
  });

  it('[RC3] trust-heartbeat-commit: commits unchecked entries on a heartbeat, but not beyond the log or on other messages', () => {
    const commitIndex = (broken: RaftRuleSwitch[], entries: number[]): number => {
      const s = startTestServer(2, { broken }, makeRaftRecords(2, 1, 1, 1, 1));
      deliverMessage(s, 1, makeAppendMessage(2, 0, 0, makeLogWithTerms(...entries), 5));
      return s.commitIndex;
    };
    const broken: RaftRuleSwitch[] = ['trust-heartbeat-commit'];
    expect([commitIndex([], []), commitIndex(broken, []), commitIndex(broken, [1])]).toEqual([0, 3, 1]);
  });
});
