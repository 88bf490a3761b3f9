// The page and section that the user guide shows.
import { create } from 'zustand';
import { openDialog } from '../../../ui/state/ui-state.ts';

interface GuideLocation {
  /** A page's ID, and optionally a slash and a section's anchor. */
  readonly path: string;
}

export const useGuideLocation = create<GuideLocation>()(() => ({ path: '' }));

/** Opens the guide at a path such as `runs` or `runs/branches`. */
export function openUserGuide(path: string): void {
  useGuideLocation.setState({ path });
  openDialog('user-guide');
}

/** Handles `#guide=PATH`. Returns true to keep the run paused behind the dialog. */
export function openGuideLink(path: string): boolean {
  openUserGuide(path);
  return true;
}
