// Says why a record is void, for its caption, for screen readers and for `show disks`.
import type { Terms } from '../../../base/index.ts';
import type { VoidCause } from '../../claims/void-cause.ts';

export function describeVoidCause(cause: VoidCause, { records, checkpoint }: Terms): string {
  switch (cause) {
    case 'replaced':
      return `a later ${records.vote} replaces it`;
    case 'deleted':
      return `a later ${records.vote} deletes it`;
    case 'beyond-end':
      return `the ${checkpoint.singular} ends the log before it`;
    case 'covered':
      return `the ${checkpoint.singular} covers it`;
  }
}
