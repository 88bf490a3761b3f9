/** The theme that the page shows now, with `system` resolved. */
export const resolvedPageTheme = (): 'light' | 'dark' => (document.documentElement.dataset['theme'] === 'dark' ? 'dark' : 'light');
