// Loads the page's fonts into the worker so that raster images match the page. If a font fails to load, the next one in the font stack is
// used.
import type { FontSource } from './export-types.ts';

const scope = self as unknown as { readonly fonts?: FontFaceSet };

export async function loadFonts(sources: readonly FontSource[]): Promise<void> {
  const { fonts } = scope;
  if (fonts === undefined || typeof FontFace === 'undefined') return;
  const loaded = await Promise.allSettled(
    sources.map(({ family, weight, address }) => new FontFace(family, `url(${JSON.stringify(address)})`, { weight }).load()),
  );
  for (const font of loaded) if (font.status === 'fulfilled') fonts.add(font.value);
}
