// The window for the projector, opened by a press: browsers allow no other, so it is opened before anything is loaded. What is said to it stands in
// projector.ts. The two windows know one another by `opener`, which works over plain http and from a file, in every browser.
import { PROJECTOR_HASH } from '../../../ui/state/alone.ts';
import { home } from '../../../ui/state/tab.ts';

/** Null: the browser has blocked it. One that is open already comes forward. */
export function openProjector(): Window | null {
  const address = new URL(location.href);
  address.hash = PROJECTOR_HASH;
  const opened = window.open(address, `synod ${home()} projector`, 'popup,width=1280,height=720');
  return opened === null || opened.closed ? null : opened;
}

/** A lecture begins: with a window for the projector beside this one, or in this one. */
export function present(where: 'two' | 'one'): void {
  const opened = where === 'two' ? openProjector() : null;
  void import('./lecture.ts').then(({ begin }) => begin(where, opened));
}

/** Of whatever window this runs in; some browsers have none, on phones. */
export async function toggleFullScreen(): Promise<void> {
  // Refused where the press was not made in this window.
  if (document.fullscreenElement === null) await document.documentElement.requestFullscreen?.().catch(() => undefined);
  else await document.exitFullscreen();
}
