// Detects the faults that engines 4 and 5 share from outside the algorithm, so that reporting them cannot change a run.
import type { Micros } from '../../../base/units.ts';
import type { KnownFault } from '../../../consensus/known-faults.ts';
import { reportKnownFault } from '../engine-4.ts';
import { highestValueOnMajority } from './configuration.ts';
import type { RaftEffect, RaftInput } from './effects.ts';
import { mayCampaign, type RaftServer } from './server.ts';
import { stepRaftServer } from './step.ts';

export function stepServerAndReportFaults(s: RaftServer, input: RaftInput, now: Micros): readonly RaftEffect[] {
  const effects = stepRaftServer(s, input, now);
  const notes: RaftEffect[] = [];
  for (const effect of effects) {
    const fault = findFault(s, effect);
    if (fault !== null) reportKnownFault(s, fault, notes);
  }
  return notes.length === 0 ? effects : [...effects, ...notes];
}

function findFault(s: RaftServer, effect: RaftEffect): KnownFault | null {
  if (effect.kind === 'ballot' && effect.why === 'log-behind') {
    const isLearner = !mayCampaign(s) && s.removedAt === null && !s.settings.members.includes(s.id);
    return isLearner && s.log.termAt(s.commitIndex) !== s.log.lastTerm() ? 'learner-blocks-election' : null;
  }
  const l = s.leadership;
  if (l === null || effect.kind !== 'append' || effect.entry.type !== 'configuration') return null;
  // The entry that ends a joint configuration does not wait for responsive members.
  if (s.log.configurationAt(Math.max(effect.index - 1, s.log.floor)).old !== null) return null;
  const hasReplied = (id: number): boolean => id === s.id || (l.followers.get(id)?.ackedAt ?? 0) >= 0;
  return highestValueOnMajority(effect.entry.members, (id) => Number(hasReplied(id))) === 0 ? 'trust-silent-members' : null;
}
