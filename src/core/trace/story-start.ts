// The cluster and the inputs with which each story starts. They decide whether a scenario may tell a story, and they identify the story of
// data from release 0.3.0 or earlier, which has no story ID.
import { sameJson } from '../../base/index.ts';
import type { Run } from '../history/run.ts';
import { hasChapters } from '../history/running-script.ts';
import { isUnsafeConfig } from '../sim/config/config.ts';
import { STORY_IDS, type StoryId, INTRO_INPUT_KINDS } from '../sim/story-id.ts';
import type { InputJournalEntry, RunHeader, SimulationInput, WorldConfig } from '../sim/types.ts';

interface StoryStart {
  /** The title by which release 0.3.0 recognized the story. It stays when the scenario gets another title. */
  readonly legacyTitle: string;
  /** The other settings, such as the number of nodes and the latencies, may have any safe value. */
  readonly settings: Partial<WorldConfig>;
  /** Empty if scripts plan the inputs. One `delay` stands for any number in a row, because there is one for each acceptor. */
  readonly inputs: readonly Partial<SimulationInput>[];
}

const MAJORITY_RULES = { quorum1: 0, quorum2: 0, switches: [] } as const;
const LOG = { ...MAJORITY_RULES, oneValue: false, clients: 0, preVote: false, clientTimeoutMicros: 600_000 } as const;
const MULTI_PAXOS = { ...LOG, protocol: 'multi-paxos' } as const;
const RAFT = { ...LOG, protocol: 'raft' } as const;
const ONE_VALUE = { ...MAJORITY_RULES, protocol: 'multi-paxos', oneValue: true, proposers: 2 } as const;

const TEA = { kind: 'propose', value: 'tea' } as const;
const MILK = { kind: 'propose', value: 'milk' } as const;
const INTRO_INPUTS = INTRO_INPUT_KINDS.map((kind) => ({ kind }));

const STORY_STARTS: Readonly<Record<StoryId, StoryStart>> = {
  story: { legacyTitle: 'Multi-Paxos in five chapters', settings: MULTI_PAXOS, inputs: [] },
  'raft-story': { legacyTitle: 'Raft in five chapters', settings: RAFT, inputs: [] },
  intro: { legacyTitle: 'Multi-Paxos for beginners', settings: MULTI_PAXOS, inputs: INTRO_INPUTS },
  'raft-intro': { legacyTitle: 'Raft for beginners', settings: RAFT, inputs: INTRO_INPUTS },
  'one-phase': {
    legacyTitle: 'Why one phase is not enough',
    settings: { ...ONE_VALUE, switches: ['skip-phase-1'] },
    inputs: [TEA, { kind: 'crash' }, MILK],
  },
  'late-proposer': { legacyTitle: 'A late proposer adopts the chosen value', settings: ONE_VALUE, inputs: [TEA, { kind: 'crash' }, MILK] },
  livelock: {
    legacyTitle: 'A livelock that backoff ends',
    settings: { ...ONE_VALUE, backoff: false },
    inputs: [TEA, { kind: 'delay' }, MILK, { kind: 'delay' }],
  },
};

const hasFields = (actual: object, expected: object): boolean =>
  Object.entries(expected).every(([name, value]) => sameJson(Reflect.get(actual, name), value));

export const hasStoryCluster = (id: StoryId, { config, disks }: RunHeader): boolean =>
  disks === undefined && hasFields(config, STORY_STARTS[id].settings) && !isUnsafeConfig({ ...config, switches: [] });

/** Whether the story's captions can be computed for this cluster at all. */
export function hasStoryProtocol(id: StoryId, { protocol, oneValue }: WorldConfig): boolean {
  return hasFields(STORY_STARTS[id].settings, { protocol, oneValue });
}

/** Further inputs may follow those of the story, because its captions allow for a user who interferes. */
export function hasStoryInputs(id: StoryId, journal: readonly InputJournalEntry[], { mayEndEarly = false } = {}): boolean {
  const expected = STORY_STARTS[id].inputs;
  if (expected.length === 0) return journal.length === 0;
  const actual = journal.filter(({ input }, i) => input.kind !== 'delay' || journal[i - 1]?.input.kind !== 'delay');
  return expected.every((fields, i) => (actual[i] === undefined ? mayEndEarly : hasFields(actual[i].input, fields)));
}

const findStoryByLegacyTitle = (title: string, header: RunHeader): StoryId | undefined =>
  STORY_IDS.find((id) => STORY_STARTS[id].legacyTitle === title && hasStoryCluster(id, header));

/**
 * Returns the field that a trace or a store records. A run without a story omits it. If such a run could be mistaken for an older
 * run of a story, it records null.
 */
export function toStoredStoryField({ title, header }: Pick<Run, 'title' | 'header'>): { readonly storyId?: StoryId | null } {
  if (header.storyId !== undefined) return { storyId: header.storyId };
  return findStoryByLegacyTitle(title, header) === undefined ? {} : { storyId: null };
}

type RunStart = Pick<Run, 'title' | 'header' | 'branches' | 'journal'>;

/** Returns the run's header with the story that `toStoredStoryField` has recorded, or with an inferred one if the field is absent. */
export function withStoredStory(run: RunStart, stored: StoryId | null | undefined): RunHeader {
  const storyId = stored === undefined ? inferStoryId(run) : stored;
  return storyId && hasStoryProtocol(storyId, run.header.config) ? { ...run.header, storyId } : run.header;
}

function inferStoryId({ title, header, branches, journal }: RunStart): StoryId | undefined {
  // Script marks identify the story under any title.
  if ([...journal.values()].some(hasChapters))
    return STORY_IDS.find((id) => STORY_STARTS[id].inputs.length === 0 && hasStoryProtocol(id, header.config));
  const id = findStoryByLegacyTitle(title, header);
  const root = branches.find(({ parent }) => parent === null);
  if (id === undefined || root === undefined) return undefined;
  // A student copy has only the scenario's inputs before the lecture's fork. A trace from the library has no `scripted` count.
  const inputs = (journal.get(root.id) ?? []).slice(0, header.scripted);
  return hasStoryInputs(id, inputs, { mayEndEarly: header.scripted !== undefined }) ? id : undefined;
}
