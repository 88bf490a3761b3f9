// Entry point of the standalone page's only script. The page starts its workers from that same script, so the file contains the code that
// they share only once.
import '../protocols/register/definitions.ts';

void (typeof document === 'undefined' ? import('./standalone-worker.ts') : import('./standalone-page.tsx'));
