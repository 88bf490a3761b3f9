// The legend of the board. Its samples come from the functions that draw the board, and a test checks that it has every drawn style.
import type { ThemeColors } from '../drawing/colors.ts';
import type { Frame, NodeViewModel } from '../frame.ts';
import { listMessageLegendEntries, listNodeLegendEntries, type LegendEntry } from './cluster-legend.ts';
import { listLogLegendEntries } from './log-legend.ts';
import { listLoadLegendEntries } from '../load/load-legend.ts';
import { buildOneValueLegend } from '../one-value/legend.ts';
import { modeOf } from '../../sim/protocol/protocol-catalog.ts';
import { listRecordLegendEntries } from '../records/legend.ts';
import { listDiagramLegendEntries } from '../row-diagram/legend.ts';

/** Every sample fits this area. */
export const LEGEND_SAMPLE_AREA = { width: 72, height: 30, fontSize: 13 } as const;

export function buildLegend(frame: Frame, colors: ThemeColors): Readonly<Record<string, readonly LegendEntry[]>> {
  const { unaware: _unaware, ...first } = frame.nodes[0]!;
  const nodes = [1, 2].map((id): NodeViewModel => ({ ...first, id, status: 'up', role: 'follower', cutTo: [] }));
  const { sides: _, ...unpartitioned } = frame;
  const scene = { frame: { ...unpartitioned, nodes, clients: [], flights: [], cuts: [] }, step: null, timeMicros: 1, colors };
  const records = frame.board?.records && { Records: listRecordLegendEntries(scene, LEGEND_SAMPLE_AREA) };
  if (modeOf(frame.config).board === 'roles') return { ...records, ...buildOneValueLegend(scene, LEGEND_SAMPLE_AREA) };
  const load = { 'Under load': listLoadLegendEntries(scene, LEGEND_SAMPLE_AREA) };
  return {
    ...records,
    ...(frame.board?.history && { 'Space–time diagram': listDiagramLegendEntries(scene, LEGEND_SAMPLE_AREA, first.ballot) }),
    // The zoomed-out board's marks come first while it is shown.
    ...(frame.board?.load && load),
    ...(!records && { Disks: listLogLegendEntries(scene, LEGEND_SAMPLE_AREA) }),
    Nodes: listNodeLegendEntries(scene, LEGEND_SAMPLE_AREA),
    Messages: listMessageLegendEntries(scene, LEGEND_SAMPLE_AREA),
    ...load,
  };
}
