// Makes fast-check use SYNOD_SEED.
import * as fc from 'fast-check';
import { BASE_SEED } from '../../src/base/seed-testing.ts';

fc.configureGlobal({ seed: BASE_SEED });
