// The folder that everything of Synod stands in: the checkout, or the installed package. Both have a package.json, and the built page in dist/.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

function above(folder: string): string {
  const up = dirname(folder);
  return up === folder || existsSync(join(folder, 'package.json')) ? folder : above(up);
}

export const TOP = above(dirname(fileURLToPath(import.meta.url)));
