// Messages of the worker that reads and writes stored runs without an engine. Each worker answers one request.
import type { ExportedRuns, ImportedRuns } from '../../../runtime/storage/run-backup.ts';

export type RescueRequest =
  /** Exports a run as a trace file. Null selects the most recently used run. */
  | { readonly type: 'trace'; readonly run: string | null }
  /** Exports a run as a backup record. Null selects all runs. */
  | { readonly type: 'export'; readonly run: string | null }
  | { readonly type: 'import'; readonly records: readonly unknown[] };

export interface RescueReplies {
  trace: { readonly name: string; readonly text: string };
  export: ExportedRuns;
  import: ImportedRuns;
}

/** `home` is the path of the page's folder. */
export type RescueWorkerRequest = RescueRequest & { readonly home: string };

export type RescueWorkerReply<Type extends keyof RescueReplies = keyof RescueReplies> = RescueReplies[Type] | { readonly error: string };
