// Turns lifelines into actors: names them, expands a lifeline for all acceptors, and adds the acceptors that a note counts.
import { formatWordList } from '../../../../base/index.ts';
import { MAX_INITIAL_NODES, MAX_TOTAL_NODES } from '../../../../core/sim/config/node-limits.ts';
import { quote, TableTextError, type SourceLine } from '../../../../core/syntax/source-line.ts';
import { NO_CLUSTER_CHOICES } from '../cluster-choices.ts';
import type { Actor, ActorIndex } from '../sequence.ts';
import type { ClassifiedStatement } from './classify.ts';
import type { Lifeline } from './diagram.ts';
import { drawnNameOf, isGroup, shortNameOf } from './lifeline-names.ts';
import type { ReadingLog } from './reading-log.ts';
import { assignRoles, hasLeaderLabel, nameSeriesPrefixOf, serverNameOf } from './roles.ts';

export interface ActorList {
  readonly actors: readonly Actor[];
  /** From left to right. */
  readonly lifelines: readonly Lifeline[];
  /** A client has no entry, and a group has several actors. */
  readonly byLifeline: ReadonlyMap<Lifeline, readonly ActorIndex[]>;
  /** The line that states the number of acceptors. */
  readonly countSource: SourceLine | null;
}

const DEFAULT_GROUP_SIZE = 3;

export function listActors(
  lifelines: readonly Lifeline[],
  statements: readonly ClassifiedStatement[],
  log: ReadingLog,
  choices = NO_CLUSTER_CHOICES,
): ActorList {
  const stated = findAcceptorCount(statements);
  const { roles, guessed, leftOut } = assignRoles(lifelines, statements, stated?.count, choices, log);
  const plural = lifelines.filter((lifeline) => roles.has(lifeline) && roles.get(lifeline) !== 'proposer' && isGroup(lifeline));
  // Beside “Acceptors” or a stated count, “Acceptor” means each of them.
  const generic = lifelines.filter(({ label }) => /^acceptor$/i.test(label) || (/^follower$/i.test(label) && plural.some(isFollowerGroup)));
  const groups =
    generic.length === 1 && (plural.length > 0 || stated !== null) && !plural.some(isRemainder) ? [...plural, ...generic] : plural;
  const withRole = (role: Actor['role']): Lifeline[] => lifelines.filter((each) => roles.get(each) === role && !groups.includes(each));
  const nameOf = (lifeline: Lifeline): string => nameAmong(lifeline, withRole('acceptor'));
  const drawn = sortSeries(withRole('acceptor'), nameOf);
  const listNonMembers = (group: Lifeline): readonly Lifeline[] =>
    isRemainder(group) ? drawn : isFollowerGroup(group) ? drawn.filter((each) => hasLeaderLabel(each) || guessed.includes(each)) : [];
  const minCount = Math.max(drawn.length, ...groups.map((group) => listNonMembers(group).length + 1));
  const countByGroup = groups[0] === undefined ? 0 : countAcceptors(groups[0], drawn, listNonMembers(groups[0]).length);
  const count =
    choices.acceptorCount === null ? Math.max(drawn.length, stated?.count ?? countByGroup) : Math.max(minCount, choices.acceptorCount);
  const actors: Actor[] = [];
  const drawnNames: (string | undefined)[] = [];
  const renamed: Lifeline[] = [];
  const byLifeline = new Map<Lifeline, readonly ActorIndex[]>();
  const add = (lifeline: Lifeline): void => {
    const name = nameOf(lifeline);
    const taken = actors.map((actor) => actor.name);
    byLifeline.set(lifeline, [actors.length]);
    actors.push({ name: taken.includes(name) ? nextName(`${name}1`, taken) : name, role: roles.get(lifeline)! });
    const isNamedByLabel = lifeline.label === lifeline.id || name !== shortNameOf(lifeline);
    drawnNames[actors.length - 1] = (isNamedByLabel ? null : drawnNameOf(lifeline)) ?? actors.at(-1)!.name;
    if (taken.includes(name) || !/\p{L}/u.test(lifeline.id)) renamed.push(lifeline);
  };
  drawn.forEach(add);
  const reserved = lifelines.filter((lifeline) => !groups.includes(lifeline)).map(shortNameOf);
  while (actors.length < count) {
    const previous = actors.at(-1)?.name ?? '';
    const startsFollowers = groups.some(isFollowerGroup) && !/^([^L].*\d|[A-G])$/.test(previous);
    actors.push({ name: nextName(startsFollowers ? 'F1' : previous, [...reserved, ...actors.map(({ name }) => name)]), role: 'acceptor' });
  }
  [...withRole('proposer'), ...withRole('learner')].forEach(add);
  const named = withDrawnNames(actors, drawnNames);
  for (const lifeline of renamed) log.assume(`${quote(lifeline.id)} is called ${named[byLifeline.get(lifeline)![0]!]!.name}`);
  const names = named.slice(0, count).map(({ name }) => name);
  for (const group of groups) {
    const nonMembers = listNonMembers(group).map((lifeline) => drawn.indexOf(lifeline));
    const members = [...names.keys()].filter((actor) => !nonMembers.includes(actor));
    const memberNames = members.map((actor) => names[actor]!);
    if (members.length === 0 || (groups.length > 1 && groups.some(({ label }) => /\d|minority|\b[A-Z]\b/i.test(label))))
      throw new TableTextError(
        `Synod cannot tell which acceptors ${quote(group.label)} stands for. Name them, as in “P1 -> A1, A2: Prepare(3)”.`,
      );
    byLifeline.set(group, members);
    log.assume(`${quote(group.label)} stands for ${formatWordList(memberNames, MAX_TOTAL_NODES)}`);
  }
  if (groups.length === 0 && count > drawn.length)
    log.assume(
      `There are ${count} acceptors, of which the text omits ${formatWordList(names.slice(drawn.length), MAX_TOTAL_NODES)}`,
      stated?.count === count ? stated.source : undefined,
    );
  if (count === 0 || count > MAX_INITIAL_NODES || actors.length > MAX_TOTAL_NODES)
    throw new TableTextError(
      `The text has ${count} acceptors among ${actors.length} actors; expected 1 to ${MAX_INITIAL_NODES} acceptors, and at most ${MAX_TOTAL_NODES} actors.`,
    );
  const isCountOpen = stated === null && choices.acceptorCount === null && groups.length === 0;
  log.guessCluster({
    roles: guessed.map((lifeline) => ({
      lifelineId: lifeline.id,
      name: lifeline.label,
      isAcceptor: roles.get(lifeline) === 'acceptor',
      isDoubtful: isCountOpen && leftOut.includes(lifeline),
    })),
    acceptorCount: count,
    minAcceptorCount: minCount,
    maxAcceptorCount: Math.min(MAX_INITIAL_NODES, count + MAX_TOTAL_NODES - actors.length),
  });
  return { actors: named, lifelines, byLifeline, countSource: stated?.count === count ? stated.source : null };
}

/** Gives the actors the names that the diagram displays, unless two are the same. An actor without a lifeline continues their series. */
function withDrawnNames(actors: readonly Actor[], drawnNames: readonly (string | undefined)[]): readonly Actor[] {
  const names: string[] = [];
  for (const [i, { name }] of actors.entries()) {
    const followsRenamed = i > 0 && names[i - 1] !== actors[i - 1]!.name && /\d$/.test(names[i - 1]!);
    names.push(drawnNames[i] ?? (followsRenamed ? nextName(names[i - 1]!, [...names, ...drawnNames.flatMap((each) => each ?? [])]) : name));
  }
  if (new Set(names).size < names.length) return actors;
  return actors.map((actor, i) => (names[i] === actor.name ? actor : { ...actor, name: names[i]!, idName: actor.name }));
}

/** The acceptor “L as Leader S1” is called S1 beside S2 and S3. */
function nameAmong(lifeline: Lifeline, acceptors: readonly Lifeline[]): string {
  const name = serverNameOf(lifeline);
  const series = nameSeriesPrefixOf(name);
  const fitsOthers = series !== null && acceptors.some((other) => other !== lifeline && nameSeriesPrefixOf(other.id) === series);
  return fitsOthers && acceptors.includes(lifeline) && nameSeriesPrefixOf(lifeline.id) !== series ? name : shortNameOf(lifeline);
}

/** Puts names such as S1, S3 and S2 in the order of their numbers. */
function sortSeries(lifelines: readonly Lifeline[], nameOf: (lifeline: Lifeline) => string): readonly Lifeline[] {
  const keyOf = (lifeline: Lifeline): string => (nameOf(lifeline) === shortNameOf(lifeline) ? lifeline.id : nameOf(lifeline));
  const isSeries = new Set(lifelines.map((lifeline) => keyOf(lifeline).replace(/\d+$/, '0'))).size === 1;
  const numberOf = (lifeline: Lifeline): number => Number(/\d+$/.exec(keyOf(lifeline))?.[0]);
  return isSeries ? lifelines.toSorted((a, b) => numberOf(a) - numberOf(b)) : lifelines;
}

const isRemainder = ({ label }: Lifeline): boolean => /other|remaining|其他|其余|(?:s |^acceptor ?|^)[a-z]?[2-9] ?[-–~.,&/]/i.test(label);

const isFollowerGroup = ({ label }: Lifeline): boolean => /follower/i.test(label);

/** Returns the size of the cluster that a group implies. */
function countAcceptors(group: Lifeline, drawn: readonly Lifeline[], nonMemberCount: number): number {
  // The highest number is the size in “Acceptors (5)”, “2 of 3” and “A1, A2, A3”.
  const numbers = /\d ?f|\/ ?2|\+/i.test(group.label) ? [] : (group.label.match(/(?<!\d)[2-9](?!\d)/g) ?? []).map(Number);
  const listed = /\(\w\d?(, ?\w\d?)+\)/.exec(group.label)?.[0].split(',').length;
  if (isFollowerGroup(group) && !isRemainder(group) && nonMemberCount > 0)
    return nonMemberCount + (listed ?? Math.max(DEFAULT_GROUP_SIZE - 1, ...numbers));
  if (numbers.length > 0) return Math.max(...numbers);
  if (nonMemberCount > 0) return nonMemberCount + (listed ?? DEFAULT_GROUP_SIZE - 1);
  return listed ?? (drawn.length > 1 ? drawn.length : DEFAULT_GROUP_SIZE);
}

/** Continues a series of names, such as `A3` or `C`. */
function nextName(previous: string, taken: readonly string[]): string {
  const letter = /^[A-Y]$/.test(previous) ? String.fromCharCode(previous.charCodeAt(0) + 1) : null;
  if (letter !== null && !taken.includes(letter)) return letter;
  const prefix = /^(.*\D)\d+$/.exec(previous)?.[1] ?? 'A';
  let number = 1;
  while (taken.includes(`${prefix}${number}`)) number++;
  return `${prefix}${number}`;
}

const FRACTION = /(?<![\w.]|(?:phase|step|round|[=>]) ?)([1-9]) ?(?:\/|(?:out )?of(?: the)?) ?([3-9])(?!\w|\.\d)/i;
const TOTAL = /^([1-9]) acceptors?(?:$|[,.;]| \(| in all| (?:in )?total)/i;
const CLUSTER = /(?<=(?:cluster of|total of|there are) )\w+(?= (?:acceptors|nodes|servers))|\b\w+(?=[- ](?:node|acceptor|server) cluster)/i;
const NUMBER_WORDS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

function readClusterSize(label: string): number | undefined {
  const written = CLUSTER.exec(label)?.[0].toLowerCase();
  const size = NUMBER_WORDS.findIndex((word, number) => written === word || written === String(number));
  return size > 0 ? size : undefined;
}

/** Finds the number of acceptors in notes such as “5 acceptors” and “a majority, 3 of 5”. Notes that disagree state nothing. */
function findAcceptorCount(statements: readonly ClassifiedStatement[]): { readonly count: number; readonly source: SourceLine } | null {
  const counts = statements.flatMap(({ kind, label, source }) => {
    const isAboutQuorum =
      /major|quorum|accept|promis|vote|chosen|多数|过半|過半/i.test(label) && (kind === 'note' || label.includes(' of '));
    const count = TOTAL.exec(label)?.[1] ?? readClusterSize(label) ?? (isAboutQuorum ? FRACTION.exec(label)?.[2] : undefined);
    return count === undefined ? [] : { count: Number(count), source };
  });
  return counts.every(({ count }) => count === counts[0]!.count) ? (counts[0] ?? null) : null;
}
