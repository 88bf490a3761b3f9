// The state of the open editor. Its document survives a reload of the tab, and stays with the editor's runs after a restart. The results
// are computed again.
import * as v from 'valibot';
import { create } from 'zustand';
import type { RuleFunctionName } from '../../../consensus/rule-code.ts';
import type { StepPosition } from '../../../core/view/board/step.ts';
import { LatestJobController } from '../../../runtime/jobs/job-slot.ts';
import { readLocalJson, writeLocalJson } from '../../../ui/state/persistence/local-storage.ts';
import { scopeToRun } from '../../../ui/state/runs/run-scope.ts';
import type { DraftCheck } from '../job/check-draft.ts';
import { LEVELS } from '../model/ladder/levels.ts';
import { readDraft, saveDraftNow } from './drafts.ts';
import { useEditorNavigation } from './editor-navigation.ts';

const STORAGE_KEY = 'synod editor';

const LevelIdSchema = v.picklist(LEVELS.map(({ id }) => id));

const DocumentSchema = v.object({
  /** `imported` is the code of a file, or of a run that no draft matches. */
  kind: v.picklist(['ladder', 'assignment', 'free', 'imported']),
  title: v.string(),
  draftKey: v.string(),
  /** The source until the first edit, and after a reset. */
  initialSource: v.string(),
  levelIds: v.array(LevelIdSchema),
  /** Null without levels, and after the last level. Check then tests all properties. */
  levelId: v.nullable(LevelIdSchema),
  oneValue: v.boolean(),
  /** The run to which closing the editor returns. `trace` is its only copy if the browser stores no runs. */
  origin: v.nullable(v.object({ id: v.string(), title: v.string(), trace: v.nullable(v.string()) })),
});
export type EditorDocument = v.InferOutput<typeof DocumentSchema>;

const StoredStateSchema = v.object({ lastDocument: v.nullable(DocumentSchema), ownRun: v.nullable(v.string()) });

const RUN_DOCUMENTS_KEY = 'synod editor runs';
const MAX_RUN_DOCUMENTS = 10;
/** The documents that the editor's runs were made from, latest first. */
const RunDocumentsSchema = v.fallback(v.array(v.object({ run: v.string(), document: DocumentSchema })), []);

const readRunDocuments = (): v.InferOutput<typeof RunDocumentsSchema> => v.parse(RunDocumentsSchema, readLocalJson(RUN_DOCUMENTS_KEY));

export const findRunDocument = (runId: string | undefined): EditorDocument | undefined =>
  readRunDocuments().find(({ run }) => run === runId)?.document;

/** Drops an origin's trace, which may be large and exists only if the browser stores no runs. */
function writeRunDocument(run: string, document: EditorDocument): void {
  const entry = { run, document: { ...document, origin: document.origin?.trace === null ? document.origin : null } };
  const others = readRunDocuments().filter((other) => other.run !== run && other.run !== useEditorNavigation.getState().replacedRun);
  writeLocalJson(RUN_DOCUMENTS_KEY, [entry, ...others].slice(0, MAX_RUN_DOCUMENTS));
}

export interface CursorRequest {
  /** A function or a line. */
  readonly target: RuleFunctionName | number;
  readonly takesFocus: boolean;
}

/** The notable positions in the run of a check. */
export interface RunPositions {
  readonly branch: number;
  readonly start: StepPosition;
  readonly wrongCall: StepPosition | undefined;
  readonly end: StepPosition;
}

interface CheckState {
  readonly check: DraftCheck | null;
  readonly isChecking: boolean;
  /** Why the job failed. Errors of the code are part of `check`. */
  readonly jobError: string | null;
  /** Null unless the board shows the run of `check`. */
  readonly positions: RunPositions | null;
  /** True from the opening of a level until the user has seen what goes wrong. The result stays hidden until then. */
  readonly isIntroducing: boolean;
  /** Whether the ladder's ending replaces the code. The final check must have found nothing. */
  readonly isEndingShown: boolean;
}

interface EditorState extends CheckState {
  /** The open document, or the one that was closed last. */
  readonly lastDocument: EditorDocument | null;
  /** The ID of the run that the editor opened last. */
  readonly ownRun: string | null;
  readonly cursorRequest: CursorRequest | null;
  /** The source when the document or level was opened. A check of other code is an attempt. */
  readonly openedSource: string;
  /** True from the opening of a level until the first attempt or hint. */
  readonly isRuleWithheld: boolean;
}

export const NO_CHECK: CheckState = {
  check: null,
  isChecking: false,
  jobError: null,
  positions: null,
  isIntroducing: false,
  isEndingShown: false,
};

export const useEditor = create<EditorState>()(() => ({
  ...NO_CHECK,
  ...v.parse(v.fallback(StoredStateSchema, { lastDocument: null, ownRun: null }), readLocalJson(STORAGE_KEY, 'sessionStorage')),
  cursorRequest: null,
  openedSource: '',
  isRuleWithheld: false,
}));

useEditor.subscribe(({ lastDocument, ownRun }, before) => {
  if (lastDocument === before.lastDocument && ownRun === before.ownRun) return;
  writeLocalJson(STORAGE_KEY, { lastDocument, ownRun }, 'sessionStorage');
  if (lastDocument === null || ownRun === null) return;
  // A level opens no run of its own if the draft does not compile.
  if (ownRun !== before.ownRun || findRunDocument(ownRun)?.draftKey === lastDocument.draftKey) writeRunDocument(ownRun, lastDocument);
});

export const checkJob = new LatestJobController();

/** Any run that the editor has not opened itself closes it. */
export const editorScope = scopeToRun(closeEditor);

export function closeEditor(): void {
  checkJob.cancel();
  saveDraftNow();
  useEditorNavigation.setState({ isOpen: false }, true);
}

/** The editor must be open. */
export const currentDocument = (): EditorDocument => useEditor.getState().lastDocument!;

export const sourceOf = ({ draftKey, initialSource }: EditorDocument): string => readDraft(draftKey) ?? initialSource;

export const revealRule = (): void => useEditor.setState({ isRuleWithheld: false });

export const focusCode = (target: CursorRequest['target']): void =>
  useEditor.setState({ cursorRequest: { target, takesFocus: true }, isIntroducing: false, isEndingShown: false });
