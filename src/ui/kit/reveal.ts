/** A ref that scrolls its element into view when it appears, because a form above it can fill a small drawer or a phone. */
export const reveal = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' });
