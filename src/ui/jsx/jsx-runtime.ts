// The JSX runtime of production builds, selected by `jsxImportSource` in tsconfig.json. See translation-safe.ts.
import type { ElementType, Key, ReactElement } from 'react';
import { jsx as reactJsx } from 'react/jsx-runtime';
import { toTranslationSafeProps, toTranslationSafeType, type ElementProps } from './translation-safe.ts';

export { Fragment, type JSX } from 'react/jsx-runtime';

export const jsx = (type: ElementType, props: ElementProps, key?: Key): ReactElement =>
  reactJsx(toTranslationSafeType(type), toTranslationSafeProps(type, props), key);

// React distinguishes `jsxs` from `jsx` only for its development warnings.
export { jsx as jsxs };
