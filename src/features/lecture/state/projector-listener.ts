// Listens for a projector window, either newly opened by "Present" or left open across a reload of this page. Part of the initial bundle,
// so keep it small.

/** Handshake message that the projector window repeats until it gets a reply. */
export const PROJECTOR_HANDSHAKE = 'synod projector';

export function listenForProjector(): void {
  window.addEventListener('message', ({ data, source, origin }) => {
    if (data === PROJECTOR_HANDSHAKE && origin === location.origin)
      void import('./lecture.ts').then(({ attachProjectorWindow }) => attachProjectorWindow(source as Window));
  });
}
