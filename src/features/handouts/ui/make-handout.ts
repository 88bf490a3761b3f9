import type { HandoutFormat } from '../model/handouts.ts';
import type { Lesson } from '../../lessons/model/lesson.ts';

/**
 * Builds a handout in chunks to keep the page responsive. `onProgress` receives the number of completed lesson steps. Returns null if
 * aborted.
 */
export async function makeHandout(
  { make }: HandoutFormat,
  lessons: readonly Lesson[],
  onProgress: (stops: number) => void,
  signal: AbortSignal,
): Promise<string | null> {
  const chunks: string[] = [];
  for (const chunk of make(lessons)) {
    chunks.push(chunk);
    onProgress(chunks.length);
    await new Promise((resolve) => setTimeout(resolve));
    if (signal.aborted) return null;
  }
  return chunks.join('');
}

/** Prints HTML from a hidden iframe. The iframe stays until the next call, because some browsers read it while printing. */
export function printPage(html: string): void {
  document.getElementById('printed')?.remove();
  const frame = document.createElement('iframe');
  frame.id = 'printed';
  frame.title = 'Handout to print';
  frame.tabIndex = -1;
  frame.setAttribute('aria-hidden', 'true');
  frame.style.cssText = 'position:fixed;width:0;height:0;border:0';
  frame.onload = () => frame.contentWindow?.print();
  frame.srcdoc = html;
  document.body.append(frame);
}
