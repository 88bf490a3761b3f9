import type { NormalizedEventRecord } from '../../sim/types.ts';

type ClientActivity = Pick<NormalizedEventRecord, 'happening' | 'worldNotes'>;

/** Returns the commands that a client gave up in the event, because it had too many outstanding. */
export const countUnsent = ({ happening, worldNotes }: ClientActivity): number =>
  happening.kind === 'client' ? worldNotes.filter(({ kind }) => kind === 'refused').length : 0;

/** Returns the commands that clients sent for the first time in the event. */
export const countFirstAttempts = ({ happening, worldNotes }: ClientActivity): number =>
  happening.kind === 'input' || (happening.kind === 'client' && happening.what === 'next')
    ? worldNotes.filter(({ kind }) => kind === 'invoke').length
    : 0;
