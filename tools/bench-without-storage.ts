// The engine worker without persistent storage, as in a private window. Benchmarks use it to isolate the cost of IndexedDB.
import './bench-no-storage.ts';
import '../src/app/main-worker.ts';
