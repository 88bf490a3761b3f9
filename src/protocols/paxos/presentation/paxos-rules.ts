// The rules of Multi-Paxos as pseudocode, for "Show the rule". Each rule switch removes one line.
import { SHARED_RULES, type RuleCatalog } from '../../../core/rules/rule.ts';
import { phrase, byVocabulary, perNotation } from '../../../base/index.ts';

const electionRules = (): Pick<RuleCatalog, 'pre-vote' | 'campaign' | 'vote' | 'elect' | 'step-down' | 'take-over'> => ({
  'pre-vote': {
    codes: ['E5'],
    heading: 'before an election:',
    lines: {
      ask: 'ask the other members for pre-votes',
      refuse: 'a node that leads, hears a leader or is bound by a lease refuses',
      start: 'with pre-votes from a quorum: start the election',
    },
  },
  campaign: {
    codes: ['E1', 'D1'],
    heading: 'to start an election:',
    lines: {
      ballot: `${phrase('ballot:variable')} ← a round above any seen; promised ← ${phrase('ballot:variable')}`,
      fsync: ['wait for fsync', 'reuse-ballot'],
      send: `send Prepare(${phrase('ballot:variable')}) to the other members`,
    },
  },
  vote: {
    codes: ['A1', 'A2', 'D2'],
    heading: `on Prepare(${phrase('ballot:variable')}):`,
    lines: {
      outdated: `if ${phrase('ballot:variable')} < promised: reply Reject`,
      grant: `promised ← ${phrase('ballot:variable')}`,
      fsync: ['wait for fsync', 'promise-before-sync'],
      reply: `reply Promise, with the ${phrase('votes')}`,
    },
  },
  elect: {
    codes: ['L1'],
    heading: 'as a candidate:',
    lines: {
      outdated: [`ignore a Promise for an earlier ${phrase('ballot')}`, 'count-old-promise'],
      wait: ['wait for promises from a quorum', 'skip-phase-1'],
      lead: 'become the leader',
    },
  },
  'step-down': {
    codes: ['L7', 'E2', 'E6'],
    heading: 'as a leader or a candidate, step down:',
    lines: {
      'higher-ballot': `on learning of a higher ${phrase('ballot')}`,
      overtaken: `if another ${phrase('ballot:attempt')} has chosen a slot`,
      'no-quorum': 'if no quorum answers in time',
      'cannot-learn': 'if no node supplies the missing chosen entries',
    },
  },
  'take-over': {
    codes: ['L2', 'L3'],
    heading: `for each open slot, up to the last reported ${phrase('vote:short')}:`,
    lines: {
      highest: [`prefer the reported ${phrase('vote:short')} with the highest ${phrase('ballot')}`, 'adopt-any-vote'],
      stop: [`drop a stop-the-world entry that a higher ${phrase('ballot:attempt')} has passed`, 'adopt-stale-stop'],
      adopt: [`if there is ${byVocabulary('a vote', 'an accepted proposal')}: propose its value`, 'own-value'],
      fill: ['otherwise: propose a no-op', 'skip-no-op'],
    },
  },
});

const replicationRules = (): Pick<RuleCatalog, 'propose' | 'accept' | 'commit' | 'resend' | 'learn'> => ({
  propose: {
    codes: ['L4', 'L5', 'D5'],
    heading: 'to propose a value:',
    lines: {
      append: 'slot ← the next slot',
      send: `send Accept(${phrase('ballot:variable')}, slot, value)`,
      reply: ['hold the client’s reply until the slot is chosen and applied', 'reply-early'],
    },
  },
  accept: {
    codes: ['A3', 'D3'],
    heading: `on Accept(${phrase('ballot:variable')}, slot, value):`,
    lines: {
      outdated: [`if ${phrase('ballot:variable')} < promised: reply Reject`, 'ignore-promise'],
      promise: [`promised ← ${phrase('ballot:variable')}`, 'vote-keeps-promise'],
      write: `${byVocabulary('vote', 'accepted')}[slot] ← (${phrase('ballot:variable')}, value)`,
      fsync: ['wait for fsync', 'vote-before-sync'],
      failure: ['if the fsync fails: stop the node', 'retry-fsync'],
      reply: 'reply Accepted',
    },
  },
  commit: {
    codes: ['R1', 'F1'],
    heading: 'for each proposal:',
    lines: {
      quorum: ['quorum ← a majority, or the configured size', 'small-quorum'],
      wait: 'wait for Accepted from a quorum',
      chosen: 'mark the slot as chosen',
    },
  },
  resend: {
    codes: ['L6'],
    heading: 'while a slot is open:',
    lines: { wait: 'wait for the resend interval', send: 'send the same Accept to the nodes that have not replied' },
  },
  learn: {
    codes: ['R2'],
    heading: `on the commit index of the leader ${byVocabulary('of a ballot', 'with number n')}:`,
    lines: {
      outdated: [
        `disregard ${byVocabulary('own votes from other ballots', 'values accepted with numbers other than n')}`,
        'believe-commit-index',
      ],
      commit: `mark own ${phrase('votes')} up to that index as chosen`,
      ask: 'ask for the entries that are still missing',
      copy: 'copy them as chosen',
    },
  },
});

const nodeRules = (): Pick<
  RuleCatalog,
  'apply' | 'request' | 'read' | 'lease' | 'follower-lease' | 'restart' | 'checkpoint' | 'install' | 'change' | 'transfer'
> => ({
  apply: {
    codes: ['R3', 'R4', 'S2'],
    heading: 'for each chosen slot, in order:',
    lines: {
      gap: ['stop at a slot that is not known to be chosen', 'apply-past-gap'],
      duplicate: ['skip a command that was executed before', 'no-dedup'],
      apply: 'apply the entry',
      reply: 'reply, if the client asked this node',
    },
  },
  request: {
    codes: ['S2', 'L4'],
    heading: 'on Request(command):',
    lines: {
      stored: ['if it was executed before: send the stored reply', 'no-dedup'],
      redirect: 'if this node cannot serve it: reply Redirect',
      queue: 'queue it until it can be proposed',
    },
  },
  read: {
    codes: ['Q2', 'Q5'],
    heading: 'on a read that bypasses the log:',
    lines: {
      stale: 'if the client accepts a stale value: answer at once',
      confirm: ['wait until a quorum acknowledges a new heartbeat', 'read-without-quorum'],
      members: ['if the members change meanwhile: confirm again', 'keep-read-confirmed'],
      answer: 'apply up to the commit index, and answer',
    },
  },
  lease: {
    codes: ['Q3', 'A5'],
    heading: 'with leases:',
    lines: {
      outdated: ['grant none to a leader older than one already followed', 'follow-old-leader'],
      keep: ['keep an earlier lease until it expires', 'overwrite-lease'],
      drift: ['allow for clock drift on both sides', 'no-drift-bound'],
      refuse: 'a grantor supports no other candidate until the lease expires',
      answer: 'a holder answers reads from its own state',
    },
  },
  'follower-lease': {
    codes: ['Q4'],
    heading: 'with follower leases:',
    lines: {
      ask: 'a follower asks the leader for a lease',
      gap: ['it first applies every chosen slot, also those above a gap', 'lease-below-gap'],
      holders: ['the leader remembers the holders when it is elected again', 'forget-lease-holders'],
      wait: `a write waits for each holder’s ${phrase('vote:counted')}, or for its lease to expire`,
    },
  },
  restart: {
    codes: ['D7', 'D8'],
    heading: 'on restart:',
    lines: {
      damaged: ['if the disk is lost or damaged: take no part', 'amnesia'],
      read: `restore the promise and the ${phrase('votes')} from disk`,
      ballots: [
        `give ${byVocabulary('each vote the ballot in which it was cast', 'each value the number with which it was accepted')}`,
        'forget-vote-ballot',
      ],
      follow: 'become a follower',
    },
  },
  checkpoint: {
    codes: ['C1', 'S3', 'D6'],
    heading: 'to take a checkpoint:',
    lines: {
      state: ['include only applied entries', 'checkpoint-past-chosen'],
      sessions: ['include each session’s last reply', 'forget-sessions'],
      fsync: ['wait for fsync', 'truncate-early'],
      truncate: 'truncate the log',
    },
  },
  install: {
    codes: ['R5', 'C6'],
    heading: 'if a node needs truncated slots:',
    lines: { send: 'its peer sends the checkpoint instead', install: 'the node replaces its state with the checkpoint' },
  },
  change: {
    codes: ['M1', 'M3', 'M4', 'M7'],
    heading: 'to change the members:',
    lines: {
      propose: 'propose the new members as an entry',
      promises: ['allow one change at a time, and get promises from its members', 'two-memberships'],
      fill: 'fill the slots until it takes effect with no-ops',
      effect: 'the new members decide from then on',
    },
  },
  transfer: {
    codes: ['H1', 'H2'],
    heading: 'to transfer the leadership:',
    lines: { wait: 'wait until the successor and a quorum are ready', send: 'step down, and send TakeOver' },
  },
});

export const paxosRules = perNotation((): RuleCatalog => ({
  ...SHARED_RULES,
  ...electionRules(),
  ...replicationRules(),
  ...nodeRules(),
}));
