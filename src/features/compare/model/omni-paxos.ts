// The results that the Omni-Paxos paper reports for each protocol and scenario. None of these are measured by Synod.
import { COMPARED_PAXOS_BLE, COMPARED_MULTI_PAXOS, COMPARED_RAFT, type ComparedProtocol } from './comparison.ts';
import type { OutageScenario } from './outage.ts';

export const OMNI_PAXOS_CITATION =
  'The paper: Ng, Haridi and Carbone, “Omni-Paxos: Breaking the Barriers of Partial Connectivity”, EuroSys 2023. Its Table 1 is taken from the authors’ site, omnipaxos.com. Its downtimes are from their plot data (haraldng/omnipaxos-artifacts on GitHub; T = 500 ms, one minute).';

/** The election timeout at which the authors measured `downMillis`. */
export const OMNI_PAXOS_TIMEOUT_MS = 500;

export interface OmniPaxosPaperResult {
  /** From Table 1 of the Omni-Paxos paper: true for stable progress, false for unavailable. */
  readonly stable: boolean;
  readonly downMillis?: number;
  /** Explanation shown only if the simulated result differs from the result in the Omni-Paxos paper. */
  readonly explanation?: string;
}

export interface OutageProtocolVariant {
  readonly contender: ComparedProtocol;
  /** Whether pre-vote and check-quorum are enabled. */
  readonly guards: boolean;
  /** Null if the paper does not cover this variant. */
  readonly claims: Readonly<Record<OutageScenario, OmniPaxosPaperResult>> | null;
}

export const OUTAGE_PROTOCOL_VARIANTS: readonly OutageProtocolVariant[] = [
  {
    contender: COMPARED_MULTI_PAXOS,
    guards: false,
    claims: {
      'Quorum loss': {
        stable: false,
        explanation:
          'In the paper the hub still hears the old leader, so it never starts an election. In Synod the isolated nodes send Prepares with higher ballots. The hub promises, stops following the old leader, times out and wins.',
      },
      'Constrained election': { stable: true, downMillis: 1255 },
      Chain: { stable: false },
    },
  },
  { contender: COMPARED_MULTI_PAXOS, guards: true, claims: null },
  {
    contender: COMPARED_PAXOS_BLE,
    guards: false,
    claims: {
      'Quorum loss': { stable: true, downMillis: 2047 },
      'Constrained election': { stable: true, downMillis: 1438 },
      Chain: { stable: true },
    },
  },
  { contender: COMPARED_PAXOS_BLE, guards: true, claims: null },
  {
    contender: COMPARED_RAFT,
    guards: false,
    claims: {
      'Quorum loss': {
        stable: false,
        downMillis: 1824,
        explanation:
          'Higher terms from the isolated nodes depose the leader, and the hub wins when its random timeout expires first. Nothing guarantees that. Raft also recovers in the authors’ own measurement.',
      },
      'Constrained election': { stable: false },
      Chain: {
        stable: false,
        explanation:
          'Under load the isolated node’s log falls behind, so it can depose the leader but cannot win. Sooner or later the hub wins. Every node hears the hub, so the elections end.',
      },
    },
  },
  {
    contender: COMPARED_RAFT,
    guards: true,
    claims: { 'Quorum loss': { stable: true, downMillis: 1548 }, 'Constrained election': { stable: false }, Chain: { stable: true } },
  },
];
