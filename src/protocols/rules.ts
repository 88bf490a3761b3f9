// Each protocol's rules as pseudocode. Only the page loads it, on demand.
import type { RuleCatalog } from '../core/rules/rule.ts';
import { PAXOS_RULES } from './paxos/presentation/paxos-rules.ts';
import { RAFT_RULES } from './raft/presentation/raft-rules.ts';
import { DEFAULT_PROTOCOL, type ProtocolName, type HasProtocolName } from '../core/sim/protocol-registry.ts';

const RULE_CATALOGS: Readonly<Record<ProtocolName, RuleCatalog>> = { 'multi-paxos': PAXOS_RULES, raft: RAFT_RULES };

export const ruleCatalogOf = ({ protocol = DEFAULT_PROTOCOL }: HasProtocolName): RuleCatalog => RULE_CATALOGS[protocol];
