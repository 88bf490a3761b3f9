// Property tests use a fixed seed, so that results depend only on the code. To try other inputs: SYNOD_SEED=7 npm run unit
import fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env['SYNOD_SEED'] ?? 1) });
