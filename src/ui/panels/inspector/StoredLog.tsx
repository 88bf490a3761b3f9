// Paged table of a node's stored log rows at the displayed moment. Shows the newest page by default, and refetches when rows are
// written or synced.
import { useState } from 'react';
import { ChevronFirst, ChevronLast, ChevronLeft, ChevronRight } from 'lucide-react';
import { engine } from '../../state/engine/engine-client.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import type { EngineReplies } from '../../../runtime/host/protocol.ts';
import { ToolButton } from '../../kit/Button.tsx';
import { formatInteger, formatNodeList, pluralize, verbatim } from '../../../base/index.ts';
import { Section } from '../../kit/Panel.tsx';
import { useLatestReply } from '../../state/engine/use-reply.ts';
import { TableHead } from '../../kit/Lists.tsx';
import { ErrorMessage } from '../../kit/Status.tsx';

type StoredRows = EngineReplies['stored-rows']['rows'];

const PAGE_SIZE = 12;

/** Index of a page's first row, or 'end' for the newest page. */
type PageStart = number | 'end';

export function StoredLog({ node, written, synced }: { readonly node: number; readonly written: number; readonly synced: number }) {
  const [pageStart, setPageStart] = useState<PageStart>('end');
  const isInPast = useRunState(({ frame, run }) => frame !== null && run !== null && frame.event < run.tipEvent);
  // Two moments can have the same number of rows, but different ones.
  const position = useRunState(({ frame, playing }) => (playing ? null : frame?.event));
  const { reply: page, error } = useLatestReply(`${node} ${pageStart} ${written} ${synced} ${position}`, async () => {
    const from = pageStart === 'end' || pageStart >= written ? Math.max(0, written - PAGE_SIZE) : pageStart;
    return { ...(await engine.request('stored-rows', { node, from, count: PAGE_SIZE })), from };
  });
  return (
    <Section
      title="Write-ahead log"
      note={
        page === null ? undefined : isInPast ? 'at this moment' : page.kind === 'indexeddb' ? 'as stored in IndexedDB' : 'in memory only'
      }
    >
      <ErrorMessage text={error} />
      {page === null ? error === '' && <p className="kit-sentence">Loading…</p> : <Table rows={page.rows} node={node} />}
      {page !== null && <Pager from={page.from} total={page.total} pageStart={pageStart} onPageChange={setPageStart} />}
    </Section>
  );
}

function Table({ rows, node }: { readonly rows: StoredRows; readonly node: number }) {
  if (rows.length === 0) return <p className="kit-sentence">n{node} has no stored records.</p>;
  return (
    <table className="kit-table-compact inspector-rows">
      <TableHead columns={['Row', 'Record', 'Checksum']} />
      <tbody>
        {rows.map((r) => (
          <tr key={r.lsn} data-synced={r.synced}>
            <td className="mono">{r.lsn}</td>
            <td title={formatStoredLogRow(r.text) === verbatim(r.text) ? undefined : verbatim(r.text)}>
              {formatStoredLogRow(r.text)}
              {!r.synced && <span className="inspector-unsynced">written, not synced</span>}
            </td>
            <td className="mono">{r.sum}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface PagerProps {
  readonly from: number;
  readonly total: number;
  readonly pageStart: PageStart;
  readonly onPageChange: (pageStart: PageStart) => void;
}

function Pager({ from, total, pageStart, onPageChange }: PagerProps) {
  if (total <= PAGE_SIZE) return null;
  const last = Math.min(total, from + PAGE_SIZE);
  const end = pageStart === 'end' || last >= total;
  return (
    <div className="inspector-pages">
      <ToolButton icon={ChevronFirst} label="First rows" disabled={from === 0} onClick={() => onPageChange(0)} />
      <ToolButton
        icon={ChevronLeft}
        label="Earlier rows"
        disabled={from === 0}
        onClick={() => onPageChange(Math.max(0, from - PAGE_SIZE))}
      />
      <span>
        {formatInteger(from + 1)} to {formatInteger(last)} of {formatInteger(total)}
      </span>
      <ToolButton
        icon={ChevronRight}
        label="Later rows"
        disabled={end}
        onClick={() => onPageChange(from + 2 * PAGE_SIZE >= total ? 'end' : from + PAGE_SIZE)}
      />
      <ToolButton icon={ChevronLast} label="Newest rows" disabled={end} onClick={() => onPageChange('end')} />
    </div>
  );
}

/** The fields of a checkpoint row that the summary reads. */
interface StoredCheckpoint {
  readonly type: 'checkpoint';
  readonly ballot: { readonly round: number; readonly node: number };
  readonly checkpoint: {
    readonly index: number;
    readonly bytes: number;
    readonly state: { readonly items: readonly (readonly [string, unknown, ...unknown[]])[]; readonly sessions: readonly unknown[] };
    readonly configurations: readonly { readonly members: readonly number[] }[];
  };
}

/** Summarizes a stored checkpoint row, which is too long to read, keeping any "torn" or "damaged" suffix. Other rows are unchanged. */
export function formatStoredLogRow(text: string): string {
  if (!text.includes('"type":"checkpoint"')) return verbatim(text);
  const flaw = / (torn|damaged)$/.exec(text)?.[1];
  const row = parse(flaw === undefined ? text : text.slice(0, -flaw.length - 1));
  return row === null ? verbatim(text) : summarizeCheckpoint(row) + (flaw === undefined ? '' : ` It is ${flaw}.`);
}

function parse(text: string): StoredCheckpoint | null {
  try {
    const row = JSON.parse(text) as StoredCheckpoint;
    return row.type === 'checkpoint' ? row : null;
  } catch {
    return null; // The stored row cannot be parsed, so its text is shown unchanged.
  }
}

function summarizeCheckpoint({ checkpoint: c, ballot }: StoredCheckpoint): string {
  const keys = c.state.items.filter(([, value]) => value !== null).length;
  const members = c.configurations.at(-1)?.members ?? [];
  const promise = ballot.round === 0 ? '' : `; promised ${ballot.round}.n${ballot.node}`;
  return `Checkpoint at slot ${c.index}: ${pluralize(keys, 'key')}, ${pluralize(c.state.sessions.length, 'session')}, members ${formatNodeList(members)}, ${c.bytes} bytes${promise}.`;
}
