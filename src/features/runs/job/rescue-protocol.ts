// Messages of the worker that reads and writes stored runs without an engine. Each worker answers one request.
import type { ExportedRuns, ImportedRuns } from '../../../runtime/storage/run-backup.ts';

export type RescueRequest =
  /** A run as a trace file. Null: the run used last. */
  | { readonly type: 'trace'; readonly run: string | null }
  /** A run as a backup record. Null: all runs. */
  | { readonly type: 'export'; readonly run: string | null }
  | { readonly type: 'import'; readonly records: readonly unknown[] };

export interface RescueReplies {
  trace: { readonly name: string; readonly text: string };
  export: ExportedRuns;
  import: ImportedRuns;
}

/** `home`: the path of the page's folder. */
export type ToRescue = RescueRequest & { readonly home: string };

export type FromRescue<Type extends keyof RescueReplies = keyof RescueReplies> = RescueReplies[Type] | { readonly error: string };
