// Installs the dependencies in a new clone, so that the script after it can import them.
import { existsSync } from 'node:fs';
import { install, requireNode, ROOT } from './setup.mjs';

requireNode();
if (!existsSync(`${ROOT}node_modules/vite`)) install();
