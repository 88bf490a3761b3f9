// Each protocol's rules as pseudocode. The page loads it on demand.
import type { RuleCatalog } from '../core/rules/rule.ts';
import { paxosRules } from './paxos/presentation/paxos-rules.ts';
import { RAFT_RULES } from './raft/presentation/raft-rules.ts';
import { DEFAULT_PROTOCOL, type ProtocolName } from '../core/sim/protocol/protocol-registry.ts';
import { perNotation } from '../base/index.ts';
import { oneValueRules } from './paxos/presentation/one-value-rules.ts';
import type { WorldConfig } from '../core/sim/config/config.ts';

const ruleCatalogs = perNotation((): Readonly<Record<ProtocolName, RuleCatalog>> => ({ 'multi-paxos': paxosRules(), raft: RAFT_RULES }));

export const ruleCatalogOf = ({ protocol = DEFAULT_PROTOCOL, oneValue }: WorldConfig): Partial<RuleCatalog> =>
  oneValue ? oneValueRules() : ruleCatalogs()[protocol];
