// Dev server for the test pages that run from source. The default configuration would reload open pages when Vite discovers a dependency or
// a file changes.
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';

export default defineConfig({
  root: fileURLToPath(new URL('..', import.meta.url)),
  optimizeDeps: { noDiscovery: true },
  server: { host: '127.0.0.1', hmr: false, watch: null },
});
