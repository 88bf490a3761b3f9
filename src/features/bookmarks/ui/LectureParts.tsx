// The list of parts in the Lecture and notes drawer, and the button that adds the open run to a lecture.
import { useState, type ReactNode } from 'react';
import { ArrowDown, ArrowUp, Ellipsis, ListPlus, Presentation, Share2, TriangleAlert } from 'lucide-react';
import { pluralize } from '../../../base/index.ts';
import { ANNOTATION_LIMITS } from '../../../core/history/run-annotations.ts';
import { Button, ToolButton } from '../../../ui/kit/Button.tsx';
import { TextField } from '../../../ui/kit/Field.tsx';
import { Menu, type MenuItem } from '../../../ui/kit/Menu.tsx';
import { useAutosave } from '../../../ui/kit/use-autosave.ts';
import { RenameField } from '../../../ui/panels/timeline/RenameField.tsx';
import { runCommand } from '../../../ui/state/controls/commands.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import type { CommandId } from '../../../ui/state/feature-registry.ts';
import { addOpenRun, deleteLecture, findAddRefusal, movePart, removePart, renameLecture } from '../../../ui/state/lecture/edit-lecture.ts';
import { renamePart, usePartTitles } from '../../../ui/state/lecture/follow-stored-lecture.ts';
import { useOpenLecture, useOpenPart, type OpenLecture } from '../../../ui/state/lecture/open-lecture.ts';
import { showPart } from '../../../ui/state/lecture/show-part.ts';
import { formatLectureTitle, listStoredLectures, type StoredLecture } from '../../../ui/state/lecture/stored-lectures.ts';
import { usePermission } from '../../../ui/state/page/permissions.ts';
import './lecture-parts.css';
import { useContentItems } from '../../../ui/state/content/published-items.ts';

const ADD_LABEL = 'Add this run to a lecture';

export function LectureParts(): ReactNode {
  const { lecture } = useOpenLecture();
  const isPart = useOpenPart() !== null;
  const lectures = listStoredLectures(useContentItems().items);
  const stored = lectures.find(({ id }) => id === lecture?.storedId);
  const storesRuns = usePermission('storesRuns');
  return (
    <>
      {lecture !== null && (
        // The list is folded while another run is open, which leaves the room to that run's steps.
        <details className="parts" key={stored?.id} open={isPart || lecture.parts.length === 0}>
          <summary>
            <span className="parts-name">{lecture.title}</span>
            <span className="parts-count">{pluralize(lecture.parts.length, 'part')}</span>
          </summary>
          <div className="parts-body">
            {stored !== undefined && <LectureTitleField lecture={stored} />}
            {lecture.parts.length === 0 ? (
              <p className="kit-note">This lecture has no parts. Open a run, and add it.</p>
            ) : (
              <ol aria-label="Parts of the lecture">
                {lecture.parts.map(({ run }, index) => (
                  <PartRow key={stored === undefined ? index : run} lecture={lecture} index={index} />
                ))}
              </ol>
            )}
            <LectureActions lecture={lecture} lectures={lectures} />
          </div>
        </details>
      )}
      {storesRuns && !isPart && <AddRunButton lectures={lectures} />}
    </>
  );
}

function LectureTitleField({ lecture }: { readonly lecture: StoredLecture }): ReactNode {
  // Another tab may rename the lecture, so the field holds only its own unsaved text.
  const [typed, setTyped] = useState<string | null>(null);
  const save = useAutosave(typed, (title) => void (title === null || renameLecture(lecture.id, title)));
  return (
    <TextField
      label="Lecture title"
      maxLength={ANNOTATION_LIMITS.title}
      value={typed ?? lecture.title}
      onChange={(event) => setTyped(event.currentTarget.value)}
      onBlur={() => {
        save();
        setTyped(null);
      }}
    />
  );
}

/** The open lecture comes first, because the teacher is probably building it. */
function listAddItems(lectures: readonly StoredLecture[], run: string | undefined): MenuItem[] {
  const isOpen = ({ id }: StoredLecture): number => Number(id === useOpenLecture.getState().lecture?.storedId);
  const items = lectures
    .toSorted((a, b) => isOpen(b) - isOpen(a))
    .map((lecture): MenuItem => {
      const index = lecture.parts.findIndex((part) => part === run);
      return {
        label: formatLectureTitle(lecture),
        sentence: index === -1 ? `As part ${lecture.parts.length + 1}` : `This run is already part ${index + 1}.`,
        disabled: index !== -1,
        run: () => addOpenRun(lecture.id),
      };
    });
  return [...items, { label: 'A new lecture', run: () => addOpenRun(null) }];
}

function AddRunButton({ lectures }: { readonly lectures: readonly StoredLecture[] }): ReactNode {
  const run = useRunState((state) => state.run?.id);
  const refusal = useRunState(findAddRefusal);
  if (refusal === null && lectures.length > 0)
    return (
      <Menu items={listAddItems(lectures, run)}>
        <Button icon={ListPlus}>{ADD_LABEL}</Button>
      </Menu>
    );
  return (
    <Button
      icon={ListPlus}
      tooltip={refusal ?? 'Starts a lecture with several parts. This run becomes its first part.'}
      aria-disabled={refusal !== null || undefined}
      onClick={() => addOpenRun(null)}
    >
      {ADD_LABEL}
    </Button>
  );
}

function LectureActions({ lecture, lectures }: { readonly lecture: OpenLecture; readonly lectures: readonly StoredLecture[] }): ReactNode {
  const openPart = useOpenPart();
  const { storedId, parts } = lecture;
  const runInFirstPart = async (command: CommandId): Promise<void> => {
    if (await showPart(0)) runCommand(command);
  };
  const presentItems = (['lecture', 'lectureOnOneScreen'] as const).map((command) => ({ command, run: () => runInFirstPart(command) }));
  const addItems =
    openPart === null ? [] : [{ heading: ADD_LABEL }, ...listAddItems(lectures, parts[openPart.index]!.run!), 'line' as const];
  return (
    <div className="parts-actions">
      <Menu items={presentItems}>
        <Button size="sm" icon={Presentation} aria-label="Present the lecture" disabled={parts.length === 0}>
          Present
        </Button>
      </Menu>
      <Button
        size="sm"
        icon={Share2}
        aria-label="Share the lecture"
        disabled={parts.length === 0}
        onClick={() => (openPart === null ? void runInFirstPart('share') : runCommand('share'))}
      >
        Share
      </Button>
      {storedId !== undefined && (
        <Menu align="end" items={[...addItems, { label: 'Delete the lecture', look: 'danger', run: () => deleteLecture(storedId) }]}>
          <ToolButton icon={Ellipsis} label="More for the lecture" tooltip="More" />
        </Menu>
      )}
    </div>
  );
}

function PartRow({ lecture, index }: { readonly lecture: OpenLecture; readonly index: number }): ReactNode {
  const { storedId, parts } = lecture;
  const { title, run } = parts[index]!;
  const isCurrent = useOpenPart()?.index === index;
  const isMissing = usePartTitles((titles) => run !== null && titles[run] === null);
  const [isRenaming, setRenaming] = useState(false);
  const rename = (name: string | null): void => {
    setRenaming(false);
    if (name !== null) void renamePart(run!, name);
  };
  const moveButton = (direction: 'up' | 'down', to: number): ReactNode => (
    <ToolButton
      icon={direction === 'up' ? ArrowUp : ArrowDown}
      label={`Move “${title}” ${direction}`}
      tooltip={`Move ${direction}`}
      // A disabled button would lose the focus when its part reaches an end of the list.
      aria-disabled={parts[to] === undefined || undefined}
      onClick={() => parts[to] !== undefined && movePart(storedId!, run!, to)}
    />
  );
  const items: MenuItem[] = [
    { label: 'Rename', disabled: isMissing, run: () => setRenaming(true) },
    { label: 'Remove from the lecture', run: () => removePart(storedId!, run!, isMissing ? null : title) },
  ];
  return (
    <li className="parts-row" data-current={isCurrent || undefined}>
      {isRenaming ? (
        <RenameField name={title} subject="run" onDone={rename} />
      ) : (
        <button
          type="button"
          className="parts-open"
          aria-current={isCurrent || undefined}

          onClick={() => void showPart(index)}
        >
          <span className="parts-number">{index + 1}</span> {isMissing && <TriangleAlert className="kit-icon" aria-hidden />}
          <span className="parts-name">{title}</span>
        </button>
      )}
      {storedId !== undefined && (
        <>
          {moveButton('up', index - 1)}
          {moveButton('down', index + 1)}
          <Menu align="end" items={items}>
            <ToolButton icon={Ellipsis} label={`More for “${title}”`} tooltip="Rename or remove" />
          </Menu>
        </>
      )}
    </li>
  );
}
