// Sets the theme and presenter mode as root element attributes for the style sheets. index.html does the same once before the first paint.
import { useChoices } from '../ui/state/choices.ts';
import { invalidate } from '../ui/state/frame-source.ts';

/** Applies the appearance settings, and reapplies them when they or the system theme change. */
export function applyLook(): void {
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const apply = (): void => {
    const { theme, presenter: large, lecture } = useChoices.getState();
    const hall = lecture === 'hall' || lecture === 'projector';
    const presenter = large || hall;
    const root = document.documentElement;
    holdTransitions(root);
    root.dataset['theme'] = theme === 'system' ? (dark.matches ? 'dark' : 'light') : theme;
    if (presenter) root.dataset['presenter'] = '';
    else delete root.dataset['presenter'];
    if (hall) root.dataset['hall'] = '';
    else delete root.dataset['hall'];
    nameThemeColour(root);
    invalidate();
  };
  apply();
  useChoices.subscribe((now, before) => {
    if (now.theme !== before.theme || now.presenter !== before.presenter || now.lecture !== before.lecture) apply();
  });
  dark.addEventListener('change', apply);
}

/** Suspends CSS transitions briefly so that all elements change at once. */
function holdTransitions(root: HTMLElement): void {
  root.dataset['turning'] = '';
  requestAnimationFrame(() => requestAnimationFrame(() => delete root.dataset['turning']));
}

/** Matches the browser's toolbar color to the page header. */
function nameThemeColour(root: HTMLElement): void {
  const colour = getComputedStyle(root).getPropertyValue('--surface').trim();
  if (colour === '') return;
  for (const meta of document.querySelectorAll<HTMLMetaElement>('meta[name="theme-color"]')) meta.content = colour;
}
