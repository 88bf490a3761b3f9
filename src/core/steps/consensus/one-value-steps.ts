// The interface of the steps of Paxos for one value. The first load omits their code, and `loadProtocols` registers it.
import type { NodeId } from '../../../base/index.ts';
import type { LoadedClaims } from '../../claims/claim.ts';
import type { Moment } from '../../history/moment.ts';
import type { RuleCatalog } from '../../rules/rule.ts';
import { ProtocolRegistry } from '../../sim/protocol/protocol-registry.ts';
import type { InputJournalEntry } from '../../sim/types.ts';
import type { Detector } from '../detector.ts';
import type { Findings, Inquiry } from '../why/inquiry.ts';

export interface OneValueSteps extends LoadedClaims {
  rules(): Partial<RuleCatalog>;
  makeDetector(moment: Moment, journal: readonly InputJournalEntry[]): Detector;
  explainNode(inquiry: Inquiry, node: NodeId): Findings;
  /** Explains an acceptor's vote, or the chosen value if `node` is null. */
  explainValue(inquiry: Inquiry, node: NodeId | null): Findings;
}

export const ONE_VALUE_STEPS = new ProtocolRegistry<OneValueSteps>('step detection for one value');
