// The compiler calls `createElement` instead of `jsx` if `key` follows a spread, as in `<Row {...props} key={id} />`.
import { createElement as createReactElement, type ElementType, type ReactElement, type ReactNode } from 'react';
import { toTranslationSafeProps, toTranslationSafeType, type ElementProps } from './translation-safe.ts';

export function createElement(type: ElementType, props: ElementProps, ...childList: ReactNode[]): ReactElement {
  const { children, ...rest } = toTranslationSafeProps(type, {
    ...props,
    children: childList.length > 1 ? childList : (childList[0] ?? props.children),
  });
  // React requires keys in an array, but not in separate arguments.
  return createReactElement(
    toTranslationSafeType(type),
    rest,
    ...(childList.length > 1 && Array.isArray(children) ? children : [children]),
  );
}
