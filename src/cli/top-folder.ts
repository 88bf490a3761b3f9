// Finds the root of the checkout or installed package. Both have a package.json and the built app in dist/.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

function above(folder: string): string {
  const up = dirname(folder);
  return up === folder || existsSync(join(folder, 'package.json')) ? folder : above(up);
}

export const TOP = above(dirname(fileURLToPath(import.meta.url)));
