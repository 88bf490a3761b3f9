// Drawer with the built-in assignments and the teacher's tools.
import { ClipboardCheck, ClipboardList, ClipboardPen, Play } from 'lucide-react';
import { READY_ASSIGNMENTS, type ReadyAssignment } from '../model/assignments.ts';
import { openTraceFile } from '../../../ui/state/actions.ts';
import { showSheet, useAssigned } from '../state/assigned.ts';
import { openDialog, useChoices } from '../../../ui/state/choices.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Section } from '../../../ui/kit/Panel.tsx';
import { askForFocus } from '../../lessons/ui/focus.ts';
import { uncoverStage } from '../../../ui/kit/layout-mode.ts';
import './homework.css';

export function HomeworkDrawer() {
  const title = useRunState((s) => s.run?.title ?? '');
  return (
    <>
      <Hidden />
      <Section title="For teachers">
        <div className="homework-acts">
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
      <Section title="Ready assignments" note={String(READY_ASSIGNMENTS.length)}>
        <p className="kit-sentence">Open one to practise. To give it to your class, open it and press “Make an assignment”.</p>
        <ul className="homework-list">
          {READY_ASSIGNMENTS.map((ready) => (
            <Ready key={ready.id} ready={ready} current={ready.title === title} />
          ))}
        </ul>
      </Section>
    </>
  );
}

/** Offers to reopen the assignment panel if the user closed it for the open run. */
function Hidden() {
  const assigned = useAssigned();
  const hidden = useChoices((c) => c.hiddenSheet);
  const session = useRunState((s) => s.run?.session);
  if (assigned === null || hidden !== session) return null;
  return (
    <div className="homework-hidden">
      <p>This run is the assignment “{assigned.title}”.</p>
      <Button icon={ClipboardList} look="primary" onClick={() => showSheet(true)}>
        Show it
      </Button>
    </div>
  );
}

function Ready({ ready, current }: { readonly ready: ReadyAssignment; readonly current: boolean }) {
  const open = async (): Promise<void> => {
    askForFocus();
    if (!(await openTraceFile({ name: ready.title, text: ready.text })).ok) return;
    showSheet(true);
    uncoverStage();
  };
  return (
    <li data-current={current || undefined}>
      <h4>{ready.title}</h4>
      <p>{ready.about}</p>
      <Button size="sm" icon={Play} onClick={() => void open()}>
        {current ? 'Begin it again' : 'Open'}
        <span className="unseen"> {ready.title}</span>
      </Button>
    </li>
  );
}
