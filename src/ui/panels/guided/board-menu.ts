// Opens the menu of a node, a client or a message on the board.
import { CircleQuestionMark } from 'lucide-react';
import { nameMessage } from '../../../core/view/board/message-label.ts';
import type { VisibleMessage } from '../../../core/view/board/visible-messages.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { isPhoneLayout } from '../../kit/layout-mode.ts';
import { openMenu, useMenu, type MenuItem } from '../../kit/Menu.tsx';
import { askWhy } from '../../state/controls/why-question.ts';
import { latestSimFrame } from '../../state/engine/frame-source.ts';
import { clusterActionForCommand } from '../cluster/cluster-actions.ts';
import { buildClusterContextMenu, type ClusterClickTarget } from '../cluster/cluster-menu.ts';

export type BoardItem = Extract<ClusterClickTarget, { readonly kind: 'node' | 'flight' | 'client' }>;

/** An arrowhead, a dot or a line of a label is a small target for a finger, so the menu of each message can also drop the others. */
function listCompanionItems(companions: readonly VisibleMessage[], frame: Frame | null): MenuItem[] {
  if (companions.length === 0 || frame === null) return [];
  const items = companions.map(({ message }) => {
    const { keys: _, ...drop } = clusterActionForCommand('drop', message.id, 'danger');
    return { ...drop, label: `Drop ${nameMessage(message, frame)}` };
  });
  // Identical messages need only one item.
  return [{ heading: 'Nearby' }, ...new Map(items.map((item) => [item.label, item])).values()];
}

export function openBoardMenu(opener: HTMLElement, target: BoardItem, canAsk: boolean, companions: readonly VisibleMessage[] = []): void {
  const { open, menu } = useMenu.getState();
  if (open && menu?.opener === opener) return;
  const { left, top, width, height } = opener.getBoundingClientRect();
  const frame = latestSimFrame();
  const items = [...buildClusterContextMenu(target, frame), ...listCompanionItems(companions, frame)];
  const sentence = 'Explains its state, and what it is waiting for.';
  const why =
    canAsk && target.kind === 'node' ? [{ label: 'Why?', sentence, icon: CircleQuestionMark, run: () => void askWhy(target, null) }] : [];
  const side = target.kind === 'node' && !isPhoneLayout() && window.innerWidth > window.innerHeight ? 'right' : 'bottom';
  openMenu({ items: items.toSpliced(-1, 0, ...why), align: 'start', side, opener, anchorRect: { left, top, width, height } });
}
