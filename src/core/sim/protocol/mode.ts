// A mode is one way to run a protocol: with a replicated log, or for one value. Shared code asks the mode what it supports, and does not
// test which mode it is.
import type { ConfigFieldName } from '../config/fields.ts';
import type { ProtocolName } from './protocol-registry.ts';
import type { ProtocolHelp } from './protocol-texts.ts';
import type { Terms } from '../../../base/index.ts';

export type ModeId = 'log' | 'one-value';

interface Capabilities {
  /** Nodes choose a sequence of entries, which they apply, fetch from each other and compact. */
  readonly hasLog: boolean;
  /** Clients send commands and wait for replies. */
  readonly hasClients: boolean;
  /** Nodes elect a leader, which sends heartbeats. */
  readonly hasLeader: boolean;
  /** Each node is an acceptor, a proposer or a learner, and the user makes nodes propose values. `nodes` counts only the acceptors. */
  readonly hasProposers: boolean;
  /** Nodes can join and leave the cluster during a run. */
  readonly hasMembershipChanges: boolean;
  /** The other protocols have this mode too, so they can run with the same settings. */
  readonly hasProtocolChoice: boolean;
  /** The story is one run that scripts continue. Otherwise, each chapter is a scenario. */
  readonly hasScriptedStory: boolean;
}

export type Capability = keyof Capabilities;

/** Look up a run's mode with `modeOf`. */
export interface Mode extends Capabilities {
  /** The key for tables of content that loads on demand, such as example scenarios. */
  readonly id: ModeId;
  /** The stored settings that select this mode. */
  readonly config: { readonly protocol: ProtocolName; readonly oneValue: boolean };
  /** The protocol's settings that this mode does not read. */
  readonly unusedSettings: readonly ConfigFieldName[];
  /** The ID of the built-in scenario that tells the opening story in this mode. */
  readonly storyScenarioId: string;
  /** The ID of the built-in scenario about load, which the opening story offers at its end. */
  readonly loadScenarioId?: string;
  /** The terms and the help texts follow the current notation. */
  readonly terms: Terms;
  readonly help: ProtocolHelp;
  /** `ring` draws the nodes beside their logs. `roles` groups them by role beside a message diagram, and is in the second stage. */
  readonly board: 'ring' | 'roles';
  /** The label of each view of the board. A mode without a chart draws `both` in its place. */
  readonly views: Readonly<Record<'both' | 'records' | 'cluster' | 'log' | 'space-time', string>> & { readonly chart?: string };
  /** What “New run” opens: a built-in scenario, or else five nodes with a leader. */
  readonly newRun: { readonly description: string; readonly scenarioId?: string };
  /** The section of the user guide that Help offers instead of the protocol's glossary. */
  readonly guidePage?: string;
}

/** The part of the log mode that all protocols share. */
export const LOG_MODE: Omit<Mode, 'config' | 'unusedSettings' | 'storyScenarioId' | 'terms' | 'help'> = {
  id: 'log',
  hasLog: true,
  hasClients: true,
  hasLeader: true,
  hasProposers: false,
  hasMembershipChanges: true,
  hasProtocolChoice: true,
  hasScriptedStory: true,
  board: 'ring',
  views: {
    both: 'Cluster and log',
    records: 'Cluster and records',
    cluster: 'Cluster',
    log: 'Log',
    'space-time': 'Space–time diagram',
    chart: 'Load',
  },
  newRun: { description: 'Five nodes and a leader. You add the commands and faults.' },
};

/** Whether the mode offers an item, such as a command, that may require a capability. */
export const modeSupports = (mode: Mode, required: Capability | undefined): boolean => required === undefined || mode[required];
