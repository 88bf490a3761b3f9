// Entry point of the installed `synod` command, equivalent to `npm run synod --`. Without a subcommand, it opens the web app.
import { runCommandLine } from './main.ts';

await runCommandLine('synod');
