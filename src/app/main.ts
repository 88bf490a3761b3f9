// App entry point. The build puts it into the HTML, together with React's renderer. The rest of the page follows in other files.
import '../protocols/register/definitions.ts';
import { createRoot } from 'react-dom/client';
import { mayHaveStoredRuns } from '../runtime/storage/store-names.ts';
import { PAGE_WORKERS } from './workers.ts';

// The browser answers while the page downloads, so that the page's first render can have the recorded frame.
const storageCheck = mayHaveStoredRuns();

import('./start-page.ts').then(
  ({ startPage }) => startPage(createRoot(document.getElementById('root')!), PAGE_WORKERS, storageCheck),
  (error: unknown) => {
    document.getElementById('start-screen')!.textContent = 'Synod could not be loaded. Check the network connection, and reload the page.';
    throw error;
  },
);
