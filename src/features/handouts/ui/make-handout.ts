// A handout made in the page, a little at a time, so that the page goes on meanwhile; and printed.
import type { Handout } from '../model/handouts.ts';
import type { Lesson } from '../../lessons/model/lesson.ts';

/** Null where it was stopped. `tell`: how many stops are done. */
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

/** In a frame of its own, so that the page itself is not printed. It stays until the next one: some browsers read it while they print. */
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
