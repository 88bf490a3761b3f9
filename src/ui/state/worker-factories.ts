// Factories for background workers. The entry point registers them, because a standalone page embeds its workers. Part of the initial
// bundle, so keep it small.
import type { ExploreWorkerMessage, ExploreWorkerRequest } from '../../features/explore/job/explore-types.ts';
import type { ExportRequest, ExportWorkerMessage } from '../../features/export/job/export-types.ts';
import type { GradingWorkerMessage, GradingRequest } from '../../features/homework/job/grading-types.ts';
import type { MeasureWorkerMessage, MeasureWorkerRequest } from '../../features/sweep/job/measure-protocol.ts';
import type { RescueWorkerReply, RescueWorkerRequest } from '../../features/runs/job/rescue-protocol.ts';
import type { SearchWorkerMessage, SearchWorkerRequest } from '../../features/search/job/search-types.ts';
import type { WhatIfWorkerMessage, WhatIfWorkerRequest } from '../../features/what-if/job/what-if-types.ts';

/** The subset of `Worker` that background jobs use. */
export interface BackgroundWorker<To, From> {
  postMessage(message: To): void;
  terminate(): void;
  onmessage: ((event: MessageEvent<From>) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
}

export type SearchWorker = BackgroundWorker<SearchWorkerRequest, SearchWorkerMessage>;
export type ExportWorker = BackgroundWorker<ExportRequest, ExportWorkerMessage>;
export type ExploreWorker = BackgroundWorker<ExploreWorkerRequest, ExploreWorkerMessage>;
export type MeasureWorker = BackgroundWorker<MeasureWorkerRequest, MeasureWorkerMessage>;
export type GradingWorker = BackgroundWorker<GradingRequest, GradingWorkerMessage>;
export type RescueWorker = BackgroundWorker<RescueWorkerRequest, RescueWorkerReply>;
export type WhatIfWorker = BackgroundWorker<WhatIfWorkerRequest, WhatIfWorkerMessage>;

interface WorkerFactories {
  readonly search: () => SearchWorker;
  readonly export: () => ExportWorker;
  readonly measure: () => MeasureWorker;
  /** Null if the page does not store runs. */
  readonly rescue: (() => RescueWorker) | null;
  readonly explore: () => ExploreWorker;
  readonly grade: () => GradingWorker;
  readonly whatIf: () => WhatIfWorker;
}

const registry: { factories: WorkerFactories | null } = { factories: null };

export function setWorkerFactories(makers: WorkerFactories): void {
  registry.factories = makers;
}

function factories(): WorkerFactories {
  if (registry.factories === null) throw new Error('This page has no workers.');
  return registry.factories;
}

export const makeSearchWorker = (): SearchWorker => factories().search();
export const makeExportWorker = (): ExportWorker => factories().export();
export const makeMeasureWorker = (): MeasureWorker => factories().measure();
export const makeRescueWorker = (): RescueWorker | null => factories().rescue?.() ?? null;
export const makeExploreWorker = (): ExploreWorker => factories().explore();
export const makeGradingWorker = (): GradingWorker => factories().grade();
export const makeWhatIfWorker = (): WhatIfWorker => factories().whatIf();
