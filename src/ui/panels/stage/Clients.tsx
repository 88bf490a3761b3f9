// Draws the clients at the edge of the stage, each with its command and status. Clients that do not fit are counted in the last box.
import { groundOf, isAside } from '../../../core/view/flights.ts';
import type { FlightFrame, Frame } from '../../../core/view/frame.ts';
import { svgPath } from '../../../core/view/ground.ts';
import type { Box, StageLayout } from '../../../core/view/layout.ts';
import { shortEntry } from '../../../core/view/log-words.ts';
import { clientSentence, clientState } from '../../../core/view/stage-text.ts';
import { boxOf, clientPlaces, type ClientGroup } from '../../../core/view/places.ts';
import { requestWay } from '../../../core/view/ways.ts';
import { refInto, type Scene } from './scene.ts';
import './clients.css';

export interface ClientsProps {
  readonly frame: Frame;
  readonly groups: readonly ClientGroup[];
  readonly layout: StageLayout;
  readonly selected: number | null;
  readonly litCommand: string;
  /** The hovered or selected message. */
  readonly pointed: FlightFrame | null;
  /** Keeps accessible names stable during playback by omitting times. */
  readonly brief: boolean;
  readonly scene: Scene;
}

export function Clients({ frame, groups, layout, selected, litCommand, pointed, brief, scene }: ClientsProps) {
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
          lit={litCommand !== '' && litCommand === `${g.shown.name}#${g.shown.sequence}`}
          aside={isAside(pointed, g.client)}
          at={frame.at}
          scene={scene}
        />
      ))}
      {layout.hiddenClients > 0 && <Rest groups={groups.slice(shown)} box={layout.clients[shown]!} unit={unit} />}
    </g>
  );
}

interface ClientBoxProps {
  readonly group: ClientGroup;
  readonly box: Box;
  readonly unit: number;
  readonly small: boolean;
  readonly brief: boolean;
  readonly selected: boolean;
  readonly lit: boolean;
  readonly aside: boolean;
  readonly at: number;
  readonly scene: Scene;
}

function ClientBox({ group, box, unit, small, brief, selected, lit, aside, at, scene }: ClientBoxProps) {
  const c = group.shown;
  return (
    <g
      className="stage-client"
      role="button"
      tabIndex={0}
      aria-pressed={selected}
      aria-label={clientSentence(c, brief ? null : at)}
      data-client={group.client}
      data-state={c.state === 'idle' && c.last !== '' ? 'answered' : c.state}
      data-selected={selected || undefined}
      data-lit={lit || undefined}
      data-aside={aside || undefined}
      transform={`translate(${box.x - box.w / 2} ${box.y - box.h / 2})`}
      style={{ fontSize: `${unit}px` }}
    >
      <rect width={box.w} height={box.h} rx={small ? box.h / 2 : unit * 0.85} />
      <text x={unit * 0.85} y={small ? box.h / 2 + unit * 0.35 : unit * 1.55}>
        <tspan className="stage-client-name">{c.name.split('/')[0]}</tspan>
        <tspan dx={unit * 0.45}>{cut(c.operation, operationRoom(group, box.w / unit, small))}</tspan>
        {group.waiting > 1 && <tspan dx={unit * 0.45}>+{group.waiting - 1}</tspan>}
      </text>
      {small ? (
        <circle className="stage-client-light" cx={box.w - unit * 0.95} cy={box.h / 2} r={unit * 0.34} />
      ) : (
        <text
          ref={refInto(scene, 'clientTimes', c.session)}
          className="stage-client-state"
          x={unit * 0.85}
          y={unit * 2.95}
          suppressHydrationWarning
        >
          {clientState(c, at)}
        </text>
      )}
    </g>
  );
}

/** Average character width, in em. */
const CHARACTER = 0.57;

/** Number of characters that fit between the name and the status light or edge. */
function operationRoom({ shown, waiting }: ClientGroup, width: number, brief: boolean): number {
  const name = shown.name.split('/')[0]!.length + (waiting > 1 ? ` +${waiting - 1}`.length : 0);
  return Math.floor((width - 0.85 - (brief ? 1.75 : 0.6) - 0.45) / CHARACTER) - name;
}

/** The operation is omitted if fewer characters than this fit. */
const LEAST_ROOM = 4;

/** Truncates like a log cell: `x=27…`, never `x=27 i…`. */
function cut(text: string, room: number): string {
  if (text.length <= room) return text;
  if (room < LEAST_ROOM) return '';
  const short = shortEntry(text);
  return short.length <= room ? short : `${text.slice(0, Math.max(1, room - 1)).trimEnd()}…`;
}

const restWords = (count: number, waiting: number): string =>
  waiting === 0 ? `${count} more` : waiting === count ? `${count} more wait` : `${waiting} of ${count} wait`;

function Rest({ groups, box, unit }: { readonly groups: readonly ClientGroup[]; readonly box: Box; readonly unit: number }) {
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
        {restWords(groups.length, waiting)}
      </text>
    </g>
  );
}

/** Draws a thin line from each waiting client to the node it contacted, along the request's path. */
export function Asking({ groups, layout }: Pick<ClientsProps, 'groups' | 'layout'>) {
  const places = clientPlaces(groups);
  return (
    <g className="stage-asking" aria-hidden>
      {groups.map((g) => {
        const from = boxOf(layout, places, g.client);
        const to = layout.nodes.get(g.shown.to);
        if (g.waiting === 0 || from === undefined || to === undefined) return null;
        return <path key={g.client} d={svgPath(requestWay(from, to, groundOf(layout)))} />;
      })}
    </g>
  );
}
