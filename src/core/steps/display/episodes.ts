// Names the part of a run to which a step belongs.
import { wordClaim, type Claim, type RunVocabulary } from '../../claims/claim.ts';
import type { AnyWorld } from '../../sim/index.ts';
import { NORMAL_OPERATION_EPISODE, TWO_LEADERS_EPISODE } from '../../claims/episodes.ts';

export function hasTwoLeaders({ nodes }: AnyWorld): boolean {
  let leaders = 0;
  for (const { status, node } of nodes) if (node.role === 'leader' && (status === 'up' || status === 'paused')) leaders++;
  return leaders > 1;
}

/** Operation is not normal while two nodes lead. */
export const reflectLeaders = (episode: string, twoLead: boolean): string =>
  twoLead && episode === NORMAL_OPERATION_EPISODE ? TWO_LEADERS_EPISODE : episode;

export function episodeOf(headline: Claim, current: string, t: RunVocabulary): string {
  const { episode = current } = wordClaim(headline, t);
  return typeof episode === 'string' ? episode : episode(current);
}
