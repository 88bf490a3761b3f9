// Serves the built app under a subpath for the end-to-end tests, as a school's server would. Listens on a free port and prints it.
import { ROOT } from '../setup/setup.mjs';
import { serveFolder } from '../../src/cli/static-server.ts';

const [base = '/courses/paxos/'] = process.argv.slice(2);
const server = serveFolder(`${ROOT}dist`, base);
server.listen(0, '127.0.0.1', () => console.log(`The built app is served on port ${server.address().port} under ${base}.`));
