// Title suffixes that distinguish a run or a lecture that Synod has added from its original.
import { truncateText } from '../../base/index.ts';
import { ANNOTATION_LIMITS } from '../history/run-annotations.ts';

export const DUPLICATE_SUFFIX = ' (from backup)';
export const EARLIER_SUFFIX = ' (earlier version)';

/** Shortens the title if the suffix would not fit. */
export const withTitleSuffix = (title: string, suffix: string): string =>
  title.endsWith(suffix) ? title : truncateText(title, ANNOTATION_LIMITS.title - suffix.length) + suffix;
