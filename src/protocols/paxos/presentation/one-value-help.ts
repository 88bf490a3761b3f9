// The long texts of Paxos for one value, where they differ from those of Multi-Paxos.
import { byVocabulary, perNotation, phrase } from '../../../base/index.ts';
import { noEffectIf, type LimitationRule } from '../../../core/sim/config/limitation.ts';
import type { ProtocolHelp } from '../../../core/sim/protocol/protocol-texts.ts';
import { ONE_VALUE_SWITCHES } from '../algorithm/switches.ts';
import { paxosHelp } from './paxos-help.ts';

const needsTimers: LimitationRule = (c) => noEffectIf(c.byHand, 'proposers set no timers while messages are delivered by hand');

export const oneValueHelp = perNotation((): ProtocolHelp => {
  const help = paxosHelp();
  const limitations = help.limitations!;
  return {
    ...help,
    phaseChanges: 'Prepare is sent, Promise is sent, Accept is sent, or the value is chosen',
    switches: {
      ...Object.fromEntries(ONE_VALUE_SWITCHES.map((name) => [name, help.switches[name]])),
      'own-value': { bug: `A proposer proposes its own value although a promise reports ${phrase('a vote')}`, rule: 'rule L3' },
      'skip-phase-1': { bug: 'A proposer sends Accept immediately, without collecting promises', rule: 'rule L1' },
      'adopt-any-vote': {
        bug: `A proposer adopts the first ${phrase('vote:short')} that is reported, not the one with the highest ${phrase('ballot')}`,
        rule: 'rule L3',
      },
      'count-old-promise': { bug: `A proposer counts a promise that answers one of its earlier ${phrase('ballots')}`, rule: 'rule L1' },
    },
    checkTitles: {
      I1: 'Agreement: at most one value is ever chosen.',
      I2: `Unique proposals: a ${phrase('ballot')} ${byVocabulary('proposes', 'is used for')} at most one value, belongs to one node, and is not reused after a restart.`,
      I3: help.checkTitles['I3']!,
      I4: help.checkTitles['I4']!,
      I5: `Stable choice: after a value is chosen, higher ${byVocabulary('ballots propose', 'proposals have')} only that value.`,
      I6: 'Safe learning: a node learns only the chosen value.',
      I14: 'Recoverable value: with safe settings, any Phase 1 quorum of intact disks has the chosen value.',
    },
    settings: {
      cardKibPerSecond: 'A node’s total outgoing bandwidth (0: no limit).',
      nodes: 'The number of acceptors. By default, a quorum is a majority of them.',
      electionTimeoutMicros: 'T: a proposer gives up a phase after a random time between T and 2T without a quorum.',
      quorum1:
        'The number of promises that a proposer needs (0: a majority). Safe only if the two quorum sizes add up to more than the number of acceptors.',
      quorum2: 'The number of acceptors that must accept a value to choose it (0: a majority).',
    },
    limitations: {
      ...limitations,
      settings: { ...limitations.settings, backoff: needsTimers },
    },
  };
});
