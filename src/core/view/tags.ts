// Status tags on the top edge of a node card, most severe first. Computes only text and widths; core/view/drawing/tag-shapes.ts draws them.
import { formatDuration, pluralize } from '../../base/format.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import type { LeaseViewModel, NodeViewModel } from './frame.ts';
import type { CardDetailLevel } from './stage-layout.ts';

export interface NodeStatusTag {
  readonly key: 'full' | 'battery' | 'member' | 'change' | 'queue' | 'checkpoint' | 'install' | 'wait' | 'lease' | 'region';
  readonly text: string;
  readonly tone: 'bad' | 'warn' | 'quiet';
  /** Width as a multiple of the font size. Fits the longest text that the tag can show. */
  readonly width: number;
  readonly tooltip: string;
  /** True if the text is a countdown that keeps updating between simulation events. */
  readonly moves?: boolean;
}

/** Status tag dimensions, as multiples of the font size. */
const CHARACTER_WIDTH = 0.59;
const PAD = 1.1;
export const STATUS_TAG_GAP = 0.35;
/** Reserves a fixed width so that the countdown does not resize its tag. */
const WIDEST_LEASE_TEXT = 'lease 888 ms';

/** Returns the node's status tags that fit in the width `room`, abbreviated if the full texts do not all fit. */
export function fitNodeStatusTags(n: NodeViewModel, detail: CardDetailLevel, room: number): readonly NodeStatusTag[] {
  const hasRoleHeader = detail === 'full';
  const fullTags = allTags(n, hasRoleHeader, detail === 'small' || detail === 'least');
  const tags = widthOf(fullTags) <= room ? fullTags : allTags(n, hasRoleHeader, true);
  return tags.filter((_, i) => widthOf(tags.slice(0, i + 1)) <= room);
}

const allTags = (n: NodeViewModel, hasRoleHeader: boolean, brief: boolean): readonly NodeStatusTag[] => [
  ...diskTags(n, brief, hasRoleHeader),
  ...memberTags(n, hasRoleHeader),
  ...changeTags(n, brief),
  ...waitTags(n),
  ...checkpointTags(n, brief),
  ...leaseTags(n, brief),
  ...regionTags(n, brief),
];

const widthOf = (tags: readonly NodeStatusTag[]): number => tags.reduce((sum, t) => sum + t.width + STATUS_TAG_GAP, -STATUS_TAG_GAP);

function tag(key: NodeStatusTag['key'], text: string, tone: NodeStatusTag['tone'], tooltip: string): NodeStatusTag {
  return { key, text, tone, width: text.length * CHARACTER_WIDTH + PAD, tooltip };
}

function diskTags({ disk, status }: NodeViewModel, brief: boolean, hasRoleHeader: boolean): NodeStatusTag[] {
  const tags: NodeStatusTag[] = [];
  // Omit the full-disk tag if the card's header already shows that status.
  if (disk.full === true && !(hasRoleHeader && status === 'damaged'))
    tags.push(tag('full', 'disk full', 'bad', 'The disk is full, so writes fail.'));
  if (disk.battery === 'failed')
    tags.push(tag('battery', brief ? 'battery' : 'battery failed', 'bad', 'The write cache battery has failed.'));
  return tags;
}

// Rules M5, A4: a full-detail card shows a follower's membership in its header, so it needs no tag.
function memberTags(n: NodeViewModel, hasRoleHeader: boolean): NodeStatusTag[] {
  if (n.unaware === true && !(hasRoleHeader && n.role === 'follower'))
    return [tag('member', 'removed', 'quiet', 'This node was removed from the cluster but does not know it yet.')];
  if (n.membership === undefined || n.membership === 'member')
    return n.witness === true && (!hasRoleHeader || n.status === 'crashed')
      ? [tag('member', 'witness', 'quiet', 'A witness votes, but stores no state and never becomes leader.')]
      : [];
  if (hasRoleHeader && n.role === 'follower') return [];
  const tooltip =
    n.membership === 'learner' ? 'A learner copies the log, but its vote does not count yet.' : 'This node was removed from the cluster.';
  return [tag('member', n.membership, 'quiet', tooltip)];
}

// Returns status tags for the leader's pending membership change and the requests that it blocks (rules M2, M3).
function changeTags({ change = '', queued }: NodeViewModel, brief: boolean): NodeStatusTag[] {
  if (change === '') return [];
  const tags = [tag('change', brief ? 'members' : 'reconfiguring', 'warn', change)];
  if (queued > 0)
    tags.push(tag('queue', `${queued} queued`, 'warn', `${pluralize(queued, 'request is', 'requests are')} queued at this node.`));
  return tags;
}

// Rules C3, C5: a checkpoint that is being taken or installed.
function checkpointTags(n: NodeViewModel, brief: boolean): NodeStatusTag[] {
  const t = protocolUiTextsOf(n);
  const { checkpoint: c, status } = n;
  if (c === undefined || status === 'crashed') return [];
  if (c.installingFrom !== 0) {
    const text = brief ? 'install' : `installing ${t.checkpointAbbreviation}`;
    return [tag('install', text, 'warn', `This node is installing a ${t.checkpoint} from n${c.installingFrom}.`)];
  }
  if (c.taking === null) return [];
  const { index, until } = c.taking;
  const phase = until === null ? 'is being written to its disk' : 'is being serialized';
  const text = `${brief ? t.checkpointAbbreviation : t.checkpoint} ${index}`;
  return [tag('checkpoint', text, 'warn', `Its ${t.checkpoint} at ${t.slot} ${index} ${phase}.`)];
}

function waitTags({ processor, status }: NodeViewModel): NodeStatusTag[] {
  const waiting = processor?.waiting ?? 0;
  if (waiting === 0 || status === 'crashed') return [];
  return [tag('wait', `CPU ${waiting}`, 'quiet', `${pluralize(waiting, 'event is', 'events are')} waiting for the CPU.`)];
}

function regionTags({ region }: NodeViewModel, brief: boolean): NodeStatusTag[] {
  if (region === undefined) return [];
  // Abbreviate the region name. Only US regions need their compass direction to stay unique.
  const short = region.endsWith('US') ? region : region.replace(/^(West|Central|Southeast|Site) | (South|East)$/, '');
  return [tag('region', brief ? short : region, 'quiet', `Region: ${region}.`)];
}

function leaseTags(n: NodeViewModel, brief: boolean): NodeStatusTag[] {
  const lease = findReadLease(n);
  if (lease === null) return [];
  const tooltip = 'This node may serve reads locally until its lease expires.';
  return [{ ...tag('lease', brief ? 'lease' : WIDEST_LEASE_TEXT, 'quiet', tooltip), moves: !brief }];
}

/** Returns the lease that lets the node serve reads locally (rules Q3, Q4). */
export const findReadLease = (n: NodeViewModel): LeaseViewModel | null =>
  n.leases?.find((l) => l.what === 'leader' || l.what === 'follower') ?? null;

/** Formats the time left on a lease at time `t`. */
export const formatLeaseTag = (lease: LeaseViewModel, t: number): string =>
  `lease ${formatDuration(Math.max(0, Math.ceil((lease.until - t) / 1000) * 1000))}`;
