// The actions and the settings, in both views. A narrow bar moves some actions into a menu, and collapses the settings.
import { useEffect, useLayoutEffect, useRef, useState, type RefObject } from 'react';
import { X } from 'lucide-react';
import { capitalize } from '../../../base/index.ts';
import { Button } from '../../kit/Button.tsx';
import { CommandButton } from '../../kit/CommandButton.tsx';
import type { MenuItem } from '../../kit/Menu.tsx';
import { fontSizeOf, observeSize } from '../../kit/observe-size.ts';
import type { CommandId } from '../../state/feature-registry.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import './action-bar.css';
import { assignedBookmark } from '../../state/lecture/bookmark-queries.ts';
import { MoreMenu } from './MoreMenu.tsx';
import { useMode } from '../../state/engine/run-mode.ts';
import { secondStageComponent } from '../load-second-stage.ts';

const OneValueActions = secondStageComponent((stage) => stage.OneValueActions);
const ClusterSettings = secondStageComponent((stage) => stage.ClusterSettings);

/** The widths that the five actions need, and that the bar needs to show the settings beside two of them. */
const MIN_WIDTH_REM = { allActions: 35, settings: 52 } as const;
const ACTIONS_IN_NARROW_BAR = 2;

export interface BarAction {
  readonly command: CommandId;
  readonly label: string;
}

/** `extraItems` are added to the “More” menu. */
export function ActionBar({ extraItems = [] }: { readonly extraItems?: readonly MenuItem[] }) {
  const bar = useRef<HTMLDivElement>(null);
  const buttons = useRef<HTMLDivElement>(null);
  const hasRoomForSettings = useWidthRem(bar) >= MIN_WIDTH_REM.settings;
  const widthRem = useWidthRem(buttons);
  const isReady = useRunState((s) => s.frame !== null);
  const isAssignment = useRunState((s) => assignedBookmark(s.run) !== undefined);
  const { hasProposers } = useMode();
  const ModeActions = hasProposers ? OneValueActions : ClusterActions;
  const Actions = isAssignment && !hasProposers ? AssignmentActions : ModeActions;
  return (
    <div ref={bar} className="action-bar" role="group" aria-label="Try it">
      <div ref={buttons} className="action-buttons">
        {isReady && <Actions widthRem={widthRem} extraItems={extraItems} />}
      </div>
      {isReady && !isAssignment && (hasRoomForSettings ? <Settings /> : <CollapsedSettings />)}
    </div>
  );
}

export interface ActionsProps {
  /** The room for the buttons. */
  readonly widthRem: number;
  readonly extraItems: readonly MenuItem[];
}

/** The row does not depend on the cluster's state. Restart and Heal are on the board. */
function ClusterActions({ widthRem, extraItems }: ActionsProps) {
  const actions = useActions().map((action) => ({ ...action, icon: undefined }));
  const count = widthRem >= MIN_WIDTH_REM.allActions ? actions.length : ACTIONS_IN_NARROW_BAR;
  return (
    <>
      {actions.slice(0, count).map((action) => (
        <CommandButton key={action.command} {...action} />
      ))}
      <MoreMenu items={[...actions.slice(count), ...extraItems]} />
    </>
  );
}

function useActions(): readonly BarAction[] {
  const { terms, help } = useMode();
  return [
    { command: 'sendWrite', label: 'Send a write' },
    { command: 'failover', label: 'Crash the leader' },
    { command: 'partition', label: 'Partition' },
    { command: 'makeGap', label: help.gapAction },
    { command: 'checkpointLeader', label: capitalize(terms.checkpoint.singular) },
  ];
}

/** A script, or even a crash of the leader, would solve some assignments. The student acts on the nodes and messages instead. */
function AssignmentActions({ extraItems }: ActionsProps) {
  const canSend = useRunState((s) => s.locks?.commands === undefined);
  return (
    <>
      {canSend && <CommandButton command="command" label="Send a command…" />}
      <CommandButton command="singleEvent" label="Next event" tooltip="Stops between two steps, and names every message in flight" />
      <MoreMenu items={extraItems} />
    </>
  );
}

/** The sliders are in the second stage. Their room is reserved, so nothing moves when they appear. */
function Settings({ isHidden = false }: { readonly isHidden?: boolean }) {
  return (
    <div className="action-settings" hidden={isHidden}>
      {!isHidden && <ClusterSettings />}
    </div>
  );
}

/** The settings open in place of the actions. They cover nothing and leave the run playing, so that the slider's effect can be watched. */
function CollapsedSettings() {
  const { hasClients } = useMode();
  const [isOpen, setOpen] = useState(false);
  const ref = useRef<HTMLDivElement>(null);
  const trigger = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!isOpen) return undefined;
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    const closeFromOutside = ({ target }: Event): void => setOpen(ref.current!.contains(target as Node));
    const closeOnEscape = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      trigger.current!.focus();
      setOpen(false);
    };
    // Closing can move the caption, so it waits until the press has ended.
    window.addEventListener('click', closeFromOutside, options);
    window.addEventListener('keyup', closeFromOutside, options);
    window.addEventListener('keydown', closeOnEscape, options);
    return () => listeners.abort();
  }, [isOpen]);
  return (
    <div ref={ref} className="collapsed-settings" data-open={isOpen || undefined}>
      <Button
        ref={trigger}
        aria-label={hasClients ? 'load, fsync and nodes' : 'fsync and nodes'}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {isOpen ? <X className="kit-icon" aria-hidden /> : hasClients ? 'load, fsync' : 'fsync'}
      </Button>
      <Settings isHidden={!isOpen} />
    </div>
  );
}

function useWidthRem(ref: RefObject<HTMLElement | null>): number {
  const [widthRem, setWidthRem] = useState(Infinity);
  useLayoutEffect(() => {
    const element = ref.current!;
    const measure = (): void => {
      // A hidden element has no width, and keeps its layout.
      if (element.clientWidth > 0) setWidthRem(element.clientWidth / fontSizeOf(document.documentElement));
    };
    measure();
    return observeSize([element], measure);
  }, [ref]);
  return widthRem;
}
