// Reads the database directly, as a check that is independent of the app. Functions passed to `page.evaluate` must be self-contained.
import type { StoredRow } from '../../src/runtime/storage/run-database.ts';

/**
 * Commands that one node has stored: those in votes and learned entries (as `session#sequence`), and each session's highest checkpointed
 * sequence number.
 */
export interface NodeStoredCommands {
  readonly commands: readonly string[];
  readonly checkpointed: readonly (readonly [session: number, sequence: number])[];
}

/** Returns each node's stored commands, or null if the database is missing or empty. */
export async function readStoredCommands(name: string): Promise<readonly NodeStoredCommands[] | null> {
  if (!(await indexedDB.databases()).some((d) => d.name === name)) return null;
  const open = (): Promise<IDBDatabase> =>
    new Promise((resolve, reject) => {
      const opening = indexedDB.open(name);
      opening.onsuccess = () => resolve(opening.result);
      opening.onerror = () => reject(new Error(String(opening.error)));
    });
  // After a kill, the browser occasionally finds its files corrupted. The first open then fails, and a retry gets an empty database.
  const db = await open().catch(open);
  if (!db.objectStoreNames.contains('rows')) {
    db.close();
    return null;
  }
  const rows = await new Promise<readonly { node: number; text: string }[]>((resolve, reject) => {
    const request = db.transaction('rows').objectStore('rows').getAll();
    request.onsuccess = () => resolve(request.result as { node: number; text: string }[]);
    request.onerror = () => reject(new Error(String(request.error)));
  });
  db.close();
  const nodes: { commands: Set<string>; checkpointed: Map<number, number> }[] = [];
  for (const { node, text } of rows) {
    const { commands, checkpointed } = (nodes[node] ??= { commands: new Set(), checkpointed: new Map() });
    for (const found of text.matchAll(/"session":(\d+),"sequence":(\d+)/g)) commands.add(`${found[1]}#${found[2]}`);
    if (!text.startsWith('{"type":"checkpoint"')) continue;
    const { checkpoint } = JSON.parse(text) as { checkpoint: { state: { sessions: [number, number, unknown][] } } };
    for (const [session, sequence] of checkpoint.state.sessions)
      checkpointed.set(session, Math.max(sequence, checkpointed.get(session) ?? 0));
  }
  return rows.length === 0 ? null : nodes.map((n) => ({ commands: [...n.commands], checkpointed: [...n.checkpointed] }));
}

/** Returns all disk rows, ordered by node and LSN. `readStoredCommands` is faster for a long run, because it returns less. */
export async function readStoredRows(name: string): Promise<readonly StoredRow[]> {
  if (!(await indexedDB.databases()).some((d) => d.name === name)) return [];
  const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(new Error(String(request.error)));
    });
  const db = await resultOf(indexedDB.open(name));
  const rows: unknown = db.objectStoreNames.contains('rows') ? await resultOf(db.transaction('rows').objectStore('rows').getAll()) : [];
  db.close();
  return rows as StoredRow[];
}

/** The number of commands acknowledged to each client so far. */
export interface ClientAckCounts {
  readonly session: string;
  readonly event: number;
  readonly clients: readonly { readonly session: number; readonly acknowledged: number }[];
}

/** Reads each client's acknowledged command count from the displayed state. Returns null until a run is displayed. */
export function readClientAckCounts(): ClientAckCounts | null {
  const frame = window.synod?.frame();
  const run = window.synod?.run();
  if (!frame || !run) return null;
  return {
    session: run.session,
    event: frame.event,
    clients: frame.clients.map(({ session, acknowledged }) => ({ session, acknowledged })),
  };
}

/** Returns acknowledged commands that fewer than `quorum` nodes have stored. Relies on each session sending its commands in sequence. */
export function findLostCommands(acks: ClientAckCounts, stored: readonly NodeStoredCommands[], quorum: number): readonly string[] {
  const nodes = stored.map((n) => ({ commands: new Set(n.commands), checkpointed: new Map(n.checkpointed) }));
  const has = (node: (typeof nodes)[number], session: number, sequence: number): boolean =>
    node.commands.has(`${session}#${sequence}`) || sequence <= (node.checkpointed.get(session) ?? 0);
  return acks.clients.flatMap(({ session, acknowledged }) =>
    Array.from({ length: acknowledged }, (_, i) => i + 1)
      .filter((sequence) => nodes.filter((n) => has(n, session, sequence)).length < quorum)
      .map((sequence) => `${session}#${sequence}`),
  );
}
