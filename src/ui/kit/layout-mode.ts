// Which screen this is. The only place that decides it: by width and height, in units of the root's font size, so that zoom, browser text size and
// presenter mode count. What follows from it is in the shell's parts and, by `data-mode` and `data-shape`, in their styles.
import { useSyncExternalStore } from 'react';
import { closeDrawer } from '../state/choices.ts';

/**
 * phone: the stage, and one panel with tabs · tablet, upright: the stage over two panels · desk: the stage beside the log over the events · wide: the
 * inspector beside the events.
 */
export type LayoutMode = 'phone' | 'tablet' | 'desk' | 'wide';

/** Of a phone. upright: one above the other · lying: beside one another · low: upright, and higher than the window, so that the page is scrolled. */
export type PhoneShape = 'upright' | 'lying' | 'low';

/** Two columns need so much. */
const LYING_FROM_REM = 34;
/** Stage, panel and everything that is always there, one above the other. */
const UPRIGHT_FROM_REM = 34;
/** An upright window as wide as this has room for two panels under the stage. */
const TABLET_FROM_REM = 44;
/** The log over the events, and what is always there. */
const DESK_FROM_REM = { width: 60, height: 34 };
/** An upright window as wide as this is a desk’s. */
const UPRIGHT_DESK_FROM_REM = 80;
/** Above presenter mode at 1920 px, which has 96. */
const WIDE_FROM_REM = 100;

export function modeFor(width: number, height: number): LayoutMode {
  if (height > width && width < UPRIGHT_DESK_FROM_REM) return width < TABLET_FROM_REM ? 'phone' : 'tablet';
  if (width < DESK_FROM_REM.width || height < DESK_FROM_REM.height) return 'phone';
  return width < WIDE_FROM_REM ? 'desk' : 'wide';
}

export function shapeFor(width: number, height: number): PhoneShape {
  if (width >= height && width >= LYING_FROM_REM) return 'lying';
  return height < UPRIGHT_FROM_REM ? 'low' : 'upright';
}

/** So many nodes need a higher stage on a phone. */
export const crowding = (nodes: number): 'most' | 'many' | undefined => (nodes > 8 ? 'most' : nodes > 6 ? 'many' : undefined);

const inRem = <T>(decide: (width: number, height: number) => T): T => {
  const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
  return decide(window.innerWidth / rem, window.innerHeight / rem);
};
const readMode = (): LayoutMode => inRem(modeFor);
const readShape = (): PhoneShape => inRem(shapeFor);
/** On a slide there are only the stage and the bar under it: the bar’s width is what counts. */
const readSlideMode = (): LayoutMode => inRem((width) => modeFor(width, Infinity));

function subscribe(changed: () => void): () => void {
  window.addEventListener('resize', changed);
  // Presenter mode changes the root's font size by an attribute.
  const observer = new MutationObserver(changed);
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-presenter'] });
  return () => {
    window.removeEventListener('resize', changed);
    observer.disconnect();
  };
}

export const isPhone = (): boolean => readMode() === 'phone';

/** After an act in a drawer whose outcome is seen on the stage: a phone’s drawer lies over it. */
export function uncoverStage(): void {
  if (isPhone()) closeDrawer();
}

export const useLayoutMode = (slide = false): LayoutMode => useSyncExternalStore(subscribe, slide ? readSlideMode : readMode);
export const usePhoneShape = (): PhoneShape => useSyncExternalStore(subscribe, readShape);
