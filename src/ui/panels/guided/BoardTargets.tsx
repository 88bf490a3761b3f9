// Invisible buttons over the drawn nodes, clients, messages and links.
import type { CSSProperties, MouseEvent } from 'react';
import { CircleQuestionMark } from 'lucide-react';
import { formatAddress, isClient } from '../../../base/units.ts';
import { toPath } from '../../../core/view/board/cluster-layout.ts';
import type { BoardCluster } from '../../../core/view/board/draw-cluster.ts';
import { listLinks } from '../../../core/view/board/draw-flows.ts';
import { describeClientFrame, describeInFlightMessage, describeNodeFrame, summarizeNode } from '../../../core/view/describe-cluster.ts';
import type { CenteredBox } from '../../../core/view/drawing/shapes.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { openMenu } from '../../kit/Menu.tsx';
import { selectItem } from '../../state/actions.ts';
import { latestSimFrame } from '../../state/frame-source.ts';
import { useIsHiddenByQuestion } from '../../state/open-question.ts';
import { useRunState } from '../../state/run-state.ts';
import { openDiskDialog, useUiState } from '../../state/ui-state.ts';
import { askWhy } from '../../state/why-question.ts';
import { buildClusterContextMenu, type ClusterClickTarget } from '../cluster/cluster-menu.ts';

type Item = Extract<ClusterClickTarget, { readonly kind: 'node' | 'flight' | 'client' }>;

interface BoardTargetsProps {
  readonly frame: Frame;
  readonly cluster: BoardCluster;
  readonly canAsk?: boolean;
  /** A click selects the item for the inspector instead of opening its menu. The container then provides the menus, also of links. */
  readonly selects?: boolean;
}

const positionOf = ({ x, y, w, h }: CenteredBox): CSSProperties => ({ left: x - w / 2, top: y - h / 2, width: w, height: h });

export function BoardTargets({ frame, cluster, canAsk = false, selects = false }: BoardTargetsProps) {
  const selection = useUiState((c) => c.selection);
  const hidesAnswers = useIsHiddenByQuestion('global-view');
  // Accessible names stay short and stable during playback.
  const isBrief = useRunState((s) => s.playing) || !selects || hidesAnswers;
  const buttonProps = (item: Item, box: CenteredBox, isSelected: boolean) => {
    const open = (event: MouseEvent<HTMLElement>): void => openItemMenu(event, item, canAsk);
    const onClick = (event: MouseEvent<HTMLElement>): void => {
      if (item.kind === 'node' && (event.target as Element).matches('[data-disk]')) openDiskDialog(item.node);
      else if (selects) selectItem(item);
      else open(event);
    };
    const behavior = selects ? { 'aria-pressed': isSelected } : ({ 'aria-haspopup': 'menu', onContextMenu: open } as const);
    return {
      type: 'button',
      className: 'board-target',
      style: positionOf(box),
      'data-selected': isSelected || undefined,
      onClick,
      ...behavior,
    } as const;
  };
  return (
    <>
      {selects && (
        <svg className="board-links" aria-hidden>
          {listLinks(frame, cluster.layout).map(({ name, line, cutCount }) => (
            <path key={name} data-link={name} data-cuts={cutCount} d={toPath(...line)} />
          ))}
        </svg>
      )}
      {frame.nodes.map((node) => (
        <button
          key={node.id}
          data-card={node.id}
          data-status={node.status}
          data-role={node.role}
          aria-label={isBrief ? summarizeNode(node) : describeNodeFrame(node)}
          {...buttonProps(
            { kind: 'node', node: node.id },
            cluster.cards.get(node.id)!,
            selects && selection?.kind === 'node' && selection.node === node.id,
          )}
        >
          {/* A disk is too small for a button of its own. With the keyboard, the node's menu opens it. */}
          <span
            className="board-disk"
            data-disk={node.id}
            title={`Show the stored rows of n${node.id}`}
            style={{ height: cluster.layout.diskHeight }}
          />
        </button>
      ))}
      {[...cluster.cards]
        .filter(([address]) => (selects || canAsk) && isClient(address))
        .map(([client, box]) =>
          selects ? (
            <button
              key={`client ${client}`}
              data-client={client}
              aria-label={hidesAnswers ? formatAddress(client) : describeSessions(frame, client, isBrief)}
              {...buttonProps({ kind: 'client', client }, box, selection?.kind === 'client' && selection.client === client)}
            />
          ) : (
            <button
              key={`client ${client}`}
              type="button"
              className="board-target board-why"
              aria-label={`Why? The command of ${formatAddress(client)}`}
              style={positionOf(box)}
              onClick={(event) => void askWhy({ kind: 'client', client }, event.detail === 0 ? event.currentTarget : null)}
            />
          ),
        )}
      {frame.flights
        .filter((f) => cluster.labels.has(f.id))
        .map((f) => {
          const isSelected = selection?.kind === 'flight' && selection.flight === f.id;
          return (
            <button
              key={`message ${f.id}`}
              data-flight={f.id}
              aria-label={describeInFlightMessage(f)}
              // All panels can show dozens of messages, so a shortcut moves between them instead of Tab.
              tabIndex={selects && !isSelected ? -1 : 0}
              {...buttonProps({ kind: 'flight', flight: f.id }, cluster.labels.get(f.id)!, isSelected)}
            />
          );
        })}
    </>
  );
}

function describeSessions({ clients, at }: Frame, client: number, isBrief: boolean): string {
  const sessions = clients.filter((c) => c.id === client);
  return sessions.map((c) => describeClientFrame(c, isBrief ? null : at)).join(' ') || formatAddress(client);
}

function openItemMenu(event: MouseEvent<HTMLElement>, target: Item, canAsk: boolean): void {
  event.preventDefault();
  const from = event.currentTarget;
  const { left, top, width, height } = from.getBoundingClientRect();
  const items = buildClusterContextMenu(target, latestSimFrame());
  const sentence = 'Explains its state, and what it is waiting for.';
  const why =
    canAsk && target.kind === 'node' ? [{ label: 'Why?', sentence, icon: CircleQuestionMark, run: () => void askWhy(target, null) }] : [];
  openMenu({ items: items.toSpliced(1, 0, ...why), align: 'start', from, at: { left, top, width, height } });
}
