// Parses and formats URL fragments such as `#world=the-leader-dies&event=1204&now`. Users keep these URLs in slides, bookmarks and
// submissions, so the output must never change.

/** The decoded parameters of a fragment. A flag such as `now` has the value ''. */
export type FragmentParams = ReadonlyMap<string, string>;

/** Parameters to format, in order. `true` is written as a flag. `false` and `null` are omitted. */
export type UrlFragmentInput = Readonly<Record<string, string | number | boolean | null>>;

/**
 * Parses the text after the first `#`, or the whole text if it has no `#`. A further `#` separates parameters like `&`, because users
 * append `#lesson=…` to URLs that already have a fragment. If a parameter is repeated, the first value wins.
 */
export function parseFragment(url: string): FragmentParams {
  const params = new Map<string, string>();
  for (const part of url.slice(url.indexOf('#') + 1).split(/[&#]/)) {
    const [name = '', ...value] = part.split('=').map(decodeComponent);
    if (name !== '' && !params.has(name)) params.set(name, value.join('='));
  }
  return params;
}

function decodeComponent(text: string): string {
  return text.replaceAll('+', ' ').replace(/(?:%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      // The percent-encoded bytes are not valid UTF-8.
      return '\ufffd';
    }
  });
}

/** Formats a fragment without its leading `#`. */
export const formatFragment = (values: UrlFragmentInput, escape: (text: string) => string = encodeURIComponent): string =>
  Object.entries(values)
    .filter(([, value]) => value !== null && value !== false)
    .map(([name, value]) => (value === true ? name : `${name}=${escape(String(value))}`))
    .join('&');

/** Escapes a value that people read and edit: `,`, `:` and `=` are kept, and a space becomes `+`. */
export const encodeReadableUrlValue = (text: string): string =>
  encodeURIComponent(text)
    .replace(/%2C|%3A|%3D/g, decodeURIComponent)
    .replaceAll('%20', '+');

export const withFragment = (url: string, fragment: string): string => `${url.replace(/#.*/s, '')}#${fragment}`;

/** Returns null unless the text is a plain decimal event number. */
export const parseEventNumber = (text = ''): number | null => (/^\d{1,12}$/.test(text) ? Number(text) : null);

/** Parses the fragment of every URL in pasted text. The text may be prose, or a single URL that an email client wrapped. */
export function findUrlFragments(text: string): FragmentParams[] {
  const unwrapped = /^(https?|file):\/\/[^ \t]*$/.test(text) ? text.replace(/\s+/g, '') : text;
  const isSentence = /\s/.test(unwrapped);
  return Array.from(unwrapped.matchAll(/#[^#\s"<>`]+/g), ([fragment]) =>
    parseFragment((isSentence ? fragment.replace(/[.,;:!?)\]]{1,4}$/, '') : fragment).replace(/(&event=\d+)[^\w&][^&]*$/, '$1')),
  );
}

/** Returns the distinct values of the `trace` URL parameter in text or HTML, even in links that a mail scanner percent-encoded. */
export const findTraceUrlParams = (text: string): string[] => [
  ...new Set(Array.from(text.matchAll(/(?:[#&;]|%23)trace(?:=|%3D)([\w-]+)/gi), (match) => match[1]!)),
];
