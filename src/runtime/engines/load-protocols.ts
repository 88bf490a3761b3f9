// Loads the protocol code that a thread starts without. The engine worker starts with only Multi-Paxos, and the page can run no protocol.
import type { Run } from '../../core/history/run.ts';
import type { InputJournalEntry, RunHeader } from '../../core/sim/types.ts';
import { UserFacingError } from '../host/rejected-error.ts';
import { isOldEngine } from '../../core/sim/engines.ts';
import { loadOldRuns } from './load-old-runs.ts';
import { DEFAULT_PROTOCOL } from '../../core/sim/protocol/protocol-registry.ts';
import { loadSandboxIfNeeded } from '../sandbox/load-sandbox.ts';
import { hasGoalLine } from '../../core/scenario/find-assignment.ts';

export function throwLoadError(cause: unknown): never {
  throw new UserFacingError('A part of the simulator could not be loaded. Check the network connection, and reload the page.', { cause });
}

/** Loads what any run of the current engine needs. Rejects with a message for the user if the file cannot be loaded. */
export async function loadProtocols(): Promise<void> {
  await import('../../protocols/register/current-engine.ts').catch(throwLoadError);
}

/** Prepares the engine worker for a run. Loads nothing for a Multi-Paxos run of the current engine with empty disks, no clients and no rule code. */
export async function loadCodeForRun({ config, disks }: RunHeader): Promise<void> {
  const needsProtocols = config.protocol !== DEFAULT_PROTOCOL || config.oneValue || config.clients > 0 || disks !== undefined;
  await Promise.all([isOldEngine(config.engine) && loadOldRuns(), loadSandboxIfNeeded(config), needsProtocols && loadProtocols()]);
}

const startsClients = ({ input }: InputJournalEntry): boolean => input.kind === 'set' && input.field === 'clients' && input.value !== 0;

/** Like `loadCodeForRun`, but also loads what the run's inputs and bookmarks need. A stored run can resume before the second stage has loaded. */
export async function loadCodeForStoredRun({ header, journal, bookmarks }: Pick<Run, 'header' | 'journal' | 'bookmarks'>): Promise<void> {
  const hasClients = [...journal.values()].some((entries) => entries.some(startsClients));
  const hasAssignment = bookmarks.some(({ text }) => hasGoalLine(text));
  await Promise.all([loadCodeForRun(header), (hasClients || hasAssignment) && loadProtocols()]);
}
