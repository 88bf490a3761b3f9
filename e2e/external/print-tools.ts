// Checks printed output with pdfLaTeX and Poppler. Only the specs that other-programs.mjs installs them for may use them.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Compiles twice in `folder`, so that references are resolved, and returns the PDF. Throws at the first error. */
export function compileLatex(source: string, folder: string): Uint8Array {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'document.tex'), source);
  for (let pass = 0; pass < 2; pass++) {
    const options = ['-interaction=batchmode', '-halt-on-error', '-no-shell-escape', 'document.tex'];
    if (spawnSync('pdflatex', options, { cwd: folder }).status !== 0)
      throw new Error(readFileSync(join(folder, 'document.log'), 'utf8').slice(-2000));
  }
  return readFileSync(join(folder, 'document.pdf'));
}

/** Returns the searchable text of each page, with runs of white space reduced to one space. */
export function readPdfPages(pdf: Uint8Array): string[] {
  const { status, stdout, stderr } = spawnSync('pdftotext', ['-layout', '-', '-'], {
    input: pdf,
    encoding: 'utf8',
    maxBuffer: 100_000_000,
  });
  if (status !== 0 || stderr !== '') throw new Error(`pdftotext: ${stderr}`);
  return stdout
    .split('\f')
    .slice(0, -1)
    .map((page) => page.replaceAll(/\s+/g, ' ').trim());
}
