// Decides which stored run each run of a backup becomes, and with what content. Nothing is written here.
import { errorMessageOf, jsonChecksum, sameJson } from '../../../base/index.ts';
import { makeCopy, type Copy } from '../../../core/documents/copy.ts';
import { makeRestoreRecord } from '../../../core/documents/lineage.ts';
import { DUPLICATE_SUFFIX, EARLIER_SUFFIX, withTitleSuffix } from '../../../core/documents/title-suffix.ts';
import { fingerprintOf } from '../../../core/documents/work.ts';
import { pickAnnotations } from '../../../core/history/run-annotations.ts';
import { loadCodeForText } from '../../../runtime/engines/load-old-runs.ts';
import type { LastViewedPosition } from '../../../runtime/host/protocol.ts';
import { tokenOf } from '../../../runtime/storage/merge-runs.ts';
import { contentChecksumOf, parseRunRecord, type LibraryRun, type RunWrite } from '../../../runtime/storage/run-backup.ts';
import type { RunWithoutDisks } from '../../../runtime/storage/run-content.ts';
import { makeRunIdWithToken, moveRunId, siteOfRunId } from '../../../core/documents/run-ids.ts';
import { originOf, type Match, type WorkSource } from '../model/restore-match.ts';
import { alignVersions, type Corrections, type Prerequisite } from './align-versions.ts';
import { combineStates, type Combination, type RunState, type SavedRunState } from './combine-states.ts';

interface RunSource extends WorkSource {
  readonly copies: Readonly<Partial<Record<string, Copy>>>;
  readonly positions: Readonly<Partial<Record<string, LastViewedPosition>>>;
}

export interface RestoreRequest {
  readonly home: string;
  readonly records: readonly unknown[];
  readonly theirs: RunSource;
  readonly ours: RunSource;
  readonly corrections: Corrections;
  /** Brings each run back under its own ID, even if another run has all its work. */
  readonly isUndo: boolean;
}

export interface RunMatch extends Match {
  /** The session that the run has in the backup, and the one that it has here afterwards. */
  readonly sessions: readonly [theirs: string, ours: string];
  /** Set if the stored position changes. Null removes it. */
  readonly position: LastViewedPosition | null | undefined;
}

export interface RestorePlan {
  /** If there are any, the plan is incomplete, and must be made again after they are met. */
  readonly prerequisites: readonly Prerequisite[];
  /** A run of an earlier version may have a second match, for the work that cannot carry over. */
  readonly matches: readonly RunMatch[];
  readonly writes: readonly RunWrite[];
  /** One message for each record that cannot be read. */
  readonly problems: readonly string[];
}

/** `stored` has this site's runs by ID, with null for a damaged one. */
export async function planRestore(request: RestoreRequest, stored: ReadonlyMap<string, LibraryRun | null>): Promise<RestorePlan> {
  for (const correction of request.corrections.values()) await loadCodeForText(correction.trace);
  const planner = new Planner(request, stored);
  const problems: string[] = [];
  for (const [index, record] of request.records.entries()) {
    try {
      const theirs = toState(parseRunRecord(record, index), request.theirs);
      planner.place({ ...theirs, savedAt: request.theirs.savedAt ?? theirs.facts.used });
    } catch (error) {
      problems.push(errorMessageOf(error));
    }
  }
  return { prerequisites: planner.prerequisites, matches: planner.matches, writes: [...planner.writes.values()], problems };
}

function toState({ facts: { id, begun, used, bytes }, run }: LibraryRun, side: RunSource): RunState {
  const [copy, position] = [side.copies[id], side.positions[id] ?? null];
  return { facts: { id, begun, used, bytes }, run, copy, position, work: fingerprintOf(run), origin: originOf(side, id) };
}

/** Releases up to 0.6.0 derived the session of a duplicate in the same way. */
const duplicateTokenOf = (run: RunWithoutDisks): string =>
  `00${jsonChecksum([run.session, pickAnnotations(run), run.branches.map((b) => [b.name, run.journal.get(b.id)])])}`;

/** An update gives a run a new session token. The token from before its first update still identifies the run. */
const firstTokenOf = ({ run, copy }: RunState): string => tokenOf({ session: copy?.firstSession ?? run.session });

const isEarlier = ({ copy }: RunState): boolean => copy?.purpose === 'earlier';

class Planner {
  readonly prerequisites: Prerequisite[] = [];
  readonly matches: RunMatch[] = [];
  readonly writes = new Map<string, RunWrite>();
  /** The runs that were stored before, with the planned changes. Two runs of one backup are never merged into a new one. */
  readonly #states: Map<string, RunState>;
  readonly #request: RestoreRequest;
  readonly #stored: ReadonlyMap<string, LibraryRun | null>;

  constructor(request: RestoreRequest, stored: ReadonlyMap<string, LibraryRun | null>) {
    this.#request = request;
    this.#stored = stored;
    this.#states = new Map([...stored].flatMap(([id, run]) => (run === null ? [] : [[id, toState(run, request.ours)] as const])));
  }

  place(theirs: SavedRunState): void {
    const { home } = this.#request;
    const from = theirs.facts.id;
    // The one run of the earliest releases has the same ID in every browser.
    const id = siteOfRunId(from) === null ? makeRunIdWithToken(from, home, tokenOf(theirs.run)) : moveRunId(from, home);
    const family = moveRunId(theirs.copy?.restoredFrom ?? id, home);
    const { main, others } = this.#findCandidates(theirs, id, family);
    const aligned = [...(main ? [main] : []), ...others].map((ours) => {
      const alignment = alignVersions(ours, theirs, this.#request.corrections);
      // A duplicate that has been updated from its original has the original's session.
      const isDuplicate = ours !== main || (ours.facts.id !== id && family !== id);
      return { ours, ...alignment, combination: alignment.theirs && combineStates(ours, alignment.theirs, { isDuplicate }) };
    });
    const prerequisite = aligned.find((each) => each.prerequisite !== undefined)?.prerequisite;
    const possible = aligned.filter(({ combination }) => combination);
    const chosen =
      possible.find(({ combination }) => !combination!.changesWork) ??
      possible.find(({ ours }) => theirs.origin !== '' && ours.copy?.restored?.origin === theirs.origin) ??
      possible[0];
    if (prerequisite !== undefined && chosen?.combination!.changesWork !== false) return void this.prerequisites.push(prerequisite);
    if (chosen !== undefined) {
      const isDuplicate = main !== undefined && chosen.ours !== main;
      this.#merge(chosen.ours, theirs, chosen.combination!, {
        isDuplicate,
        restoredFrom: chosen.ours.facts.id === id ? undefined : family,
      });
    } else if (main === undefined && this.#isFree(id)) this.#add(theirs, theirs, id, {});
    else this.#addDuplicate(theirs, aligned[0]?.theirs ?? theirs, family);
    if ((chosen ?? aligned[0])?.keepsEarlier === true) this.#keepEarlierWork(theirs);
  }

  #isFree(id: string): boolean {
    return !this.#stored.has(id) && !this.writes.has(id);
  }

  /** `main` is the same run. The `others` were added beside it, here or in the backup's browser. */
  #findCandidates(theirs: RunState, id: string, family: string): { main: RunState | undefined; others: readonly RunState[] } {
    if (this.#request.isUndo) return { main: this.#states.get(id), others: [] };
    const states = [...this.#states.values()];
    // Earlier releases restored a run under a new ID. An archived version has the session that its run had before the update.
    const main =
      this.#states.get(id) ?? states.find((ours) => firstTokenOf(ours) === firstTokenOf(theirs) && isEarlier(ours) === isEarlier(theirs));
    const token = duplicateTokenOf(theirs.run);
    const isRelated = (ours: RunState): boolean =>
      [ours.facts.id, ours.copy?.restoredFrom].some((each) => each === family || each === id) || firstTokenOf(ours) === token;
    return { main, others: states.filter((ours) => ours !== main && isRelated(ours)) };
  }

  #merge(
    ours: RunState,
    theirs: SavedRunState,
    combination: Combination,
    link: Pick<Match, 'isDuplicate'> & Pick<Copy, 'restoredFrom'>,
  ): void {
    const { id } = ours.facts;
    const { run, position, takesVersion, changesWork } = combination;
    const facts = { ...ours.facts, used: Math.max(ours.facts.used, theirs.facts.used) };
    const replaces = contentChecksumOf(this.#stored.get(id)!.run);
    if (contentChecksumOf(run) !== contentChecksumOf(ours.run)) this.writes.set(id, { facts, run, replaces });
    this.#states.set(id, { ...ours, facts, run, position, work: fingerprintOf(run) });
    const copy = {
      ...this.#copyOf(theirs),
      answers: combination.answers,
      restored: makeRestoreRecord(theirs, ours),
      restoredFrom: link.restoredFrom,
    };
    const outcome = changesWork || !sameJson(run.branches, ours.run.branches) ? 'changed' : 'unchanged';
    const sessions = [theirs.run.session, run.session] as const;
    this.matches.push({
      from: theirs.facts.id,
      id,
      outcome,
      isDuplicate: link.isDuplicate,
      takesVersion,
      copy,
      sessions,
      position: sameJson(position, ours.position) ? undefined : position,
    });
  }

  /** `added` is the form in which `theirs` is stored. */
  #add(theirs: SavedRunState, added: RunState, id: string, fields: Partial<Copy>, isDuplicate = false): void {
    const { run, position } = added;
    this.writes.set(id, { facts: { ...theirs.facts, id }, run, replaces: null });
    const restored = this.#request.isUndo ? theirs.copy?.restored : makeRestoreRecord({ ...theirs, work: added.work }, null);
    const copy = this.#request.isUndo && added.copy === undefined ? undefined : { ...this.#copyOf(added), restored, ...fields };
    const sessions = [theirs.run.session, run.session] as const;
    this.matches.push({ from: theirs.facts.id, id, outcome: 'added', isDuplicate, takesVersion: true, copy, sessions, position });
  }

  #copyOf({ copy }: RunState): Copy {
    return copy ?? makeCopy(this.#request.theirs.site, 'own');
  }

  /** The ID is derived from the content, so that a second restore finds the duplicate even if its record is missing. */
  #deriveId({ facts, run }: RunState): { readonly id: string; readonly token: string } {
    for (let token = duplicateTokenOf(run); ; token = `00${jsonChecksum(token)}`) {
      const id = makeRunIdWithToken(facts.id, this.#request.home, token);
      if (this.#isFree(id)) return { id, token };
    }
  }

  #addDuplicate(theirs: SavedRunState, added: RunState, restoredFrom: string): void {
    const { id, token } = this.#deriveId(theirs);
    const session = `00000001-${token}`;
    const run = { ...added.run, session, title: withTitleSuffix(added.run.title, DUPLICATE_SUFFIX) };
    const position = added.position?.session === added.run.session ? { ...added.position, session } : null;
    this.#add(theirs, { ...added, run, position }, id, { restoredFrom }, true);
  }

  /** Does what an update would have done in the backup's browser. */
  #keepEarlierWork(saved: SavedRunState): void {
    const { site, start, answers } = this.#copyOf(saved);
    const run = { ...saved.run, title: withTitleSuffix(saved.run.title, EARLIER_SUFFIX) };
    const theirs = { ...saved, run, copy: makeCopy(site, 'earlier', { start, answers }) };
    for (const ours of this.#states.values()) {
      const combination = isEarlier(ours) && tokenOf(ours.run) === tokenOf(run) ? combineStates(ours, theirs) : null;
      if (combination !== null) return this.#merge(ours, theirs, combination, { isDuplicate: true });
    }
    this.#add(theirs, theirs, this.#deriveId(theirs).id, {}, true);
  }
}
