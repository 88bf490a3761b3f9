// Tells the class which part of a lecture it sees.
import { create } from 'zustand';
import { useOpenPart, type OpenPart } from '../../../../ui/state/lecture/open-lecture.ts';
import { formatPartNumber } from '../../../../ui/state/lecture/show-part.ts';

/** The projector window has no open lecture, so the presenter's window sends the heading. */
export const useProjectedPart = create<{ readonly heading: string | null }>()(() => ({ heading: null }));

export const formatPartHeading = (part: OpenPart | null): string | null =>
  part && `${formatPartNumber(part)}: ${part.lecture.parts[part.index]!.title}`;

export function usePartHeading(isProjector: boolean): string | null {
  const [{ heading }, part] = [useProjectedPart(), useOpenPart()];
  return isProjector ? heading : formatPartHeading(part);
}
