import type { Handout } from '../model/handouts.ts';
import type { Lesson } from '../../lessons/model/lesson.ts';

/**
 * Builds a handout in chunks, yielding to keep the page responsive. `onProgress` receives the number of completed stops. Returns null if
 * aborted.
 */
export async function makeHandout(
  { make }: Handout,
  lessons: readonly Lesson[],
  tell: (stops: number) => void,
  stop: AbortSignal,
): Promise<string | null> {
  const pieces: string[] = [];
  for (const piece of make(lessons)) {
    pieces.push(piece);
    tell(pieces.length);
    await new Promise((go) => setTimeout(go));
    if (stop.aborted) return null;
  }
  return pieces.join('');
}

/** Prints HTML from a hidden iframe. The iframe stays until the next call, because some browsers read it while printing. */
export function printPage(html: string): void {
  document.getElementById('printed')?.remove();
  const frame = document.createElement('iframe');
  frame.id = 'printed';
  frame.title = 'What is printed';
  frame.tabIndex = -1;
  frame.setAttribute('aria-hidden', 'true');
  frame.style.cssText = 'position:fixed;width:0;height:0;border:0';
  frame.onload = () => frame.contentWindow?.print();
  frame.srcdoc = html;
  document.body.append(frame);
}
