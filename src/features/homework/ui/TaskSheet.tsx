// Student's panel for an assignment: question, goals, written answer and submit button. The engine evaluates goals exactly as it does when
// grading. The answer and name are saved with the run as they are typed.
import { useEffect, useRef, useState } from 'react';
import { ClipboardList, FileCheck, RotateCcw, X } from 'lucide-react';
import { assignmentIn, type Assignment } from '../../../core/scenario/assignment.ts';
import { showSheet, useAssigned } from '../state/assigned.ts';
import { handIn } from '../state/assigning.ts';
import { isOnWay } from '../../../ui/state/bookmarks-on-way.ts';
import { goToBookmark } from '../../../ui/state/bookmarks.ts';
import { useGrading } from '../state/grading.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import type { BookmarkFrame, RunFrame } from '../../../runtime/host/protocol.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { TextArea, TextField } from '../../../ui/kit/Field.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { focusIfFree } from '../../lessons/ui/focus.ts';
import { useAbout } from '../../bookmarks/ui/use-about.ts';
import { GoalLights } from './GoalLights.tsx';
import { HandInBar } from './HandInBar.tsx';
import './homework.css';

export function TaskSheet() {
  const bookmark = useAssigned();
  const run = useRunState((s) => s.run);
  const heading = useRef<HTMLHeadingElement>(null);
  const shown = bookmark === null ? '' : run?.session;
  useEffect(() => focusIfFree(heading.current), [shown]);
  const assignment = bookmark === null ? null : assignmentIn(bookmark.text);
  if (bookmark === null || run === null || assignment === null) return null;
  return (
    <section className="kit-panel task" aria-labelledby="task-title" data-part="lesson">
      <header className="kit-panel-head task-head">
        <ClipboardList className="kit-icon" aria-hidden />
        <h2 id="task-title" ref={heading} tabIndex={-1}>
          {bookmark.title}
        </h2>
        <IconButton
          icon={RotateCcw}
          label="Back to where the assignment begins"
          tooltip="Back to where it begins; what you did stays as a branch"
          look="quiet"
          size="sm"
          onClick={() => void goToBookmark(bookmark)}
        />
        <IconButton
          icon={X}
          label="Close the assignment"
          tooltip="Close the assignment; Assignments, behind Lessons, brings it back"
          look="quiet"
          size="sm"
          onClick={() => showSheet(false)}
        />
      </header>
      <HandInBar />
      {/* Keyed by session, so that text typed for one run is never saved to another. */}
      <Sheet key={run.session} run={run} bookmark={bookmark} assignment={assignment} />
    </section>
  );
}

interface SheetProps {
  readonly run: RunFrame;
  readonly bookmark: BookmarkFrame;
  readonly assignment: Assignment;
}

function Sheet({ run, bookmark, assignment }: SheetProps) {
  const { values, change, commit } = useAbout(run);
  const [refusal, setRefusal] = useState('');
  const graded = useGrading((g) => g.open?.run === run.id);
  const { author, notes } = values;
  const readOnly = run.readOnly || graded;
  const astray = !isOnWay(run, bookmark);
  const give = async (): Promise<void> => {
    if (author.trim() === '') return setRefusal('Write your name first: the file bears it.');
    await commit();
    await handIn(bookmark, author);
  };
  return (
    <form
      className="task-form"
      onSubmit={(e) => {
        e.preventDefault();
        void give();
      }}
    >
      <div className="task-body" tabIndex={0} role="group" aria-label="The assignment">
        {assignment.question !== '' && (
          <p className="task-question" dir="auto">
            {assignment.question}
          </p>
        )}
        {astray && <Astray bookmark={bookmark} />}
        <GoalLights assignment={assignment} from={bookmark.event} />
        <TextArea
          label={graded ? 'The answer' : 'Your answer'}
          rows={4}
          maxLength={20_000}
          dir="auto"
          readOnly={readOnly}
          value={notes}
          onBlur={commit}
          onChange={(e) => change({ notes: e.target.value })}
        />
      </div>
      {!graded && (
        <footer className="task-foot">
          <TextField
            label="Your name"
            maxLength={200}
            readOnly={readOnly}
            value={author}
            refusal={refusal}
            onBlur={commit}
            onChange={(e) => {
              setRefusal('');
              change({ author: e.target.value });
            }}
          />
          <Button
            type="submit"
            look="primary"
            icon={FileCheck}
            disabled={astray}
            tooltip="Saves your run, your answer and your name as one file"
          >
            Hand in
          </Button>
          <p className="kit-sentence">Nothing is sent. You get a file, and give it to your teacher.</p>
        </footer>
      )}
    </form>
  );
}

/** Warns that the branch forked before the assignment's start and cannot be submitted. */
function Astray({ bookmark }: { readonly bookmark: BookmarkFrame }) {
  return (
    <Status className="task-astray">
      You acted before the assignment begins. This branch cannot be handed in.{' '}
      <Button size="sm" icon={RotateCcw} onClick={() => void goToBookmark(bookmark)}>
        Back to the assignment
      </Button>
    </Status>
  );
}
