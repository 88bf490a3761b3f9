// Variants in which every state is captured: laptop, large screen, presenter mode, and regular, short and landscape phones, each in both
// themes.
import type { BrowserContextOptions } from '@playwright/test';

export type Screen = 'desk' | 'wide' | 'hall' | 'phone' | 'short' | 'lying';
export type Theme = 'light' | 'dark';

export interface Form {
  /** For example, `hall-dark`. */
  readonly name: string;
  readonly screen: Screen;
  readonly theme: Theme;
}

const SIZES: Readonly<Record<Screen, { readonly width: number; readonly height: number }>> = {
  desk: { width: 1280, height: 800 },
  wide: { width: 1920, height: 1080 },
  hall: { width: 1920, height: 1080 },
  phone: { width: 390, height: 844 },
  short: { width: 360, height: 640 },
  lying: { width: 667, height: 375 },
};
const SCREENS = Object.keys(SIZES) as readonly Screen[];
const THEMES: readonly Theme[] = ['light', 'dark'];

export const FORMS: readonly Form[] = SCREENS.flatMap((screen) => THEMES.map((theme) => ({ name: `${screen}-${theme}`, screen, theme })));

export const sizeOf = (screen: Screen): { readonly width: number; readonly height: number } => SIZES[screen];

export const PHONES: readonly Screen[] = ['phone', 'short', 'lying'];

/**
 * Groups of screens that share one page load. A window can be resized, but presenter mode and phone emulation must be set from the start.
 */
export const OPENINGS: readonly (readonly Screen[])[] = [['desk', 'wide'], ['hall'], PHONES];

export function contextOf(screen: Screen): BrowserContextOptions {
  const phone = PHONES.includes(screen);
  // Block service workers, so that cached files cannot replace the served build.
  return { viewport: sizeOf(screen), colorScheme: 'light', isMobile: phone, hasTouch: phone, serviceWorkers: 'block' };
}
