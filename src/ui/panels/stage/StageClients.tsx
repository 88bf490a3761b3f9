// Draws the clients at the edge of the stage, each with its command and status. Clients that do not fit are counted in the last box.
import { routingAreaOf, isUnrelatedToHover } from '../../../core/view/flight-layout.ts';
import type { FlightFrame, Frame } from '../../../core/view/frame.ts';
import { toSvgPathData } from '../../../core/view/path-geometry.ts';
import type { CenteredBox, StageLayout } from '../../../core/view/stage-layout.ts';
import { abbreviateEntry } from '../../../core/view/describe-log.ts';
import { describeClientFrame, formatClientStatus } from '../../../core/view/describe-stage.ts';
import { findStageBox, clientBoxIndexes, type ClientSessionGroup } from '../../../core/view/stage-positions.ts';
import { routeClientRequest } from '../../../core/view/flight-paths.ts';
import { sceneElementRef, type StageScene } from './scene.ts';
import './clients.css';

export interface StageClientsProps {
  readonly frame: Frame;
  readonly groups: readonly ClientSessionGroup[];
  readonly layout: StageLayout;
  readonly selected: number | null;
  readonly highlightedCommand: string;
  /** The hovered or selected message. */
  readonly activeFlight: FlightFrame | null;
  /** Keeps accessible names stable during playback by omitting times. */
  readonly brief: boolean;
  readonly scene: StageScene;
}

export function StageClients({ frame, groups, layout, selected, highlightedCommand, activeFlight, brief, scene }: StageClientsProps) {
  const unit = layout.clients[0] === undefined ? 0 : layout.clients[0].h / (layout.clientDetail === 'box' ? 3.7 : 2);
  const shown = layout.hiddenClients > 0 ? layout.clients.length - 1 : layout.clients.length;
  return (
    <g role="group" aria-label="Clients">
      {groups.slice(0, shown).map((g, i) => (
        <ClientBox
          key={g.client}
          group={g}
          box={layout.clients[i]!}
          unit={unit}
          small={layout.clientDetail === 'chip'}
          brief={brief}
          selected={selected === g.client}
          lit={highlightedCommand !== '' && highlightedCommand === `${g.shown.name}#${g.shown.sequence}`}
          dimmed={isUnrelatedToHover(activeFlight, g.client)}
          at={frame.at}
          scene={scene}
        />
      ))}
      {layout.hiddenClients > 0 && <OverflowBox groups={groups.slice(shown)} box={layout.clients[shown]!} unit={unit} />}
    </g>
  );
}

interface ClientBoxProps {
  readonly group: ClientSessionGroup;
  readonly box: CenteredBox;
  readonly unit: number;
  readonly small: boolean;
  readonly brief: boolean;
  readonly selected: boolean;
  readonly lit: boolean;
  readonly dimmed: boolean;
  readonly at: number;
  readonly scene: StageScene;
}

function ClientBox({ group, box, unit, small, brief, selected, lit, dimmed, at, scene }: ClientBoxProps) {
  const c = group.shown;
  return (
    <g
      className="stage-client"
      role="button"
      tabIndex={0}
      aria-pressed={selected}
      aria-label={describeClientFrame(c, brief ? null : at)}
      data-client={group.client}
      data-state={c.state === 'idle' && c.last !== '' ? 'answered' : c.state}
      data-selected={selected || undefined}
      data-lit={lit || undefined}
      data-aside={dimmed || undefined}
      transform={`translate(${box.x - box.w / 2} ${box.y - box.h / 2})`}
      style={{ fontSize: `${unit}px` }}
    >
      <rect width={box.w} height={box.h} rx={small ? box.h / 2 : unit * 0.85} />
      <text x={unit * 0.85} y={small ? box.h / 2 + unit * 0.35 : unit * 1.55}>
        <tspan className="stage-client-name">{c.name.split('/')[0]}</tspan>
        <tspan dx={unit * 0.45}>{truncateOperation(c.operation, operationRoom(group, box.w / unit, small))}</tspan>
        {group.waiting > 1 && <tspan dx={unit * 0.45}>+{group.waiting - 1}</tspan>}
      </text>
      {small ? (
        <circle className="stage-client-light" cx={box.w - unit * 0.95} cy={box.h / 2} r={unit * 0.34} />
      ) : (
        <text
          ref={sceneElementRef(scene, 'clientTimes', c.session)}
          className="stage-client-state"
          x={unit * 0.85}
          y={unit * 2.95}
          suppressHydrationWarning
        >
          {formatClientStatus(c, at)}
        </text>
      )}
    </g>
  );
}

/** Average character width, in em. */
const CHAR_WIDTH = 0.57;

/** Number of characters that fit between the name and the status light or edge. */
function operationRoom({ shown, waiting }: ClientSessionGroup, width: number, brief: boolean): number {
  const name = shown.name.split('/')[0]!.length + (waiting > 1 ? ` +${waiting - 1}`.length : 0);
  return Math.floor((width - 0.85 - (brief ? 1.75 : 0.6) - 0.45) / CHAR_WIDTH) - name;
}

/** The operation is omitted if fewer characters than this fit. */
const MIN_OPERATION_CHARS = 4;

/** Truncates like a log cell: `x=27…`, never `x=27 i…`. */
function truncateOperation(text: string, room: number): string {
  if (text.length <= room) return text;
  if (room < MIN_OPERATION_CHARS) return '';
  const short = abbreviateEntry(text);
  return short.length <= room ? short : `${text.slice(0, Math.max(1, room - 1)).trimEnd()}…`;
}

const formatOverflow = (count: number, waiting: number): string =>
  waiting === 0 ? `${count} more` : waiting === count ? `${count} more wait` : `${waiting} of ${count} wait`;

function OverflowBox({
  groups,
  box,
  unit,
}: {
  readonly groups: readonly ClientSessionGroup[];
  readonly box: CenteredBox;
  readonly unit: number;
}) {
  const waiting = groups.filter((g) => g.waiting > 0).length;
  return (
    <g
      className="stage-client"
      data-state="rest"
      transform={`translate(${box.x - box.w / 2} ${box.y - box.h / 2})`}
      style={{ fontSize: `${unit}px` }}
    >
      <title>{`${groups.length} more clients, ${waiting} of which wait.`}</title>
      <rect width={box.w} height={box.h} rx={Math.min(box.h / 2, unit * 0.95)} />
      <text x={unit * 0.85} y={box.h / 2 + unit * 0.35}>
        {formatOverflow(groups.length, waiting)}
      </text>
    </g>
  );
}

/** Draws a thin line from each waiting client to the node it contacted, along the request's path. */
export function PendingRequestLines({ groups, layout }: Pick<StageClientsProps, 'groups' | 'layout'>) {
  const places = clientBoxIndexes(groups);
  return (
    <g className="stage-asking" aria-hidden>
      {groups.map((g) => {
        const from = findStageBox(layout, places, g.client);
        const to = layout.nodes.get(g.shown.to);
        if (g.waiting === 0 || from === undefined || to === undefined) return null;
        return <path key={g.client} d={toSvgPathData(routeClientRequest(from, to, routingAreaOf(layout)))} />;
      })}
    </g>
  );
}
