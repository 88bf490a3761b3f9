// The two templates of the standalone page. Only a page with rule code carries the sandbox and the editor, and may compile WebAssembly.
import { fileURLToPath } from 'node:url';
import type { Alias, Plugin } from 'vite';
import { STANDALONE_CODE_HTML_FILENAME, STANDALONE_HTML_FILENAME } from '../../../src/core/trace/standalone-page.ts';
import { singleBinaryPlugin } from '../package/embed-sandbox.ts';

export interface StandaloneTemplate {
  readonly fileName: string;
  /** Whether the page can export it offline. */
  readonly isCached: boolean;
  readonly aliases: readonly Alias[];
  readonly plugins: readonly Plugin[];
  /** Further values of the policy's `script-src`. */
  readonly scriptSources: readonly string[];
}

const replace = (find: RegExp, path: string): Alias => ({
  find,
  replacement: fileURLToPath(new URL(`../../../src/${path}`, import.meta.url)),
});

const WITHOUT_PDF = replace(/^.*\/browser-pdf\.ts$/, 'runtime/pdf/browser-pdf-unavailable.ts');
const WITHOUT_POWERPOINT = replace(/^.*\/write-pptx\.ts$/, 'features/export/job/pptx/write-pptx-unavailable.ts');

export const STANDALONE_TEMPLATES: readonly StandaloneTemplate[] = [
  {
    fileName: STANDALONE_HTML_FILENAME,
    isCached: true,
    aliases: [
      WITHOUT_PDF,
      WITHOUT_POWERPOINT,
      replace(/^.*\/(start-sandbox|job\/check-draft|judge-level)\.ts$/, 'runtime/sandbox/sandbox-unavailable.ts'),
      replace(/^.*\/(open-editor|RuleEditorPanel|EditRuleButton)\.tsx?$/, 'addons/build-paxos/state/editor-unavailable.ts'),
    ],
    plugins: [],
    scriptSources: [],
  },
  {
    fileName: STANDALONE_CODE_HTML_FILENAME,
    // This template is large, and few visitors need it.
    isCached: false,
    aliases: [WITHOUT_PDF, WITHOUT_POWERPOINT, replace(/^#quickjs-binary$/, 'runtime/sandbox/binary-inline.ts')],
    plugins: [singleBinaryPlugin],
    scriptSources: ["'wasm-unsafe-eval'"],
  },
];
