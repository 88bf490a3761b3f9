// Test files that share their modules also share the current notation, which a host changes when it opens a run with its own names.
import { setCurrentNotation } from '../../src/base/index.ts';

setCurrentNotation({});
