// The built-in scenarios. Their `title`, `group`, `about` and `try` lines are extracted here without the engine, so that listing them is
// cheap.
import { ok, refuse, type Result } from '../../base/result.ts';
import { BROKEN_ON_PURPOSE_WORLDS } from './worlds/broken-on-purpose.ts';
import { CHECKPOINTS_AND_RECOVERY_WORLDS } from './worlds/checkpoints-and-recovery.ts';
import { CLIENTS_WORLDS } from './worlds/clients.ts';
import { DISKS_WORLDS } from './worlds/disks.ts';
import { FAILURE_STORIES_WORLDS } from './worlds/failure-stories.ts';
import { LEADERS_WORLDS } from './worlds/leaders.ts';
import { MEMBERSHIP_WORLDS } from './worlds/membership.ts';
import { MESSAGES_WORLDS } from './worlds/messages.ts';
import { RAFT_WORLDS } from './worlds/raft.ts';
import { READS_AND_LEASES_WORLDS } from './worlds/reads-and-leases.ts';
import { START_HERE_WORLDS } from './worlds/start-here.ts';
import { THROUGHPUT_WORLDS } from './worlds/throughput.ts';
import { VARIANTS_WORLDS } from './worlds/variants.ts';

export interface ReadyWorld {
  /** The ID used in URLs, such as `leader-dies`. */
  readonly id: string;
  readonly title: string;
  /** The heading under which the scenario is listed. */
  readonly group: string;
  /** A description of one or two sentences. */
  readonly about: string;
  /** Suggestions for the user, one sentence each. */
  readonly tries: readonly string[];
  /** The scenario source, for `open-scenario`. */
  readonly text: string;
}

/** All built-in scenarios in display order. Scenarios of the same group are adjacent. */
export const WORLDS: readonly ReadyWorld[] = [
  START_HERE_WORLDS,
  LEADERS_WORLDS,
  MESSAGES_WORLDS,
  CHECKPOINTS_AND_RECOVERY_WORLDS,
  MEMBERSHIP_WORLDS,
  READS_AND_LEASES_WORLDS,
  VARIANTS_WORLDS,
  DISKS_WORLDS,
  CLIENTS_WORLDS,
  THROUGHPUT_WORLDS,
  FAILURE_STORIES_WORLDS,
  BROKEN_ON_PURPOSE_WORLDS,
  RAFT_WORLDS,
].flatMap((group) => Object.entries(group).map(([id, text]) => readyWorld(id, text)));

/** The scenario that opens when no run is stored. */
export const DEFAULT_WORLD: ReadyWorld = WORLDS.find((w) => w.id === 'leader-dies')!;

/** Returns the source of the built-in scenario with this ID. */
export function worldText(id: string): Result<string> {
  const world = WORLDS.find((w) => w.id === id);
  return world === undefined
    ? refuse(`world:${id} is no ready world; expected one of ${WORLDS.map((w) => `world:${w.id}`).join(', ')}.`)
    : ok(world.text);
}

function readyWorld(id: string, text: string): ReadyWorld {
  const lines = text.split('\n');
  const of = (word: string): string[] => lines.filter((l) => l.startsWith(`${word} `)).map((l) => l.slice(word.length + 1).trim());
  return {
    id,
    title: of('title').join(' '),
    group: of('group').join(' '),
    about: of('about').join(' '),
    tries: of('try'),
    text: text.trim(),
  };
}
