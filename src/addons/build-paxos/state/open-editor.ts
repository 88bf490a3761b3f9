// The ways into the editor, and the way out.
import { errorMessageOf, errorResult, formatInteger, jsonChecksum, type Result } from '../../../base/index.ts';
import type { RuleFunctionName } from '../../../consensus/rule-code.ts';
import { REFERENCE_FUNCTIONS } from '../../../core/rule-code/reference.ts';
import { MAX_SOURCE_LENGTH } from '../../../runtime/sandbox/limits.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { getItems } from '../../../ui/state/content/item-access.ts';
import { showNotice } from '../../../ui/state/page/notices.ts';
import { openTraceFile, showImportError } from '../../../ui/state/runs/open-file.ts';
import { openStoredRun, type OpenRunResult } from '../../../ui/state/runs/open-run.ts';
import { pausePlayback } from '../../../ui/state/playback/playback.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { usePseudocodeVisibility } from '../../../ui/state/playback/step-playback.ts';
import { leaveLesson, selectPhoneLessonTab, useUiState } from '../../../ui/state/ui-state.ts';
import { findLevel, LADDER_ID, LEVELS, startingSource } from '../model/ladder/levels.ts';
import { readDraft, replaceDraft, writeDraft } from './drafts.ts';
import { useEditorNavigation } from './editor-navigation.ts';
import { replaceOwnRun } from './editor-runs.ts';
import {
  checkJob,
  closeEditor,
  currentDocument,
  findRunDocument,
  focusCode,
  NO_CHECK,
  sourceOf,
  useEditor,
  type EditorDocument,
} from './editor-store.ts';
import { findRuleFunction } from './find-functions.ts';
import { isLevelPassed } from './level-progress.ts';
import { runCheck } from './run-check.ts';
import { afterTransitions } from '../../../ui/state/playback/transitions.ts';
import { currentMode } from '../../../ui/state/engine/run-mode.ts';
import { getPermissions } from '../../../ui/state/page/permissions.ts';

const MAX_BYTES_PER_CHARACTER = 4;
const FREE_DRAFT_KEY = 'free';
/** The address of every document that is not a level of the ladder. It reopens the tab's last document. */
const DRAFT_ADDRESS = 'draft';

async function openDocument(document: EditorDocument): Promise<void> {
  const level = findLevel(document.levelId ?? '');
  checkJob.cancel();
  leaveLesson();
  usePseudocodeVisibility.setState({ isShown: false });
  useUiState.setState({ view: 'guided', drawer: null, phoneTab: 'lesson' });
  useEditor.setState({
    ...NO_CHECK,
    lastDocument: document,
    cursorRequest: { target: level?.functionName ?? 1, takesFocus: false },
    openedSource: sourceOf(document),
    isRuleWithheld: level !== undefined,
  });
  useEditorNavigation.setState({ isOpen: true });
  await Promise.all([pausePlayback(), document.levelIds.length > 0 && runCheck({ opensLevel: true })]);
  // An earlier change of the address would be recorded in the previous run's history entry.
  if (useEditorNavigation.getState().isOpen && currentDocument() === document)
    useEditorNavigation.setState({ address: (document.kind === 'ladder' && document.levelId) || DRAFT_ADDRESS });
}

/** Null opens the ending. The ladder's starting code has the earlier levels repaired, so that a link can open any level. */
export function openLevel(document: EditorDocument, levelId: string | null): Promise<void> {
  const { kind, levelIds } = document;
  const brokenLevels = kind === 'ladder' && levelId !== null ? levelIds.slice(levelIds.indexOf(levelId)) : levelIds;
  return openDocument({ ...document, levelId, initialSource: startingSource(brokenLevels) });
}

export const findUnfinishedLevel = ({ draftKey, levelIds }: EditorDocument): string | null =>
  levelIds.find((id) => !isLevelPassed(getItems('progress'), draftKey, id)) ?? null;

const LADDER: EditorDocument = {
  kind: 'ladder',
  title: 'Build Paxos',
  draftKey: LADDER_ID,
  initialSource: '',
  levelIds: LEVELS.map(({ id }) => id),
  levelId: null,
  oneValue: false,
  origin: null,
};

export const openLadder = (levelId?: string): Promise<void> => openLevel(LADDER, levelId ?? findUnfinishedLevel(LADDER));

interface AssignedLevels extends Pick<EditorDocument, 'draftKey' | 'title'> {
  readonly levelIds: readonly string[];
}

/** Closing the editor returns to the open run, which holds the assignment. */
export async function openAssignmentEditor({ draftKey, title, levelIds }: AssignedLevels): Promise<void> {
  const ordered = LADDER.levelIds.filter((id) => levelIds.includes(id));
  const document: EditorDocument = { ...LADDER, kind: 'assignment', draftKey, title, levelIds: ordered, origin: await captureOrigin() };
  await openLevel(document, findUnfinishedLevel(document) ?? ordered.at(-1) ?? null);
}

async function captureOrigin(): Promise<EditorDocument['origin']> {
  const { run } = useRunState.getState();
  if (run === null) return null;
  return { id: run.id, title: run.title, trace: getPermissions().mayReopenRun ? null : (await engine.request('save')).text };
}

async function openWithoutLevels(fields: Pick<EditorDocument, 'kind' | 'title' | 'draftKey' | 'initialSource'>): Promise<void> {
  await openDocument({ ...fields, levelIds: [], levelId: null, oneValue: currentMode().config.oneValue, origin: await captureOrigin() });
}

/** The source identifies the draft, so opening the same code again offers the user's edits as another version. */
function openImportedCode(title: string, source: string): Promise<void> {
  const initialSource = source.replace(/\r\n?/g, '\n');
  const draftKey = `imported-${jsonChecksum(initialSource)}`;
  if (readDraft(draftKey) !== null) replaceDraft(draftKey, initialSource, initialSource);
  return openWithoutLevels({ kind: 'imported', title, draftKey, initialSource });
}

export async function openCodeFile(file: File): Promise<OpenRunResult> {
  const read = await readCodeFile(file).catch((error: unknown) => errorResult(errorMessageOf(error)));
  if (read.ok) await openImportedCode(file.name, read.value);
  else showImportError(read.error);
  return read;
}

async function readCodeFile(file: File): Promise<Result<string>> {
  const { name } = file;
  const tooLong = errorResult(`${name} is longer than the limit of ${formatInteger(MAX_SOURCE_LENGTH)} characters for code.`);
  if (file.size > MAX_SOURCE_LENGTH * MAX_BYTES_PER_CHARACTER) return tooLong;
  const { decodeSourceFile } = await import('../../../runtime/files/file-text.ts');
  const decoded = decodeSourceFile(new Uint8Array(await file.arrayBuffer()), name);
  return decoded.ok && decoded.value.length > MAX_SOURCE_LENGTH ? tooLong : decoded;
}

/** Opens the code of the open run, or else the free draft. A missing function `name` is added with the built-in rule. */
export async function editRules(name?: RuleFunctionName): Promise<void> {
  if (!useEditorNavigation.getState().isOpen) await openCodeOfRun(name ?? 'onAccept');
  if (!useEditorNavigation.getState().isOpen) return;
  const document = currentDocument();
  const source = sourceOf(document);
  if (name !== undefined && document.levelIds.length === 0 && findRuleFunction(source, name) === undefined)
    writeDraft(document.draftKey, `${source.trimEnd()}\n\n${REFERENCE_FUNCTIONS[name]}\n`.trimStart());
  usePseudocodeVisibility.setState({ isShown: false });
  selectPhoneLessonTab();
  focusCode(name ?? findLevel(document.levelId ?? '')?.functionName ?? 1);
}

function openCodeOfRun(name: RuleFunctionName): Promise<void> {
  const { frame, run } = useRunState.getState();
  const { lastDocument, ownRun } = useEditor.getState();
  const source = frame?.config.rules?.source;
  if (lastDocument !== null && source !== undefined && run?.id === ownRun) return openDocument(lastDocument);
  const document = findRunDocument(run?.id);
  if (document !== undefined && run !== null) {
    useEditor.setState({ lastDocument: document, ownRun: run.id });
    return openDocument(document);
  }
  if (source === readDraft(LADDER_ID)) return openLadder();
  if (source !== undefined && source !== readDraft(FREE_DRAFT_KEY)) return openImportedCode('The code of this run', source);
  return openWithoutLevels({ kind: 'free', title: 'Your code', draftKey: FREE_DRAFT_KEY, initialSource: `${REFERENCE_FUNCTIONS[name]}\n` });
}

/** Handles `#build=LEVEL`. */
export async function openEditorLink(address: string): Promise<boolean> {
  if (address === useEditorNavigation.getState().address) return true;
  const { lastDocument } = useEditor.getState();
  if (address === DRAFT_ADDRESS) await (lastDocument === null ? editRules() : openDocument(lastDocument));
  else {
    const level = findLevel(address);
    await openLadder(level?.id);
    if (address !== '' && level === undefined)
      showNotice({ id: 'address', title: `Build Paxos has no level “${address}”`, text: 'It continues where you left off.' });
  }
  return true;
}

/** Closes the editor, and returns to the run from which it was opened. */
export async function leaveEditor(): Promise<void> {
  const { origin, kind } = currentDocument();
  const { positions } = useEditor.getState();
  closeEditor();
  await afterTransitions(() => Promise.resolve()); // A check may still be opening its run.
  // A cluster that runs the user's code stays open.
  if (origin === null || origin.id === useRunState.getState().run?.id || (kind !== 'assignment' && positions === null)) return;
  const { id, title, trace } = origin;
  await replaceOwnRun(() => (trace === null ? openStoredRun(id, title) : openTraceFile({ name: title, text: trace })));
}
