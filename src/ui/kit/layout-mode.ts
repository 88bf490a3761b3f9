// The single source of layout breakpoints. They are measured in rem, so that zoom, browser text size and presenter mode all count. Styles
// read the result from `data-mode` and `data-shape`.
import { useSyncExternalStore } from 'react';
import { closeDrawer } from '../state/ui-state.ts';

/**
 * `phone`: the cluster diagram and one tabbed panel. `tablet` (portrait): the diagram above two panels. `desk`: the diagram next to the log
 * and events. `wide`: also shows the inspector next to the events.
 */
export type LayoutMode = 'phone' | 'tablet' | 'desk' | 'wide';

/** Phone layout. `upright`: stacked. `lying`: side by side. `low`: stacked and taller than the window, so the page scrolls. */
export type PhoneLayout = 'upright' | 'lying' | 'low';

/** Minimum window width for the two-column landscape layout. */
const MIN_LANDSCAPE_WIDTH_REM = 34;
/** Minimum height that fits the cluster diagram, one panel and the toolbars without scrolling. */
const MIN_PORTRAIT_HEIGHT_REM = 34;
/** Minimum portrait width for two panels below the cluster diagram. */
const MIN_TABLET_WIDTH_REM = 44;
/** Minimum size that fits the log panel above the event list, plus the toolbars. */
const MIN_DESKTOP_SIZE_REM = { width: 60, height: 34 };
/** A portrait window at least this wide uses the desktop layout. */
const MIN_PORTRAIT_DESKTOP_REM = 80;
/** Just above 96 rem, the width of a 1920 px window in presenter mode. */
const MIN_WIDE_WIDTH_REM = 100;

function layoutModeForSize(width: number, height: number): LayoutMode {
  if (height > width && width < MIN_PORTRAIT_DESKTOP_REM) return width < MIN_TABLET_WIDTH_REM ? 'phone' : 'tablet';
  if (width < MIN_DESKTOP_SIZE_REM.width || height < MIN_DESKTOP_SIZE_REM.height) return 'phone';
  return width < MIN_WIDE_WIDTH_REM ? 'desk' : 'wide';
}

function phoneLayoutForSize(width: number, height: number): PhoneLayout {
  if (width >= height && width >= MIN_LANDSCAPE_WIDTH_REM) return 'lying';
  return height < MIN_PORTRAIT_HEIGHT_REM ? 'low' : 'upright';
}

/** Larger clusters need a taller diagram on phones. */
export const clusterSizeCategory = (nodes: number): 'most' | 'many' | undefined => (nodes > 8 ? 'most' : nodes > 6 ? 'many' : undefined);

const inRem = <T>(decide: (width: number, height: number) => T): T => {
  const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
  return decide(window.innerWidth / rem, window.innerHeight / rem);
};
const readMode = (): LayoutMode => inRem(layoutModeForSize);
const readShape = (): PhoneLayout => inRem(phoneLayoutForSize);
/** Embed mode shows only the cluster diagram and one toolbar, so the layout depends only on the window width. */
const readSlideMode = (): LayoutMode => inRem((width) => layoutModeForSize(width, Infinity));

function subscribe(onChange: () => void): () => void {
  window.addEventListener('resize', onChange);
  // Watches the root element's attributes, because presenter mode sets one that changes the root font size.
  const observer = new MutationObserver(onChange);
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-presenter'] });
  return () => {
    window.removeEventListener('resize', onChange);
    observer.disconnect();
  };
}

export const isPhoneLayout = (): boolean => readMode() === 'phone';

/** Closes the drawer on phones, where it covers the cluster diagram. Call after an action that changes the diagram. */
export function closeDrawerOnPhone(): void {
  if (isPhoneLayout()) closeDrawer();
}

export const useLayoutMode = (slide = false): LayoutMode => useSyncExternalStore(subscribe, slide ? readSlideMode : readMode);
export const usePhoneLayout = (): PhoneLayout => useSyncExternalStore(subscribe, readShape);
