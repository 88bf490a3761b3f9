// Vitest reads an imported name through a getter, and through another one for each index file that exports it again. These calls slow down
// every simulation. This plugin replaces a module's getters with their values once the module has loaded.
import type { Plugin } from 'vite';
import { ssrModuleExportsKey } from 'vite/module-runner';

/** V8 stores the exports in a hash table. It switches to fast properties when an object is read as a prototype, hence the last loop. */
const REPLACE_GETTERS = `
;((exports) => {
  for (const [name, value] of Object.entries(exports)) Object.defineProperty(exports, name, { value, writable: true });
  for (const name in Object.create(exports)) break;
})(${ssrModuleExportsKey});`;

/** An export must have its final value when its module has loaded, so the source may have no import cycle and no exported variable. */
export function plainExportsPlugin(): Plugin {
  return {
    name: 'synod-plain-exports',
    enforce: 'post',
    transform: {
      filter: { id: /\/src\/.+\.tsx?$/ },
      handler(code) {
        if (/^export (let|var) /m.test(code)) this.error('Tests would not see changes to an exported variable. Export a function.');
        return { code: code + REPLACE_GETTERS, map: null };
      },
    },
  };
}
