// The rules of Paxos for one value as pseudocode, for "Show the rule". The acceptor's lines are those of Multi-Paxos, without a slot.
import { byVocabulary, perNotation, phrase } from '../../../base/index.ts';
import { SHARED_RULES, type RuleCatalog } from '../../../core/rules/rule.ts';
import { paxosRules } from './paxos-rules.ts';

export const oneValueRules = perNotation((): Partial<RuleCatalog> => {
  const { campaign, vote, elect, accept, commit, restart } = paxosRules();
  const { faults, check } = SHARED_RULES;
  const ballot = phrase('ballot:variable');
  return {
    check,
    faults: { ...faults, lines: { ...faults.lines, quorum: 'without a quorum, no value is chosen' } },
    campaign: {
      codes: ['V1', 'D1'],
      heading: 'to start an attempt:',
      lines: {
        ...campaign.lines,
        ballot: `${ballot} ← a number above any used or promised here`,
        send: `send Prepare(${ballot}) to the acceptors`,
      },
    },
    vote: { ...vote, lines: { ...vote.lines, reply: `reply Promise, with the last ${phrase('vote:numbered')}` } },
    propose: {
      codes: ['V2', 'L1', 'L3'],
      heading: 'to propose a value:',
      lines: {
        outdated: elect.lines.outdated!,
        wait: elect.lines.wait!,
        highest: [`prefer the reported ${phrase('vote:short')} with the highest ${phrase('ballot')}`, 'adopt-any-vote'],
        adopt: ['if there is one: value ← the reported value', 'own-value'],
        own: 'otherwise: value ← the wanted value',
        send: `send Accept(${ballot}, value)`,
      },
    },
    accept: {
      ...accept,
      heading: `on Accept(${ballot}, value):`,
      lines: { ...accept.lines, write: `${byVocabulary('vote', 'accepted')} ← (${ballot}, value)` },
    },
    commit: {
      codes: ['V3', 'F1'],
      heading: `on Accepted(${ballot}):`,
      lines: { ...commit.lines, chosen: 'decision ← the proposed value', send: 'as a proposer: send Decided(value)' },
    },
    learn: { codes: ['V3'], heading: 'on Decided(value):', lines: { chosen: 'decision ← value', stop: 'do not try again' } },
    'step-down': {
      codes: ['V4'],
      heading: 'during an attempt:',
      lines: {
        preempted: `on seeing a higher ${phrase('ballot')}: abandon the attempt`,
        timeout: 'if no quorum answers in time: abandon the attempt',
        backoff: 'with backoff: wait for a random time',
        retry: 'unless the decision is known: start a new attempt',
      },
    },
    restart: {
      ...restart,
      lines: {
        damaged: restart.lines.damaged!,
        read: `restore the promise and the ${phrase('vote')} from disk`,
        ballots: restart.lines.ballots!,
      },
    },
  };
});
