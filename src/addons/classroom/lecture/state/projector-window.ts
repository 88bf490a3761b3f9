// Opens the projector window. Browsers allow popups only during a user gesture, so this happens before any code is loaded. The windows
// connect through `opener`, which works in every browser, over plain HTTP and from a file. The message protocol is in projector.ts.
import { PROJECTOR_HASH } from '../../../../ui/state/sharing/standalone.ts';
import { currentSite } from '../../../../ui/state/runs/tab-state.ts';
import type { ProjectedPlace } from './projected-place.ts';
import { runTransition } from '../../../../ui/state/playback/transitions.ts';

/** The message that the projector window repeats until it gets a reply. */
export interface ProjectorHandshake {
  readonly type: 'synod projector';
  readonly place: ProjectedPlace | null;
}

/** A file has no origin that a message could name, although `location.origin` is `file://` in some browsers. */
const hasOpaqueOrigin = (): boolean => location.protocol === 'file:' || window.origin === 'null';

/** Sends a message between the presenter's window and the projector window. */
export const postToWindow = (to: Window, message: unknown): void => to.postMessage(message, hasOpaqueOrigin() ? '*' : location.origin);

/** Listens for a projector window, either newly opened or left open across a reload of this page. */
export function listenForProjector(): void {
  window.addEventListener('message', ({ data, source, origin }: MessageEvent<Partial<ProjectorHandshake> | null>) => {
    if (data?.type !== 'synod projector') return;
    if (hasOpaqueOrigin() ? (source as Window | null)?.opener === window : origin === location.origin)
      void import('./lecture.ts').then(({ attachProjectorWindow }) => attachProjectorWindow(source as Window, data.place ?? null));
  });
}

/** Returns null if the browser blocks the popup. An existing projector window is reused. */
function openProjector(): Window | null {
  const url = new URL(location.href);
  url.hash = PROJECTOR_HASH;
  const opened = window.open(url, `synod ${currentSite()} projector`, 'popup,width=1280,height=720');
  return opened === null || opened.closed ? null : opened;
}

/** Starts a lecture, either with a separate projector window ('two') or in this window ('one'). */
export function startPresenting(where: 'two' | 'one'): void {
  const opened = where === 'two' ? openProjector() : null;
  void runTransition(() => import('./lecture.ts').then(({ startLecture }) => startLecture(where, opened)));
}

/** Toggles full screen for the current window. Some phone browsers lack the Fullscreen API. */
export async function toggleFullScreen(): Promise<void> {
  // The browser rejects the full-screen request if the user gesture happened in another window.
  if (document.fullscreenElement === null) await document.documentElement.requestFullscreen?.().catch(() => undefined);
  else await document.exitFullscreen();
}
