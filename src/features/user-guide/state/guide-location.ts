// The page and section that the user guide shows.
import { create } from 'zustand';
import { openDialog } from '../../../ui/state/ui-state.ts';

interface GuideLocation {
  /** The page's file name without `.md`. An unknown name selects the first page. */
  readonly page: string;
  readonly anchor: string;
}

export const useGuideLocation = create<GuideLocation>()(() => ({ page: '', anchor: '' }));

/** Opens the guide at a path such as `runs` or `runs/branches`. */
export function openUserGuide(path: string): void {
  const [page = '', anchor = ''] = path.split('/');
  useGuideLocation.setState({ page, anchor });
  openDialog('user-guide');
}

/** Handles `#guide=PATH`. Returns true to keep the run paused behind the dialog. */
export function openGuideLink(path: string): boolean {
  openUserGuide(path);
  return true;
}
