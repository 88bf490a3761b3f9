// Describes the zoomed-out board in sentences, for screen readers and as the alt text of images.
import { capitalize, formatDuration, formatInteger, formatNodeList, nameRange, nodeName, pluralize } from '../../../base/index.ts';
import { nameLimits } from '../../claims/load-causes.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { BoardScene } from '../board/board-scene.ts';
import { hides } from '../board/conclusions.ts';
import { describeCuts, summarizeNode } from '../describe-cluster.ts';
import type { NodeViewModel } from '../frame.ts';
import { formatLatency, formatPerSecond } from './draw-load-charts.ts';
import { RESOURCE_NAMES, wordSyncs } from './draw-queues.ts';
import { rateOf } from './draw-streams.ts';
import type { LoadFrame } from './load-frame.ts';

function describeClients({ frame: { config } }: BoardScene, { recent, waiting, unsent }: LoadFrame): string[] {
  const rate = `${formatInteger(config.clients * config.openPerSecond)} commands per second`;
  const setting =
    config.load === 'open' ? `The load is set to ${rate}.` : `The load is a closed loop of ${pluralize(config.clients, 'client')}.`;
  const latency = recent?.medianMicros ?? null;
  return [
    config.clients === 0 ? 'There is no background load.' : setting,
    ...(recent === null
      ? []
      : [
          `Commands per second: ${formatPerSecond(recent.offered)} offered, ${formatPerSecond(recent.done)} done.`,
          latency === null ? 'There are no recent replies, so the latency is unknown.' : `The median latency is ${formatLatency(latency)}.`,
        ]),
    `Waiting for a reply: ${pluralize(waiting, 'command')}.`,
    ...(unsent === 0 ? [] : [`The clients could not send ${pluralize(unsent, 'command')}.`]),
  ];
}

function describeDisk({ frame }: BoardScene, load: LoadFrame, { id, disk, checkpoint }: NodeViewModel): string {
  const t = termsOf(frame.config);
  const { syncedSlot, recentSync } = load.disks[id - 1]!;
  const sent = load.streams.reduce((sum, stream) => sum + (stream.from === id ? rateOf(stream) : 0), 0);
  return [
    `Disk of ${nodeName(id)}: ${syncedSlot === 0 ? `no ${t.entry.plural}` : nameRange(t.slot, 1, syncedSlot)} synced`,
    (checkpoint?.index ?? 0) > 0 ? `, with ${t.checkpoint.withArticle} up to ${nameRange(t.slot, checkpoint!.index)}` : '',
    `, and ${pluralize(disk.written - disk.synced, 'record')} waiting for fsync.`,
    recentSync === null ? '' : ` An fsync takes ${wordSyncs(recentSync)[0]}.`,
    sent === 0 ? '' : ` ${nodeName(id)} sends ${pluralize(sent, 'message')} per second.`,
  ].join('');
}

function describeLeader({ frame }: BoardScene, { leader: { node, window, openSlots, queued, resources } }: LoadFrame): string[] {
  if (node === null) return ['There is no leader.'];
  const { slot } = termsOf(frame.config);
  return [
    `${nodeName(node)} uses ${openSlots} of the ${pluralize(window, slot.singular, slot.plural)} in its window.`,
    `Waiting for ${slot.withArticle}: ${pluralize(queued, 'command')}.`,
    ...resources.map(
      ({ resource, messages, busyShare }) =>
        `${nodeName(node)}’s ${RESOURCE_NAMES[resource]}: ${busyShare === null ? '' : `${Math.round(busyShare * 100)}% busy, with `}${pluralize(messages, 'message')} waiting.`,
    ),
  ];
}

function describeCharts({ from, points, marks }: LoadFrame): string[] {
  const latencies = points.flatMap(({ medianMicros }) => medianMicros ?? []);
  const done = points.map((point) => point.done);
  const range = (values: readonly number[], format: (value: number) => string): string =>
    `between ${format(Math.min(...values))} and ${format(Math.max(...values))}`;
  const trend = `Since ${from === 0 ? 'the start' : formatDuration(from)}, the commands done per second were ${range(done, formatPerSecond)}`;
  return [
    ...(latencies.length === 0 ? [] : [`${trend}, and the median latency ${range(latencies, formatLatency)}.`]),
    ...marks.map(({ at, wordings }) => `At ${formatDuration(at)}: ${wordings[0]}.`),
  ];
}

export function describeLoadBoard(scene: BoardScene, load: LoadFrame): string[] {
  const { frame } = scene;
  const t = termsOf(frame.config);
  const { limits, lagging } = load.diagnosis;
  const chosen = `${capitalize(t.choose.participle)}: ${load.chosenSlot === 0 ? 'none' : nameRange(t.slot, 1, load.chosenSlot)}.`;
  return [
    ...describeClients(scene, load),
    ...(limits.length === 0 ? [] : [`${capitalize(nameLimits(limits, t))}.`]),
    ...(lagging.length === 0 ? [] : [`Falling behind: ${formatNodeList(lagging)}.`]),
    ...frame.nodes.map(summarizeNode),
    ...describeCuts(frame),
    ...frame.nodes.map((node) => describeDisk(scene, load, node)),
    ...(hides(scene, 'chosen') ? [] : [chosen]),
    ...describeLeader(scene, load),
    ...describeCharts(load),
  ];
}
