// Factories for background workers. The entry point registers them, because a standalone page embeds its workers. Part of the initial
// bundle, so keep it small.
import type { FromExplore, ToExplore } from '../../features/explore/job/explore-protocol.ts';
import type { ExportRequest, FromExporter } from '../../features/export/job/export-protocol.ts';
import type { FromGrading, ToGrading } from '../../features/homework/job/grading-protocol.ts';
import type { FromMeasure, ToMeasure } from '../../features/sweep/job/measure-protocol.ts';
import type { FromRescue, ToRescue } from '../../features/runs/job/rescue-protocol.ts';
import type { FromSearch, ToSearch } from '../../features/search/job/search-protocol.ts';
import type { FromWhatIf, ToWhatIf } from '../../features/what-if/job/what-if-protocol.ts';

/** The subset of `Worker` that background jobs use. */
export interface SideWorker<To, From> {
  postMessage(message: To): void;
  terminate(): void;
  onmessage: ((event: MessageEvent<From>) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
}

export type SearchWorker = SideWorker<ToSearch, FromSearch>;
export type ExportWorker = SideWorker<ExportRequest, FromExporter>;
export type ExploreWorker = SideWorker<ToExplore, FromExplore>;
export type MeasureWorker = SideWorker<ToMeasure, FromMeasure>;
export type GradingWorker = SideWorker<ToGrading, FromGrading>;
export type RescueWorker = SideWorker<ToRescue, FromRescue>;
export type WhatIfWorker = SideWorker<ToWhatIf, FromWhatIf>;

interface Makers {
  readonly search: () => SearchWorker;
  readonly export: () => ExportWorker;
  readonly measure: () => MeasureWorker;
  /** Null if the page does not store runs. */
  readonly rescue: (() => RescueWorker) | null;
  readonly explore: () => ExploreWorker;
  readonly grade: () => GradingWorker;
  readonly whatIf: () => WhatIfWorker;
}

const given: { makers: Makers | null } = { makers: null };

export function worksWith(makers: Makers): void {
  given.makers = makers;
}

function makers(): Makers {
  if (given.makers === null) throw new Error('This page has no workers.');
  return given.makers;
}

export const makeSearchWorker = (): SearchWorker => makers().search();
export const makeExportWorker = (): ExportWorker => makers().export();
export const makeMeasureWorker = (): MeasureWorker => makers().measure();
export const makeRescueWorker = (): RescueWorker | null => makers().rescue?.() ?? null;
export const makeExploreWorker = (): ExploreWorker => makers().explore();
export const makeGradingWorker = (): GradingWorker => makers().grade();
export const makeWhatIfWorker = (): WhatIfWorker => makers().whatIf();
