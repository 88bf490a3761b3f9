// Vite plugin that builds the standalone page templates: the app as one script and one stylesheet, packed into an HTML file that makes no
// network requests. The development server builds them on demand.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import react from '@vitejs/plugin-react';
import { build, transformWithOxc, type Plugin, type Rolldown } from 'vite';
import { BROWSER_CHECK_SCRIPT, BROWSER_TARGETS } from '../browser-support.ts';
import { STANDALONE_TEMPLATES, type StandaloneTemplate } from './templates.ts';

/** unzipit imports this module only on Node, so the browser builds need no replacement for it. */
export const NODE_ONLY_IMPORTS: string[] = ['node:worker_threads'];

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const readSiblingFile = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

export function standalonePagePlugin(): Plugin {
  return {
    name: 'synod:stand-alone',
    apply: (_, { command, isPreview }) => command === 'build' || isPreview !== true,
    generateBundle: {
      order: 'post', // The page is in the bundle only after Vite's own plugins have run.
      async handler(_, bundle) {
        const page = bundle['index.html'] as Rolldown.OutputAsset;
        for (const template of STANDALONE_TEMPLATES) {
          const html = await buildStandaloneTemplate(template);
          const version = createHash('sha256').update(html).digest('hex').slice(0, 16);
          const source = html.replace('</head>', `<meta name="synod-template" content="${version}"></head>`);
          // Like every cached file, the copy has a hash in its name, so that the service worker of another build cannot mistake it.
          const path = template.isCached ? `assets/stand-alone-${version}.html` : template.fileName;
          for (const fileName of new Set([template.fileName, path])) this.emitFile({ type: 'asset', fileName, source });
          const reference = `<meta name="${template.fileName}" content="${path}" data-version="${version}">`;
          page.source = String(page.source).replace('</head>', `${reference}</head>`);
        }
      },
    },
    configureServer(server) {
      for (const template of STANDALONE_TEMPLATES)
        server.middlewares.use(`/${template.fileName}`, (_request, response, next) => {
          buildStandaloneTemplate(template).then((page) => response.setHeader('content-type', 'text/html; charset=utf-8').end(page), next);
        });
    },
  };
}

/** Builds the standalone page with no run embedded. */
async function buildStandaloneTemplate(template: StandaloneTemplate): Promise<string> {
  const { program, styles } = await buildParts(template);
  const { code: start } = await transformWithOxc(readSiblingFile('start.js'), 'start.js', { sourcemap: false });
  const icon = readFileSync(`${ROOT}public/icon.svg`).toString('base64');
  const parts: Readonly<Record<string, string>> = {
    POLICY: `<meta http-equiv="Content-Security-Policy" content="${contentSecurityPolicy([BROWSER_CHECK_SCRIPT, start, program], template)}">`,
    ICON: `<link rel="icon" href="data:image/svg+xml;base64,${icon}">`,
    PROGRAM: `<script>${BROWSER_CHECK_SCRIPT}</script>\n${toCompressedElement('synod-styles', styles)}\n${toCompressedElement('synod-program', program)}\n<script>${start}</script>`,
  };
  return readSiblingFile('template.html').replaceAll(/<!-- %([A-Z]+)% -->/g, (_, name: string) => parts[name]!);
}

/** Content Security Policy that allows only the given scripts, inline content, and blob or data URLs. */
function contentSecurityPolicy(scripts: readonly string[], { scriptSources }: StandaloneTemplate): string {
  const hashes = scripts.map((s) => `'sha256-${createHash('sha256').update(s).digest('base64')}'`);
  return [
    "default-src 'none'",
    `script-src ${[...hashes, ...scriptSources].join(' ')}`,
    'worker-src blob:',
    "style-src 'unsafe-inline'",
    'font-src data:',
    'img-src data: blob:',
    'media-src blob:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}

const toCompressedElement = (id: string, text: string): string =>
  `<script type="text/plain" id="${id}">${gzipSync(text, { level: 9 }).toString('base64')}</script>`;

async function buildParts(template: StandaloneTemplate): Promise<{ readonly program: string; readonly styles: string }> {
  // The development server sets `NODE_ENV`, but the standalone page is always a production build.
  const { NODE_ENV } = process.env;
  process.env['NODE_ENV'] = 'production';
  try {
    return extractParts(await buildOnce(template));
  } finally {
    if (NODE_ENV === undefined) delete process.env['NODE_ENV'];
    else process.env['NODE_ENV'] = NODE_ENV;
  }
}

const buildOnce = ({ aliases, plugins }: StandaloneTemplate): ReturnType<typeof build> =>
  build({
    root: ROOT,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins: [react(), ...plugins],
    resolve: { alias: aliases },
    build: {
      target: BROWSER_TARGETS,
      write: false,
      assetsInlineLimit: Number.MAX_SAFE_INTEGER,
      cssCodeSplit: false,
      modulePreload: false,
      rolldownOptions: {
        external: NODE_ONLY_IMPORTS,
        input: `${ROOT}src/app/standalone.ts`,
        output: { format: 'iife', codeSplitting: false },
        // Vite's preload helper refers to import.meta, but a single script has nothing to preload.
        transform: { define: { 'import.meta': '{}' } },
        checks: { bundlerTimings: false },
      },
    },
  });

function extractParts(built: Awaited<ReturnType<typeof build>>): { readonly program: string; readonly styles: string } {
  const outputs = [built].flat().flatMap((b) => ('output' in b ? b.output : []));
  const programs = outputs.flatMap((o) => (o.type === 'chunk' ? [o.code] : []));
  const styles = outputs.flatMap((o) => (o.type === 'asset' && o.fileName.endsWith('.css') ? [String(o.source)] : []));
  if (outputs.length !== 2 || programs.length !== 1 || styles.length !== 1)
    throw new Error(`The stand-alone page is one script and one sheet of styles; found ${outputs.map((o) => o.fileName).join(', ')}.`);
  return { program: programs[0]!, styles: styles[0]! };
}
