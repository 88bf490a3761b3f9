// Entry point of the engine worker, using the browser's storage.
import { openLibrary } from '../runtime/storage/browser.ts';
import { serve } from '../runtime/host/serve.ts';

serve(openLibrary);
