// `synod`, as the installed package has it: the same command line as `npm run synod --`; without a command it opens the laboratory.
import { commandLine } from './main.ts';

await commandLine('synod');
