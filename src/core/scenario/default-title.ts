// The title of a run that its user has not named.
import { pluralize } from '../../base/index.ts';
import { modeOf, protocolUsesSetting } from '../sim/protocol/protocol-catalog.ts';
import type { WorldConfig } from '../sim/types.ts';

export function formatRunTitleFromConfig(config: WorldConfig): string {
  const { terms, hasLeader } = modeOf(config);
  const size = pluralize(config.nodes, terms.member.singular);
  if (config.switches.length > 0) return `Broken: ${config.switches.join(', ')} (${size}, seed ${config.seed})`;
  if (!hasLeader) return `${terms.shortTitle}: ${size}`;
  if (!protocolUsesSetting(config, 'election')) return `${terms.title}: ${size}, seed ${config.seed}`;
  return `${size}, seed ${config.seed}${config.election === 'eager' ? '' : `, ${config.election}`}`;
}
