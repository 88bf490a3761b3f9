// Prose in which node names, ballots, requests, writes and message names are excluded from browser translation.
import type { ReactNode } from 'react';
import { once } from '../../base/index.ts';
import { PROTOCOL_DEFINITIONS } from '../../core/sim/protocol/protocol-catalog.ts';

/** Has one capturing group, so `split` returns the identifiers at odd indexes. The last alternative matches names such as CatchUpReply. */
const identifierPattern = once(() => {
  const messageNames = PROTOCOL_DEFINITIONS.values().flatMap(({ info }) => Object.values(info.messageRoles).flat());
  return new RegExp(String.raw`\b((?:\d+\.)?n\d+|c\d+(?:#\d+)?|[a-z]\w*=\w+|(?:${messageNames.join('|')})s?|(?:[A-Z][a-z]+){2,})\b`);
});

/** The parts are spans, which a translator treats as one sentence. It may reorder them, so changed text gets new elements. */
export function TranslatableText({ text }: { readonly text: string }): ReactNode {
  const parts = text.split(identifierPattern());
  if (parts.length === 1) return <span>{text}</span>;
  return (
    <span key={text}>
      {parts.map(
        (part, index) =>
          part !== '' && (
            <span key={index} translate={index % 2 === 1 ? 'no' : undefined}>
              {part}
            </span>
          ),
      )}
    </span>
  );
}
