// The worker's entry: the engine with the stores of this browser.
import { openLibrary } from '../runtime/storage/browser.ts';
import { serve } from '../runtime/host/serve.ts';

serve(openLibrary);
