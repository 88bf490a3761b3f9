// Tracks whether a link is opening its run. Until then the stores describe another run, which the page must neither show nor announce.
import { create } from 'zustand';

export const useOpeningLink = create<{ readonly isOpening: boolean }>()(() => ({ isOpening: false }));

const links = { unfinished: 0 };

const update = (): void => useOpeningLink.setState({ isOpening: links.unfinished > 0 });

/** Hides the run until `open` has finished. Calls may overlap. */
export async function hideRunDuring<T>(open: () => Promise<T>): Promise<T> {
  links.unfinished++;
  update();
  try {
    return await open();
  } finally {
    links.unfinished--;
    update();
  }
}
