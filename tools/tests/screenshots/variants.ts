// Variants in which every state is captured: laptop, large screen, presenter mode, and regular, short and landscape phones, each in both
// themes.
import type { BrowserContextOptions } from '@playwright/test';

export type ScreenPreset = 'desk' | 'wide' | 'hall' | 'phone' | 'short' | 'lying';
type ScreenshotTheme = 'light' | 'dark';

export interface ScreenshotVariant {
  /** For example, `hall-dark`. */
  readonly name: string;
  readonly screen: ScreenPreset;
  readonly theme: ScreenshotTheme;
}

const SIZES: Readonly<Record<ScreenPreset, { readonly width: number; readonly height: number }>> = {
  desk: { width: 1280, height: 800 },
  wide: { width: 1920, height: 1080 },
  hall: { width: 1920, height: 1080 },
  phone: { width: 390, height: 844 },
  short: { width: 360, height: 640 },
  lying: { width: 667, height: 375 },
};
const SCREENS = Object.keys(SIZES) as readonly ScreenPreset[];
const THEMES: readonly ScreenshotTheme[] = ['light', 'dark'];

export const SCREENSHOT_VARIANTS: readonly ScreenshotVariant[] = SCREENS.flatMap((screen) =>
  THEMES.map((theme) => ({ name: `${screen}-${theme}`, screen, theme })),
);

export const viewportOf = (screen: ScreenPreset): { readonly width: number; readonly height: number } => SIZES[screen];

export const PHONE_SCREENS: readonly ScreenPreset[] = ['phone', 'short', 'lying'];

/**
 * Groups of screens that share one page load. A window can be resized, but presenter mode and phone emulation must be set from the start.
 */
export const SCREEN_GROUPS: readonly (readonly ScreenPreset[])[] = [['desk', 'wide'], ['hall'], PHONE_SCREENS];

export function browserContextOptions(screen: ScreenPreset): BrowserContextOptions {
  const phone = PHONE_SCREENS.includes(screen);
  // Block service workers, so that cached files cannot replace the served build.
  const viewport = viewportOf(screen);
  return { viewport, colorScheme: 'light', reducedMotion: 'reduce', isMobile: phone, hasTouch: phone, serviceWorkers: 'block' };
}
