// Build plugin that writes the license notices of bundled libraries next to the output, as their licenses require.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';

export const LICENSE_NOTICES_FILE = 'licences.txt';
/** The PDF writer loads these fonts by URL, so they are not among the modules of a build. */
const PDF_FONTS = 'dejavu-fonts-ttf';
/** The browser build of JSZip, which writes PowerPoint files, is one module that contains these packages. */
const PACKAGES_IN_JSZIP = ['immediate', 'lie', 'pako', 'setimmediate'];

const findPackageFolder = (name: string): string => fileURLToPath(new URL(`../../node_modules/${name}`, import.meta.url));

/** Add the `workers` plugin to the worker builds, so that their libraries are listed in the same file. */
export function licenseNoticePlugins(): { readonly main: Plugin; readonly workers: Plugin } {
  const folders = new Set([PDF_FONTS, ...PACKAGES_IN_JSZIP].map(findPackageFolder));
  const collect = (modules: Iterable<string>): void => {
    for (const id of modules) folders.add(packageOf(id) ?? '');
  };
  return {
    workers: {
      name: 'synod:notices-of-workers',
      generateBundle() {
        collect(this.getModuleIds());
      },
    },
    main: {
      name: 'synod:notices',
      apply: 'build',
      generateBundle() {
        collect(this.getModuleIds());
        folders.delete('');
        this.emitFile({ type: 'asset', fileName: LICENSE_NOTICES_FILE, source: formatNotices([...folders].sort()) });
      },
    },
  };
}

/** The folder of a module's package, such as `…/node_modules/react` or `…/node_modules/@radix-ui/react-menu`. */
const packageOf = (module: string): string | undefined =>
  /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(module.replace(/^\0/, ''))?.[0];

/** A license text shared by several packages appears once, under all their names. */
function formatNotices(folders: readonly string[]): string {
  const texts = new Map<string, string[]>();
  for (const folder of folders) {
    const text = readLicenseText(folder);
    texts.set(text, [...(texts.get(text) ?? []), describePackage(folder)]);
  }
  const parts = [...texts].map(([text, names]) => `${names.join('\n')}\n\n${text}`);
  return ['Synod is built with these libraries. Each has its own licence.', ...parts].join(`\n\n${'-'.repeat(80)}\n\n`);
}

interface PackageJson {
  readonly name: string;
  readonly version: string;
  readonly license: string;
  readonly repository?: string | { readonly url: string };
}

function describePackage(folder: string): string {
  const { name, version, license, repository } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as PackageJson;
  const source = typeof repository === 'object' ? repository.url : repository;
  return `${name} ${version}, ${license}${source === undefined ? '' : `, source: ${source.replace(/^git\+/, '')}`}`;
}

/** Returns LF line endings, which Git leaves unchanged when a built site is committed. */
function readLicenseText(folder: string): string {
  const files = readdirSync(folder).filter((f) => /^(licen[cs]e|copying|notice)/i.test(f));
  return files.map((f) => readFileSync(join(folder, f), 'utf8').replace(/\r\n?/g, '\n').trim()).join('\n\n');
}
