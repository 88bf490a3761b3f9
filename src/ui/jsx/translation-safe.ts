// Makes all JSX safe for browser translation. A translator replaces text nodes with its own elements. React then updates the detached
// nodes, so the text freezes, or tries to remove them, which throws. React keeps no reference to a text node that is the only child of an
// element, so this module gives every other text an element of its own. It also marks code and identifiers as not translatable.
import { createElement, Fragment, isValidElement, type ElementType, type FunctionComponent, type ReactNode } from 'react';

export interface ElementProps {
  readonly children?: ReactNode;
  readonly className?: string;
  readonly translate?: 'yes' | 'no';
}

/** An inline element without a role. Unlike `span`, it matches no type selector in the stylesheets. */
const TEXT_TAG = 'synod-text';

/** Whitespace must not become a flex or grid item. */
const WHITESPACE_STYLE = { display: 'contents' } as const;

/** Elements that cannot display an HTML child. */
const PLAIN_TEXT_TAGS = /^(option|textarea|title|desc|style|text|tspan|textPath)$/;

const CODE_TAGS = /^(code|kbd|samp|pre)$/;

/** Matches text that consists only of node names (`n1`), ballots (`2.n1`), request IDs (`c1#7`) and writes (`x=1`). */
const IDENTIFIERS = /^(?:(?:(?:\d+\.)?n\d+|c\d+(?:#\d+)?|[a-z]\w*=\w+)(?:[\s,→]+|$))+$/;

const isText = (node: ReactNode): node is string | number => typeof node === 'string' || typeof node === 'number';

const isEmpty = (node: ReactNode): boolean => node === null || node === undefined || typeof node === 'boolean';

const isList = (node: ReactNode): node is readonly ReactNode[] => Array.isArray(node);

/** Returns the concatenated text, or null if `node` contains an element. */
function joinText(node: ReactNode): string | null {
  if (isText(node)) return String(node);
  if (!isList(node)) return isEmpty(node) ? '' : null;
  let joined = '';
  for (const child of node) {
    const text = joinText(child);
    if (text === null) return null;
    joined += text;
  }
  return joined;
}

function createTextElement(text: string, key?: string): ReactNode {
  if (text === '') return null;
  const style = text.trim() === '' ? WHITESPACE_STYLE : undefined;
  return createElement(TEXT_TAG, { key, style, translate: IDENTIFIERS.test(text) ? 'no' : undefined }, text);
}

/**
 * Wraps each run of adjacent text in one element, so that the run remains one flex item. All other children keep their index, by which
 * React matches children without a key. Returns `node` itself if it has no text.
 */
function wrapText(node: ReactNode): ReactNode {
  if (isText(node)) return createTextElement(String(node));
  if (!isList(node)) return node;
  let wrapped: ReactNode[] | null = null;
  for (let index = 0; index < node.length; index++) {
    const child = node[index];
    if (isText(child)) {
      wrapped ??= [...node];
      const start = index;
      while (index + 1 < node.length && joinText(node[index + 1]) !== null) wrapped[++index] = null;
      wrapped[start] = createTextElement(joinText(node.slice(start, index + 1))!, `${TEXT_TAG}-${start}`);
    } else if (isList(child)) {
      const list = wrapText(child);
      if (list !== child) (wrapped ??= [...node])[index] = list;
    }
  }
  return wrapped ?? node;
}

/** Undoes `wrapText` in fragments, which are created before their parent is known. */
function unwrapText(node: ReactNode): ReactNode {
  if (isList(node)) return node.map(unwrapText);
  const isWrapper = isValidElement<ElementProps>(node) && (node.type === Fragment || node.type === TEXT_TAG);
  return isWrapper ? unwrapText(node.props.children) : node;
}

function toSafeChildren(type: ElementType, children: ReactNode): ReactNode {
  // Fragment and Suspense have no element, so even their only child can have siblings in the DOM.
  if (typeof type === 'symbol') return wrapText(children);
  if (typeof children !== 'object') return children;
  if (typeof type === 'string' && PLAIN_TEXT_TAGS.test(type)) {
    const unwrapped = unwrapText(children);
    return joinText(unwrapped) || unwrapped;
  }
  return isList(children) ? joinText(children) || wrapText(children) : children;
}

const isCode = (tag: string, className: string | undefined, children: ReactNode): boolean =>
  CODE_TAGS.test(tag) ||
  (className !== undefined && /(^| )mono( |$)/.test(className)) ||
  (typeof children === 'string' && IDENTIFIERS.test(children));

/** An explicit `translate` attribute takes precedence. */
export function toTranslationSafeProps(type: ElementType, props: ElementProps): ElementProps {
  const children = toSafeChildren(type, props.children);
  const safeProps = children === props.children ? props : { ...props, children };
  const isUntranslatable = typeof type === 'string' && props.translate === undefined && isCode(type, props.className, children);
  return isUntranslatable ? { ...safeProps, translate: 'no' } : safeProps;
}

const safeComponents = new WeakMap<object, FunctionComponent>();

/** Fast Refresh finds a component by its identity, so the development server must not wrap components. */
const hasFastRefresh = import.meta.env?.MODE === 'development';

/** Wraps a function component, because it may return text instead of an element. */
export function toTranslationSafeType(type: ElementType): ElementType {
  if (hasFastRefresh || typeof type !== 'function' || type.prototype?.isReactComponent !== undefined) return type;
  let component = safeComponents.get(type);
  if (component === undefined) {
    component = (props) => wrapText((type as (props: object) => ReactNode)(props));
    component.displayName = type.name;
    safeComponents.set(type, component);
  }
  return component;
}
