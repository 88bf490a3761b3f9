// `npm start` serves the production build; `npm run dev` (--dev) starts the development server. Other options go to Vite.
import { spawn } from 'node:child_process';
import { buildIfStale } from '../build/build-if-stale.mjs';
import { install, requireNode, ROOT, VITE } from './setup.mjs';

const args = process.argv.slice(2);
const argsWithout = (flag) => args.filter((arg) => arg !== flag);
const dev = args.includes('--dev');

requireNode();
install();
if (!dev && !buildIfStale({ force: args.includes('--force') })) process.exit(1);

const command = dev ? argsWithout('--dev') : ['preview', ...argsWithout('--force')];
const vite = spawn(process.execPath, [VITE, ...command], { cwd: ROOT, stdio: 'inherit' });
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => vite.kill(signal));
vite.on('exit', (code) => process.exit(code ?? 0));
