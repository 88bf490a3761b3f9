import { useSyncExternalStore } from 'react';

const readPageTheme = (): 'light' | 'dark' => (document.documentElement.dataset['theme'] === 'dark' ? 'dark' : 'light');

function watchPageTheme(onChange: () => void): () => void {
  const observer = new MutationObserver(onChange);
  observer.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  return () => observer.disconnect();
}

/** The theme that the page shows now, with `system` resolved. */
export const usePageTheme = (): 'light' | 'dark' => useSyncExternalStore(watchPageTheme, readPageTheme);
