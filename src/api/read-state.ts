// Converts a running simulation to the public `State` type, using the same view models as the web app.
import { formatAddress, type Slot } from '../base/units.ts';
import type { ScenarioRunner } from '../core/scenario/runner.ts';
import { printMessage } from '../core/sim/messages/table.ts';
import type { LogCellViewModel, LogViewModel } from '../core/view/frame.ts';
import { MAX_VISIBLE_SLOTS, buildLogFrame } from '../core/view/project-log.ts';
import { buildLeaderFrame, buildNodeFrame } from '../core/view/project-node.ts';
import { frameBuilderOf } from '../core/view/protocol-view.ts';
import type { LogSlot, NodeState, State } from './index.ts';

export function buildApiClusterState(runner: ScenarioRunner): State {
  const { world } = runner;
  const logs = [...logChunks(runner)];
  const leader = buildLeaderFrame(world);
  return {
    events: world.events,
    at: runner.clock,
    leader: leader === null ? null : formatAddress(leader.node),
    nodes: world.nodes.map((n, i): NodeState => {
      const { status, role, promised, commitIndex, appliedIndex } = buildNodeFrame(world, n, []);
      const log = logs.flatMap(({ first, rows }) => slotsOf(first, rows[i]!.cells));
      const values = status === 'crashed' ? [] : n.node.machine.contents().map(([key, value]) => [key, value] as const);
      const fields = { status, role, promised: promised?.text ?? null, commitIndex, appliedIndex };
      return { name: formatAddress(n.id), ...fields, log, values: Object.fromEntries(values) };
    }),
    chosen: logs.flatMap(({ first, truth }) => slotsOf(first, truth).map(({ slot, entry }) => ({ slot, entry }))),
    messages: world.flights().map(({ from, to, message, sentAt, arrivesAt }) => ({
      from: formatAddress(from),
      to: formatAddress(to),
      type: message.type,
      text: printMessage(message),
      sentAt,
      arrivesAt,
    })),
  };
}

/** Yields the log in chunks of up to `MAX_VISIBLE_SLOTS`, starting at the first slot that some node still has. */
function* logChunks({ world, checks }: ScenarioRunner): Generator<LogViewModel> {
  const { last } = frameBuilderOf(world).extent(world);
  const minFloor = Math.min(...world.nodes.map((n) => n.node.log.floor));
  for (let first = minFloor + 1; first <= last; first += MAX_VISIBLE_SLOTS)
    yield buildLogFrame(world, { firstSlot: first, slots: Math.min(MAX_VISIBLE_SLOTS, last - first + 1) }, checks).log;
}

function slotsOf(first: Slot, cells: readonly LogCellViewModel[]): LogSlot[] {
  return cells.flatMap(({ state, text, ballot }, i) =>
    state === 'empty' || state === 'gap' || state === 'folded'
      ? []
      : [{ slot: first + i, state, entry: text, ballot: ballot?.text ?? null }],
  );
}
