// Invisible buttons over the drawn nodes, repairs, clients, messages and links. They are rendered on every animation frame during playback.
import { memo, type ComponentProps, type CSSProperties, type MouseEvent } from 'react';
import { formatAddress, isClient, nodeName, phrase } from '../../../base/index.ts';
import { ONE_VALUE_SLOT } from '../../../consensus/index.ts';
import { distanceBetween, toPath } from '../../../core/view/board/cluster-layout.ts';
import type { BoardCluster } from '../../../core/view/board/draw-cluster.ts';
import { listLinks } from '../../../core/view/board/draw-flows.ts';
import { nameMessage } from '../../../core/view/board/message-label.ts';
import { findLabelPart, type MessageToken } from '../../../core/view/board/message-tokens.ts';
import type { VisibleMessage } from '../../../core/view/board/visible-messages.ts';
import { describeClientFrame, describeInFlightMessage, describeNodeFrame, summarizeNode } from '../../../core/view/describe-cluster.ts';
import type { CenteredBox } from '../../../core/view/drawing/shapes.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { selectItem, setHoveredCommand } from '../../state/controls/actions.ts';
import { runCommand } from '../../state/controls/commands.ts';
import { useIsHiddenByQuestion } from '../../state/lecture/open-question.ts';
import { pointingHandlers, usePointedNode } from '../../state/page/pointed-node.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { useUiState } from '../../state/ui-state.ts';
import { askWhy } from '../../state/controls/why-question.ts';
import { openBoardMenu, type BoardItem } from './board-menu.ts';
import { PartitionSurface } from './PartitionSurface.tsx';
import { WaitingMessageTarget } from './WaitingMessageTarget.tsx';

interface BoardTargetsProps {
  readonly frame: Frame;
  readonly cluster: BoardCluster;
  readonly canAsk?: boolean;
  /** A click selects the item for the inspector instead of opening its menu, but still delivers a waiting message. The container then provides the menus, also of links. */
  readonly selectsOnClick?: boolean;
}

const positionOf = ({ x, y, w, h }: CenteredBox): CSSProperties => ({ left: x - w / 2, top: y - h / 2, width: w, height: h });

export const BoardTargets = memo(function BoardTargets({ frame, cluster, canAsk = false, selectsOnClick = false }: BoardTargetsProps) {
  const selection = useUiState((c) => c.selection);
  const pointedNode = usePointedNode((s) => s.node);
  const isPlaying = useRunState((s) => s.playing);
  const hidesAnswers = useIsHiddenByQuestion('global-view');
  // Accessible names stay short and stable during playback.
  const isBrief = isPlaying || !selectsOnClick || hidesAnswers;
  const mode = { canAsk, selectsOnClick };
  return (
    <>
      <PartitionSurface cluster={cluster}>
        {selectsOnClick && (
          <g className="board-links">
            {listLinks(frame, cluster.layout).map(({ name, line, cutCount }) => (
              <path key={name} data-link={name} data-cuts={cutCount} d={toPath(...line)} />
            ))}
          </g>
        )}
      </PartitionSurface>
      {frame.nodes.map((node) => (
        <Target
          key={node.id}
          {...mode}
          item={{ kind: 'node', node: node.id }}
          box={cluster.cards.get(node.id)!}
          isSelected={selectsOnClick && selection?.kind === 'node' && selection.node === node.id}
          data-card={node.id}
          data-status={node.status}
          data-role={node.role}
          data-pointed={pointedNode === node.id || undefined}
          aria-label={isBrief ? summarizeNode(node) : describeNodeFrame(node)}
          {...pointingHandlers(node.id)}
        />
      ))}
      {[...cluster.cards]
        .filter(([address]) => (selectsOnClick || canAsk) && isClient(address))
        .map(([client, box]) =>
          selectsOnClick ? (
            <Target
              key={client}
              {...mode}
              item={{ kind: 'client', client }}
              box={box}
              isSelected={selection?.kind === 'client' && selection.client === client}
              data-client={client}
              aria-label={hidesAnswers ? formatAddress(client) : describeSessions(frame, client, isBrief)}
            />
          ) : (
            <button
              key={client}
              type="button"
              className="board-target board-why"
              aria-label={`Why? The command of ${formatAddress(client)}`}
              style={positionOf(box)}
              onClick={(event) => void askWhy({ kind: 'client', client }, event.detail === 0 ? event.currentTarget : null)}
            />
          ),
        )}
      {cluster.repairs.map(({ command, node, box }) => (
        <button
          key={`${command} ${node}`}
          type="button"
          className="board-target board-repair"
          aria-label={node === undefined ? 'Heal' : `Restart ${nodeName(node)}`}
          style={{ left: box.x, top: box.y, width: box.w, height: box.h }}
          onClick={({ currentTarget, detail }) => {
            // The button disappears with the fault, and the keyboard would lose its place.
            if (detail === 0) currentTarget.parentElement!.querySelector<HTMLElement>(`[data-card="${node ?? 1}"]`)!.focus();
            runCommand(command, node);
          }}
        />
      ))}
      {canAsk && <VoteTargets votes={cluster.votes} />}
      {cluster.tokens.map((token) => (
        <MessageTarget
          key={token.message.id}
          {...mode}
          {...{ frame, cluster, token, isPlaying }}
          isSelected={selection?.kind === 'flight' && selection.flight === token.message.id}
        />
      ))}
    </>
  );
});

interface MessageTargetProps extends Required<BoardTargetsProps> {
  readonly token: MessageToken;
  readonly isSelected: boolean;
  readonly isPlaying: boolean;
}

function MessageTarget({ frame, cluster, token, isSelected, isPlaying, ...mode }: MessageTargetProps) {
  const { message, flight, box, isDeferred } = token;
  const { id, to, fate } = message;
  if (flight === undefined && fate === 'lost') return null;
  const item = { kind: 'flight', flight: id } as const;
  const handlers = mode.selectsOnClick ? {} : labelingHandlers(id);
  if (flight?.waits !== undefined) {
    const onOpenMenu = (button: HTMLElement): void => openBoardMenu(button, item, false);
    return <WaitingMessageTarget flight={flight} isSelected={isSelected} style={positionOf(box)} onOpenMenu={onOpenMenu} {...handlers} />;
  }
  const label = flight === undefined ? `${nameMessage(message, frame)}, arrived` : describeInFlightMessage(flight);
  const part = findLabelPart(token);
  return (
    <Target
      {...mode}
      {...handlers}
      item={item}
      box={box}
      isSelected={isSelected}
      isMoving={isPlaying}
      data-flight={id}
      listCompanions={() => listCompanions(cluster.tokens, token)}
      aria-label={isDeferred ? `${label}, waiting for ${nodeName(to)} to resume` : label}
      // Messages that come and go would flood a screen reader with events.
      aria-hidden={isPlaying && !isSelected}
      // A shortcut moves between the messages if they are many, or if they would vanish while they have the focus.
      tabIndex={(mode.selectsOnClick || isPlaying) && !isSelected ? -1 : 0}
    >
      {part && <span style={positionOf({ ...part, x: part.x - box.x + box.w / 2, y: part.y - box.y + box.h / 2 })} />}
    </Target>
  );
}

/** A finger covers the arrowheads and dots within this distance. */
const FINGER_PIXELS = 40;
const MAX_COMPANIONS = 8;

/** Returns the nearest other messages that the user may have meant: those under the finger, and those with the same label. */
function listCompanions(tokens: readonly MessageToken[], token: MessageToken): MessageToken[] {
  const distanceTo = ({ box }: MessageToken): number => distanceBetween(box, token.box);
  return tokens
    .filter((other) => other !== token && other.message.fate !== 'lost')
    .filter((other) => distanceTo(other) < FINGER_PIXELS || (token.label !== null && other.label === token.label))
    .sort((a, b) => distanceTo(a) - distanceTo(b))
    .slice(0, MAX_COMPANIONS);
}

/** Shows the full label of a message while the user points at it or it has the focus. All panels has its own handlers. */
function labelingHandlers(flight: number): Pick<ComponentProps<'button'>, 'onPointerMove' | 'onMouseLeave' | 'onFocus' | 'onBlur'> {
  const [show, hide] = [(): void => setHoveredCommand('', flight), (): void => setHoveredCommand('')];
  return { onPointerMove: show, onMouseLeave: hide, onFocus: show, onBlur: hide };
}

function VoteTargets({ votes = [] }: { readonly votes: BoardCluster['votes'] }) {
  return votes.map(({ node, box }) => (
    <button
      key={node ?? 'chosen'}
      type="button"
      className="board-target board-why"
      aria-label={node === null ? 'Why? The chosen value' : `Why? The ${phrase('vote')} of ${nodeName(node)}`}
      style={positionOf(box)}
      onClick={(event) => void askWhy({ kind: 'slot', slot: ONE_VALUE_SLOT, node }, event.detail === 0 ? event.currentTarget : null)}
    />
  ));
}

interface TargetProps extends ComponentProps<'button'>, Required<Pick<BoardTargetsProps, 'canAsk' | 'selectsOnClick'>> {
  readonly item: BoardItem;
  readonly box: CenteredBox;
  readonly isSelected: boolean;
  /** A moving target reacts to the press, because it has left the pointer before the click is complete. */
  readonly isMoving?: boolean;
  readonly listCompanions?: () => readonly VisibleMessage[];
}

function Target({ item, box, isSelected, isMoving = false, listCompanions: list, canAsk, selectsOnClick, ...rest }: TargetProps) {
  const activate = (event: MouseEvent<HTMLElement>): void => {
    if (selectsOnClick) return selectItem(item);
    event.preventDefault();
    openBoardMenu(event.currentTarget, item, canAsk, list?.());
  };
  return (
    <button
      type="button"
      className="board-target"
      style={positionOf(box)}
      data-selected={isSelected || undefined}
      onClick={activate}
      onPointerDown={(event) => {
        if (!isMoving || event.button !== 0) return;
        // Without the capture, the click would go to whatever lies under the pointer by then.
        event.currentTarget.setPointerCapture(event.pointerId);
        activate(event);
      }}
      {...(selectsOnClick ? { 'aria-pressed': isSelected } : { 'aria-haspopup': 'menu', onContextMenu: activate })}
      {...rest}
    />
  );
}

function describeSessions({ clients, at }: Frame, client: number, isBrief: boolean): string {
  const sessions = clients.filter((c) => c.id === client);
  return sessions.map((c) => describeClientFrame(c, isBrief ? null : at)).join(' ') || formatAddress(client);
}
