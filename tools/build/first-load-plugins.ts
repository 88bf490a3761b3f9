// Build plugins that shorten the first load.
import type { HtmlTagDescriptor, Plugin, Rolldown } from 'vite';
import type * as recorder from './record-first-frame.ts';

const toJsonScript = (id: string, value: unknown): HtmlTagDescriptor => ({
  tag: 'script',
  attrs: { id, type: 'application/json' },
  children: JSON.stringify(value).replaceAll('<', '\\u003c'),
  injectTo: 'body',
});

/** Puts the compiled story and its first frame into the HTML, for src/app/start-page.ts and src/app/recorded-frame.ts. */
export const recordedFramePlugin = (): Plugin => ({
  name: 'synod:recorded-frame',
  apply: 'build',
  async transformIndexHtml() {
    // Vite would bundle a literal path, and with it the engine, whenever it reads the configuration.
    const { recordFirstVisit } = (await import(new URL('./record-first-frame.ts', import.meta.url).href)) as typeof recorder;
    const { compiled, frame } = await recordFirstVisit();
    return [toJsonScript('compiled-story', compiled), toJsonScript('recorded-frame', frame)];
  },
});

/** Lets the HTML request the page's chunk and styles, which the entry script would request one round trip later. */
export const preloadPagePlugin = (): Plugin => ({
  name: 'synod:preload-page',
  apply: 'build',
  transformIndexHtml(_, { bundle = {} }) {
    const page = Object.values(bundle).find((file) => file.type === 'chunk' && file.name === 'page');
    if (page?.type !== 'chunk') throw new Error('The build has no chunk named “page”.');
    const script = { rel: 'modulepreload', href: `./${page.fileName}` };
    const styles = [...page.viteMetadata!.importedCss].map((name) => ({ rel: 'preload', as: 'style', href: `./${name}` }));
    return [script, ...styles].map((attrs) => ({ tag: 'link', attrs: { ...attrs, crossorigin: true }, injectTo: 'head' }));
  },
});

/** Moves the entry script to the end of the HTML. It then downloads during the round trip of the HTML's first requests. */
export const inlineEntryPlugin = (): Plugin => ({
  name: 'synod:inline-entry',
  apply: 'build',
  generateBundle: {
    order: 'post', // Vite fills in the entry script's list of preloads last.
    handler(_, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
      const { fileName, code } = chunks.find(({ isEntry }) => isEntry)!;
      if (chunks.some(({ imports }) => imports.includes(fileName))) throw new Error('A chunk imports from the entry script.');
      if (/<\/script|<!--/i.test(code)) throw new Error('The entry script has text that is not safe in HTML.');
      const html = bundle['index.html'] as Rolldown.OutputAsset;
      html.source = String(html.source)
        .replace(`<script type="module" crossorigin src="./${fileName}"></script>`, '')
        .replace('</body>', () => `<script type="module">${code}</script>\n</body>`);
      Reflect.deleteProperty(bundle, fileName);
    },
  },
});
