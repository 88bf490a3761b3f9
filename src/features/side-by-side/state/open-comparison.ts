// Opens and closes the side-by-side view. This module is part of the first load, so it holds only the request.
import { create } from 'zustand';
import type { EventNumber } from '../../../base/index.ts';
import type { ComparedRun, Pair } from '../../../core/compare/comparison.ts';
import { scopeToRun } from '../../../ui/state/runs/run-scope.ts';

export interface ComparisonButton {
  readonly label: string;
  /** The view stays open, unless `run` opens another run or calls `closeComparison`. */
  readonly run: () => void | Promise<unknown>;
}

/** A button beside the name of a side. */
export interface SideButton extends Pick<ComparisonButton, 'label'> {
  /** `event` is the number of events in the state that the side shows. It can be beyond the end of the side's run. */
  readonly run: (event: EventNumber) => void | Promise<unknown>;
}

/** A section of the summary. It is folded at first, unless it is the only content. */
export interface ComparisonSection {
  readonly title: string;
  /** The first cell of a row is its heading. */
  readonly table?: { readonly columns: readonly string[]; readonly rows: readonly (readonly string[])[] };
  readonly sentences?: readonly string[];
}

/** The texts that only the caller knows. They are plain data, because the projector window gets a copy. */
export interface ComparisonTexts {
  readonly title: string;
  /** The outcome of both runs, with the most important sentence first. */
  readonly verdict?: readonly string[];
  /** Sentences that are visible at every stop, such as an action that could not be repeated. */
  readonly warnings?: readonly string[];
  readonly sections?: readonly ComparisonSection[];
}

export interface ComparisonRequest extends ComparisonTexts {
  readonly runs: Pair<ComparedRun>;
  /** Shown beside the name of a side, such as "Open this branch". */
  readonly sideButtons?: Pair<SideButton | null>;
  /** Shown in the header. */
  readonly buttons?: readonly ComparisonButton[];
  /** Called once, when the view closes for any reason or another request replaces this one. */
  readonly onClose?: () => void;
}

export const useComparisonRequest = create<{ readonly request: ComparisonRequest | null }>()(() => ({ request: null }));

function replaceRequest(request: ComparisonRequest | null): void {
  const previous = useComparisonRequest.getState().request;
  useComparisonRequest.setState({ request });
  previous?.onClose?.();
}

/** Covers the page, including any open dialog, with the comparison. The open run does not change. */
export const openComparison = (request: ComparisonRequest): void => replaceRequest(request);

export const closeComparison = (): void => replaceRequest(null);

scopeToRun(closeComparison);
