// Whether the user is editing the run's lecture, or following its selected steps.
import { create } from 'zustand';
import { bookmarkAt, findAdjacentBookmark } from './bookmark-queries.ts';
import { useInstructionPanel } from '../feature-registry.ts';
import { scopeToRun } from '../runs/run-scope.ts';
import { useRunState, type RunState } from '../engine/run-state.ts';
import { getOpenPart, type OpenPart } from './open-lecture.ts';
import { useUiState } from '../ui-state.ts';
import { usePermission } from '../page/permissions.ts';

interface CaptionEditorState {
  /** True from the command that opens the editor until Done. The lecture's drawer also shows the editor. */
  readonly isOpen: boolean;
  readonly needsFocus: boolean;
  /** On a phone the editor replaces the list of steps, and Done brings it back. */
  readonly returnsToList: boolean;
}

export const useCaptionEditor = create<CaptionEditorState>()(() => ({ isOpen: false, needsFocus: false, returnsToList: false }));

export const closeCaptionEditor = (): void => useCaptionEditor.setState({ isOpen: false, needsFocus: false, returnsToList: false });
scopeToRun(closeCaptionEditor);

/** Any run may be a student copy. So the editor shows the answers to open questions only after the user has asked for them or written one. */
const useEditorAnswers = create<{ readonly isShown: boolean }>()(() => ({ isShown: false }));

export const setEditorShowsAnswers = (isShown: boolean): void => useEditorAnswers.setState({ isShown });
scopeToRun(() => setEditorShowsAnswers(false));

/** The presenter's window shows the answers anyway. */
export const editorShowsAnswers = (lecture = useUiState.getState().lecture, { isShown } = useEditorAnswers.getState()): boolean =>
  lecture === 'desk' || isShown;

export function useEditorShowsAnswers(): boolean {
  const lecture = useUiState((ui) => ui.lecture);
  return editorShowsAnswers(lecture, useEditorAnswers());
}

/** Whether the editor takes the caption's place. The drawer alone does not replace the caption of a lesson or an assignment. */
export function useIsEditingCaption(): boolean {
  const { isOpen } = useCaptionEditor();
  const hasDrawer = useUiState((ui) => ui.drawer === 'notes' && ui.view === 'guided' && !ui.embed);
  const hasPanel = useInstructionPanel() !== null;
  return usePermission('mayEditRun') && (isOpen || (hasDrawer && !hasPanel));
}

type RunAndFrame = Pick<RunState, 'run' | 'frame'>;

/** While the user edits a lecture or follows a lesson, Next and Back reach every step of the run. */
const showsWholeRun = (ui = useUiState.getState(), editor = useCaptionEditor.getState()): boolean =>
  ui.lecture === 'off' && (editor.isOpen || (ui.drawer === 'notes' && !ui.embed) || ui.lesson !== '');

/** Whether Next (1) or Back (-1) can lead from the open run to another part of its lecture. */
export const leadsToOtherPart = (direction: 1 | -1, part: OpenPart | null = getOpenPart()): boolean =>
  part?.lecture.parts[part.index + direction] !== undefined && !showsWholeRun();

/** Whether Next and Back skip the steps that are not selected. They do not while editing, or beyond the branch's last bookmark. */
export function isFollowingSelection(
  { run, frame }: RunAndFrame,
  ui = useUiState.getState(),
  editor = useCaptionEditor.getState(),
): boolean {
  if (run?.lecture !== 'bookmarks' || frame === null || showsWholeRun(ui, editor)) return false;
  return (bookmarkAt(run, frame) ?? findAdjacentBookmark(run, frame, 1)) !== undefined;
}

export function useIsFollowingSelection(): boolean {
  const [ui, editor] = [useUiState(), useCaptionEditor()];
  return useRunState((state) => isFollowingSelection(state, ui, editor));
}
