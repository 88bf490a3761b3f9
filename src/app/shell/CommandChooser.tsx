// Dialogs that list the commands behind one menu entry, each with a one-line description.
import { Dialog } from '../../ui/kit/Dialog.tsx';
import { ListCard } from '../../ui/kit/Lists.tsx';
import { executeCommand, getCommand, listMenuSections, resolveAppCommandText, type ChooserName } from '../../ui/state/controls/commands.ts';
import { useMode, useTerms } from '../../ui/state/engine/run-mode.ts';
import type { CommandId } from '../../ui/state/feature-registry.ts';
import { closeDialog, useUiState } from '../../ui/state/ui-state.ts';

export function CompareChooser() {
  const note = useMode().hasLog ? undefined : 'What if, Measure and the benchmarks need a log. Choose Multi-Paxos or Raft in the header.';
  return <CommandChooser name="Compare" title="Choose a comparison" text={note} />;
}

export const PresentChooser = () => <CommandChooser name="Present" title="Present" />;

export const HomeworkChooser = () => <CommandChooser name="Homework" title="Homework" />;

interface CommandChooserProps {
  readonly name: ChooserName;
  readonly title: string;
  readonly text?: string | undefined;
}

function CommandChooser({ name, title, text }: CommandChooserProps) {
  const texts = useTerms();
  return (
    <Dialog title={title} text={text}>
      <ul className="kit-stack">
        {listMenuSections(name)
          .flat()
          .map((id) => {
            const { label, tooltip = '' } = getCommand(id);
            return <ListCard key={id} title={label} description={resolveAppCommandText(tooltip, texts)} onOpen={() => void choose(id)} />;
          })}
      </ul>
    </Dialog>
  );
}

/** Runs the command, and closes the chooser unless the command has replaced it with another dialog. */
async function choose(id: CommandId): Promise<void> {
  const chooser = useUiState.getState().dialog;
  await executeCommand(id);
  if (useUiState.getState().dialog === chooser) closeDialog();
}
