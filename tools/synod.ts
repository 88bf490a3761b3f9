// CLI entry point for `npm run synod`. Exit codes are stable, and are documented in the help and in docs/reference/cli.md.
import { runCommandLine } from '../src/cli/main.ts';

await runCommandLine('npm run synod --');
