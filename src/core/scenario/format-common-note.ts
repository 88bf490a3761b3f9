import { formatCommandId, type CommonNodeDecision } from '../../consensus/index.ts';

/** Formats the node events that all protocols share, for golden scenario output. */
export function formatCommonDecision(n: Exclude<CommonNodeDecision, { kind: 'checkpoint' | 'offer' }>): string {
  switch (n.kind) {
    case 'apply':
      return `applies ${n.slot}${n.results.map((r) => (r.repeated ? ' (repeated: no effect)' : '')).join('')}`;
    case 'truncate':
      return `cuts its log up to ${n.index}`;
    case 'queue':
      return `keeps ${formatCommandId(n.session, n.sequence)} waiting (${n.why})`;
    case 'known':
      return `knows ${formatCommandId(n.session, n.sequence)} (${n.why})`;
  }
}
