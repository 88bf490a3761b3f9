// Listens for a projector's window: the one that “Present” has opened, or one that was open when this page was loaded again. Loaded first, so it is small.

/** Its first word, said until it is answered. */
export const HELLO = 'synod projector';

export function hearProjector(): void {
  window.addEventListener('message', ({ data, source, origin }) => {
    if (data === HELLO && origin === location.origin) void import('./lecture.ts').then(({ meet }) => meet(source as Window));
  });
}
