// Names the part of a run to which a step belongs.
import { capitalize } from '../../../base/index.ts';
import type { Claim } from '../../claims/claim.ts';
import { LOAD_STATE_LABELS } from '../../claims/load-claims.ts';
import type { SlotEntry, Vocabulary } from '../../claims/parts.ts';
import type { AnyWorld } from '../../sim/index.ts';
import { traitsOf } from '../../sim/input-kinds.ts';

export const NORMAL_OPERATION_EPISODE = 'Normal operation';
const TWO_LEADERS_EPISODE = 'Two leaders';
const STEP_DOWN_EPISODE = 'The leader steps down';

/** The episodes to which an election belongs. */
const ELECTIONS: ReadonlySet<string> = new Set(['Failover', 'Transfer', 'Power failure']);

const isRead = ({ entry }: SlotEntry): boolean => entry.type === 'commands' && entry.commands.every((c) => c.operation.op === 'get');

export function hasTwoLeaders({ nodes }: AnyWorld): boolean {
  let leaders = 0;
  for (const { status, node } of nodes) if (node.role === 'leader' && (status === 'up' || status === 'paused')) leaders++;
  return leaders > 1;
}

/** Operation is not normal while two nodes lead. */
export const reflectLeaders = (episode: string, twoLead: boolean): string =>
  twoLead && episode === NORMAL_OPERATION_EPISODE ? TWO_LEADERS_EPISODE : episode;

export function episodeOf(headline: Claim, current: string, t: Vocabulary): string {
  switch (headline.kind) {
    case 'start':
    case 'summary':
    case 'violation':
    case 'transfer':
      return capitalize(headline.kind);
    case 'input':
      if (headline.input.kind === 'checkpoint') return capitalize(t.checkpoint.singular);
      return traitsOf(headline.input).episode ?? current;
    case 'crash':
      return headline.wasLeader ? 'Failover' : 'Crash';
    case 'node-added':
      return 'New members';
    case 'restart':
      return 'Recovery';
    case 'pre-vote':
    case 'campaign':
      return ELECTIONS.has(current) ? current : 'Election';
    case 'two-leaders':
      return TWO_LEADERS_EPISODE;
    case 'step-down':
      return headline.was !== 'leader' || current === 'Election' || ELECTIONS.has(current) ? current : STEP_DOWN_EPISODE;
    case 'retry':
      return current === STEP_DOWN_EPISODE ? 'Retry' : current;
    case 'request':
      return headline.commands.every((c) => c.operation.op === 'get') ? 'Read' : 'Write';
    case 'propose':
      return current !== 'Election' || headline.isRecovery ? current : headline.entries.every(isRead) ? 'Read' : 'Write';
    case 'change':
      return headline.stage === 'handed-over' ? current : 'New members';
    case 'checkpoint-begun':
    case 'checkpoint-round':
    case 'checkpoint':
      return capitalize(t.checkpoint.singular);
    case 'load':
      return headline.setup.isBackground && headline.report.state === 'keeping-up'
        ? NORMAL_OPERATION_EPISODE
        : LOAD_STATE_LABELS[headline.report.state];
    case 'routine':
    case 'time-passes':
      return NORMAL_OPERATION_EPISODE;
    default:
      return current;
  }
}
