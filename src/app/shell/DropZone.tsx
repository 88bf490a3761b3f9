// Captures files dropped anywhere on the page, and text or links pasted outside a text field. app/drop-and-paste.ts classifies and opens
// them.
import { useEffect, useState } from 'react';
import { FolderOpen } from 'lucide-react';
import type { DropOrPasteContent } from '../drop-and-paste.ts';
import { runTransition } from '../../ui/state/playback/transitions.ts';

export function DropZone() {
  const [over, setOver] = useState(false);
  useEffect(() => listen(setOver), []);
  if (!over) return null;
  return (
    <div className="drop-zone" data-testid="drop-zone">
      <FolderOpen className="kit-icon" aria-hidden />
      <p>Drop a saved run, a lecture or a lesson to open it</p>
      <p>To grade submissions, drop the files, a folder or a ZIP.</p>
    </div>
  );
}

const hasFiles = (event: DragEvent): boolean => event.dataTransfer?.types.includes('Files') ?? false;

function listen(setOver: (over: boolean) => void): () => void {
  const over = (event: DragEvent): void => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    setOver(true);
  };
  const leave = (event: DragEvent): void => {
    // Only when the pointer leaves the page, not when it passes from one element to the next.
    if (event.relatedTarget === null) setOver(false);
  };
  const drop = (event: DragEvent): void => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    setOver(false);
    const payload = readDataTransfer(event.dataTransfer);
    void runTransition(() => import('../drop-and-paste.ts').then(({ importDroppedFiles }) => importDroppedFiles(payload)));
  };
  const paste = (event: ClipboardEvent): void => {
    if (event.target instanceof Element && event.target.closest('input, textarea, [contenteditable]') !== null) return;
    const payload = readDataTransfer(event.clipboardData);
    void runTransition(() => import('../drop-and-paste.ts').then(({ importPastedContent }) => importPastedContent(payload)));
  };
  const listeners = new AbortController();
  window.addEventListener('dragover', over, { signal: listeners.signal });
  window.addEventListener('dragleave', leave, { signal: listeners.signal });
  window.addEventListener('drop', drop, { signal: listeners.signal });
  window.addEventListener('paste', paste, { signal: listeners.signal });
  return () => listeners.abort();
}

/** Copies the data synchronously, because the browser exposes it only during the event. */
function readDataTransfer(data: DataTransfer | null): DropOrPasteContent {
  const entries = [...(data?.items ?? [])].map((item) => (item.kind === 'file' ? item.webkitGetAsEntry() : null));
  const folders = entries.filter((entry) => entry !== null).filter((entry): entry is FileSystemDirectoryEntry => entry.isDirectory);
  // Folders also appear in `files`, but cannot be read as files.
  const names = new Set(folders.map((f) => f.name));
  return { files: [...(data?.files ?? [])].filter((f) => !names.has(f.name)), folders, text: data?.getData('text/plain') ?? '' };
}
