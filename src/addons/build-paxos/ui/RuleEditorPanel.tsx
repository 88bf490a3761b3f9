// The panel beside the board: the level's task, the editor, the result of Check, and the next action.
import { useEffect, useMemo } from 'react';
import { Download, RotateCcw, X } from 'lucide-react';
import { Button, ToolButton } from '../../../ui/kit/Button.tsx';
import { Panel } from '../../../ui/kit/Panel.tsx';
import { downloadText } from '../../../ui/state/sharing/download.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { discardOtherVersion, replaceDraft, useDraft, useOtherVersions, writeDraft } from '../state/drafts.ts';
import { useEditor, type EditorDocument } from '../state/editor-store.ts';
import { leaveEditor } from '../state/open-editor.ts';
import { runCheck } from '../state/run-check.ts';
import { CheckResult } from './CheckResult.tsx';
import { CodeEditor } from './CodeEditor.tsx';
import type { LineMark } from './editor-extensions.ts';
import { EditorActions } from './EditorActions.tsx';
import { LadderEnding } from './LadderEnding.tsx';
import { LevelList } from './LevelList.tsx';
import { TaskDescription } from './TaskDescription.tsx';
import './rule-editor.css';

interface DraftProps {
  readonly document: EditorDocument;
  readonly source: string;
}

export function RuleEditorPanel() {
  const document = useEditor((s) => s.lastDocument)!;
  const cursorRequest = useEditor((s) => s.cursorRequest);
  const isEndingShown = useEditor((s) => s.isEndingShown);
  const { draftKey, levelId, levelIds } = document;
  const source = useDraft(draftKey) ?? document.initialSource;
  const marks = useLineMarks(source);
  useCheckShortcut();
  const edit = (edited: string): void => {
    writeDraft(draftKey, edited);
    useEditor.setState({ isIntroducing: false });
  };
  return (
    <Panel
      className="rule-editor"
      title={document.title}
      note={levelIds.length > 1 && <LevelList document={document} />}
      actions={<DraftTools document={document} source={source} />}
      flush
    >
      {isEndingShown ? (
        <LadderEnding />
      ) : (
        <>
          <div className="rule-editor-content">
            <TaskDescription key={`${draftKey} ${levelId}`} document={document} />
            <OtherVersion document={document} source={source} />
            <CodeEditor key={draftKey} source={source} marks={marks} cursorRequest={cursorRequest} onChange={edit} />
            <CheckResult document={document} source={source} />
          </div>
          <EditorActions document={document} source={source} />
        </>
      )}
    </Panel>
  );
}

/** The shortcut also works while the board's controls have the focus. */
function useCheckShortcut(): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || event.repeat) return;
      if (event.target instanceof Element && event.target.closest('[role=dialog], input, textarea') !== null) return;
      event.preventDefault();
      void runCheck();
    };
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, []);
}

/** Marks the lines of the current step and of the check's errors, each only while the draft equals the code that they refer to. */
function useLineMarks(source: string): readonly LineMark[] {
  const check = useEditor((s) => (s.check?.source === source ? s.check : null));
  // The step before the start of a check's run would draw attention to an unrelated function.
  const startEvent = useEditor((s) => s.positions?.start.event);
  const isChecking = useEditor((s) => s.isChecking);
  const calls = useRunState(({ frame }) =>
    frame?.config.rules?.source === source && frame.event !== startEvent && !isChecking ? frame.board?.recentStep?.calls : undefined,
  );
  return useMemo(() => {
    const marks = new Map<number, LineMark>();
    const wrongCalls = calls?.filter(({ isWrong }) => isWrong) ?? [];
    for (const { call, isWrong } of wrongCalls.length > 0 ? wrongCalls : (calls ?? []))
      for (const line of call.lines) marks.set(line, { line, kind: isWrong ? 'wrong' : 'executed' });
    for (const { line, message } of check?.warnings ?? []) marks.set(line, { line, kind: 'warning', message });
    for (const { line, message } of check?.problems.flatMap((problem) => (problem.kind === 'failure' ? problem.failure : [])) ?? [])
      if (line !== null) marks.set(line, { line, kind: 'error', message });
    return [...marks.values()];
  }, [calls, check]);
}

function DraftTools({ document: { kind, draftKey, initialSource }, source }: DraftProps) {
  const isEndingShown = useEditor((s) => s.isEndingShown);
  return (
    <>
      <ToolButton
        icon={RotateCcw}
        label="Reset the code"
        disabled={source === initialSource || isEndingShown}
        onClick={() => replaceDraft(draftKey, initialSource, initialSource)}
      />
      <ToolButton icon={Download} label="Download rules.js" onClick={() => downloadText('rules.js', source, 'text/javascript')} />
      <ToolButton
        icon={X}
        label={kind === 'assignment' ? 'Back to the assignment' : 'Close the editor'}
        onClick={() => void leaveEditor()}
      />
    </>
  );
}

/** Restoring a version keeps the present one in its place. The versions take turns in alphabetical order, so that each can be reached. */
function OtherVersion({ document: { draftKey, initialSource }, source }: DraftProps) {
  const versions = useOtherVersions(draftKey)
    .filter((each) => each !== source)
    .sort();
  const version = versions.find((each) => each > source) ?? versions[0];
  if (version === undefined) return null;
  return (
    <div className="rule-editor-version">
      <p>{versions.length === 1 ? 'Another version of your code is kept.' : `${versions.length} other versions of your code are kept.`}</p>
      <Button size="sm" onClick={() => replaceDraft(draftKey, version, initialSource)}>
        {versions.length === 1 ? 'Restore it' : 'Restore the next'}
      </Button>
      <Button size="sm" variant="quiet" onClick={() => versions.forEach((each) => discardOtherVersion(draftKey, each))}>
        {versions.length === 1 ? 'Delete it' : 'Delete them'}
      </Button>
    </div>
  );
}
