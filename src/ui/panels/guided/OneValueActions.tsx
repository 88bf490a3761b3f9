// The action bar's buttons in Paxos for one value.
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';
import { Button } from '../../kit/Button.tsx';
import { CommandButton } from '../../kit/CommandButton.tsx';
import type { MenuAction, MenuItem } from '../../kit/Menu.tsx';
import { sendProposerInput } from '../../state/controls/proposals.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import type { ActionsProps, BarAction } from './ActionBar.tsx';
import { MoreMenu } from './MoreMenu.tsx';
import { listProposerActions, listProposers } from './proposer-actions.ts';
import { useUiState } from '../../state/ui-state.ts';
import { assignedBookmark } from '../../state/lecture/bookmark-queries.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';

const PROPOSERS_IN_BAR = 2;
/** The width that the proposers' buttons and the commands need together. */
const MIN_WIDTH_FOR_COMMANDS_REM = 44;
const BY_HAND: BarAction = { command: 'deliverByHand', label: 'Manual delivery' };
const ASSIGNMENT_COMMANDS: readonly BarAction[] = [BY_HAND, { command: 'singleEvent', label: 'Next event' }];
const COMMANDS: readonly BarAction[] = [
  BY_HAND,
  { command: 'startOver', label: 'New cluster' },
  { command: 'pasteExample', label: 'Paste an example' },
];

/** A crashed proposer keeps its button, so that the row does not change. Its Restart is on the board. */
const listNodeActions = (frame: Frame, node: NodeViewModel): readonly MenuAction[] =>
  listProposerActions(frame, node).map(({ label, input }) => ({
    label,
    needs: 'commands',
    disabled: node.status === 'crashed',
    run: () => sendProposerInput(input),
  }));

export function OneValueActions({ widthRem, extraItems }: ActionsProps) {
  const frame = useRunState((s) => s.frame);
  const isInLesson = useUiState(({ lesson }) => lesson !== '');
  const isAssignment = useRunState((s) => assignedBookmark(s.run) !== undefined);
  const commands = isAssignment ? ASSIGNMENT_COMMANDS : COMMANDS;
  if (frame === null || !modeOf(frame.config).hasProposers) return null;
  const byProposer = listProposers(frame).map((node) => listNodeActions(frame, node));
  const inBar = byProposer.slice(0, PROPOSERS_IN_BAR).map((actions) => actions[0]!);
  const commandCount = widthRem < MIN_WIDTH_FOR_COMMANDS_REM || isInLesson ? 0 : commands.length;
  const inMenu: MenuItem[] = [
    { command: 'propose' },
    ...byProposer.flat().filter((action) => !inBar.includes(action)),
    ...commands.slice(commandCount),
    ...extraItems,
  ];
  return (
    <>
      {inBar.map(({ label, needs, disabled, run }, i) => (
        <Button key={i} className="proposer-action" needs={needs} disabled={disabled} onClick={() => void run()}>
          {label}
        </Button>
      ))}
      {commands.slice(0, commandCount).map((action) => (
        <CommandButton key={action.command} {...action} pressed={action.command === 'deliverByHand' ? frame.config.byHand : undefined} />
      ))}
      <MoreMenu items={inMenu} />
    </>
  );
}
