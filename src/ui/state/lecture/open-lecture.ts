// The lecture with several parts that this page shows, whatever its source: this browser's list, a link, a web page or a course.
import { create } from 'zustand';
import { selectDisplayedRun, useRunState } from '../engine/run-state.ts';
import type { OpenRunResult } from '../runs/open-run.ts';
import type { DocumentStamp } from '../../../core/trace/document-stamp.ts';

export interface LecturePart {
  readonly title: string;
  /** The ID of the part's run. Null if the source has only a trace, which has not been opened yet. */
  readonly run: string | null;
}

export interface OpenLecture {
  readonly title: string;
  readonly parts: readonly LecturePart[];
  /** Set if the lecture is stored in this browser, where the user can edit it. */
  readonly storedId?: string;
  /** The stamp of the file from which a lecture that is not stored has come. */
  readonly stamp?: DocumentStamp | undefined;
  /** Opens a part's run at any position, and reports a failure in a notice. Callers use `openPart`. */
  readonly openRun: (index: number) => Promise<OpenRunResult>;
  /** Resolves to a part's teacher copy. Rejects with a message for the user. Callers use `collectLecture`. */
  readonly readTrace: (index: number, isForLink: boolean) => Promise<string>;
}

export interface OpenPart {
  readonly lecture: OpenLecture;
  readonly index: number;
}

/** The lecture stays open while the teacher opens another run, which may become its next part. */
export const useOpenLecture = create<{ readonly lecture: OpenLecture | null }>()(() => ({ lecture: null }));

function findPart(lecture: OpenLecture | null, run: string | undefined): OpenPart | null {
  const index = lecture?.parts.findIndex((part) => part.run === run) ?? -1;
  return lecture === null || index === -1 ? null : { lecture, index };
}

/** Returns null unless the open run is a part of the open lecture. */
export const getOpenPart = (): OpenPart | null => findPart(useOpenLecture.getState().lecture, useRunState.getState().run?.id);

export function useOpenPart(): OpenPart | null {
  const run = useRunState((state) => selectDisplayedRun(state)?.id);
  return findPart(useOpenLecture().lecture, run);
}
