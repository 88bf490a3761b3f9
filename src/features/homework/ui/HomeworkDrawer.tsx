// Drawer with the built-in assignments and the teacher's tools.
import { ClipboardCheck, ClipboardList, ClipboardPen, Play } from 'lucide-react';
import { BUILT_IN_ASSIGNMENTS, type BuiltInAssignment } from '../model/assignments.ts';
import { openTraceFile } from '../../../ui/state/actions.ts';
import { setAssignmentPanelOpen, useAssignmentBookmark } from '../state/active-assignment.ts';
import { openDialog, useUiState } from '../../../ui/state/ui-state.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Section } from '../../../ui/kit/Panel.tsx';
import { requestLessonFocus } from '../../../ui/kit/guide-focus.ts';
import { closeDrawerOnPhone } from '../../../ui/kit/layout-mode.ts';
import './homework.css';

export function HomeworkDrawer() {
  const title = useRunState((s) => s.run?.title ?? '');
  return (
    <>
      <ReopenAssignment />
      <Section title="For teachers">
        <div className="kit-stack homework-acts">
          <Button icon={ClipboardPen} onClick={() => openDialog('assign')}>
            Make an assignment
          </Button>
          <p className="kit-sentence">
            From the moment that is shown: a question, goals that Synod checks, and a link or a file for your students.
          </p>
          <Button icon={ClipboardCheck} onClick={() => openDialog('grades')}>
            Grade hand-ins
          </Button>
          <p className="kit-sentence">Drop what they hand in on the page: files, a folder, or the ZIP of your learning platform.</p>
        </div>
      </Section>
      <Section title="Ready assignments" note={String(BUILT_IN_ASSIGNMENTS.length)}>
        <p className="kit-sentence">Open one to practise. To give it to your class, open it and press “Make an assignment”.</p>
        <ul className="kit-stack homework-list">
          {BUILT_IN_ASSIGNMENTS.map((assignment) => (
            <BuiltInAssignmentItem key={assignment.id} assignment={assignment} current={assignment.title === title} />
          ))}
        </ul>
      </Section>
    </>
  );
}

/** Offers to reopen the assignment panel if the user closed it for the open run. */
function ReopenAssignment() {
  const assigned = useAssignmentBookmark();
  const hidden = useUiState((c) => c.hiddenSheet);
  const session = useRunState((s) => s.run?.session);
  if (assigned === null || hidden !== session) return null;
  return (
    <div className="kit-stack homework-hidden">
      <p>This run is the assignment “{assigned.title}”.</p>
      <Button icon={ClipboardList} variant="primary" onClick={() => setAssignmentPanelOpen(true)}>
        Show it
      </Button>
    </div>
  );
}

function BuiltInAssignmentItem({ assignment, current }: { readonly assignment: BuiltInAssignment; readonly current: boolean }) {
  const open = async (): Promise<void> => {
    requestLessonFocus();
    if (!(await openTraceFile({ name: assignment.title, text: assignment.text })).ok) return;
    setAssignmentPanelOpen(true);
    closeDrawerOnPhone();
  };
  return (
    <li className="kit-stack-tight" data-current={current || undefined}>
      <h4>{assignment.title}</h4>
      <p className="kit-note">{assignment.about}</p>
      <Button size="sm" icon={Play} onClick={() => void open()}>
        {current ? 'Begin it again' : 'Open'}
        <span className="unseen"> {assignment.title}</span>
      </Button>
    </li>
  );
}
