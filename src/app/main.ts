// App entry point. The build puts it into the HTML, together with React's renderer. The rest of the page follows in other files.
import '../protocols/register/definitions.ts';
import { createRoot } from 'react-dom/client';
import { PAGE_WORKERS } from './workers.ts';

const root = document.getElementById('root')!;
import('./start-page.ts').then(
  ({ startPage }) => startPage(createRoot(root), PAGE_WORKERS),
  (error: unknown) => {
    root.append('Synod could not be loaded. Check the network connection, and reload the page.');
    throw error;
  },
);
