// npm run synod: runs of Synod from the command line: run a scenario, verify, export, show and grade trace files, check event lines and lessons.
// Exit codes are in the help and in docs/reference/cli.md, and stable.
import { commandLine } from '../src/cli/main.ts';

await commandLine('npm run synod --');
