// The JSX runtime of the development server and the unit tests. See translation-safe.ts.
import type { ElementType, Key, ReactElement } from 'react';
import { jsxDEV as reactJsxDEV } from 'react/jsx-dev-runtime';
import { toTranslationSafeProps, toTranslationSafeType, type ElementProps } from './translation-safe.ts';

export { Fragment, type JSX } from 'react/jsx-dev-runtime';

export function jsxDEV(type: ElementType, props: ElementProps, key: Key | undefined, hasStaticChildren: boolean): ReactElement {
  const safeProps = toTranslationSafeProps(type, props);
  return reactJsxDEV(toTranslationSafeType(type), safeProps, key, hasStaticChildren && Array.isArray(safeProps.children));
}
