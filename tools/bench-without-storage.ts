// The engine worker without persistent storage, as in a private window. Benchmarks use it to isolate the cost of IndexedDB.
import '../src/protocols/register/all.ts';
import './bench-no-storage.ts';
import '../src/app/main-worker.ts';
