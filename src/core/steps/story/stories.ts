// The stories by ID: how each one captions the steps of a run, and how it reports its progress.
import type { Moment } from '../../history/moment.ts';
import { hasChapters } from '../../history/running-script.ts';
import type { Timeline } from '../../history/timeline.ts';
import type { StoryId } from '../../sim/story-id.ts';
import type { InputJournalEntry, RunHeader, WorldConfig } from '../../sim/types.ts';
import type { Step, StepPosition } from '../../view/board/step.ts';
import type { StoryFrame } from '../../view/board/story-frame.ts';
import type { StepIndex, StepSource } from '../step-index.ts';
import { narrateIntro, narrateScripts } from './narrate.ts';
import { ONE_VALUE_CHAPTERS } from './one-value-chapters.ts';
import { buildOneValueStoryFrame, narrateOneValueChapter } from './one-value-story.ts';
import { buildStoryFrame } from './project-story.ts';

export interface Story {
  /** Whether scripts plan the inputs while the story plays. Otherwise its scenario has all of them. */
  readonly usesScripts: boolean;
  /** Gives captions to consecutive steps of the source's run, and leaves out details. */
  readonly narrate: (steps: readonly Step[], source: StepSource, config: WorldConfig) => Step[];
  /** Absent if the story has no chapters. */
  readonly buildFrame?: (moment: Moment, position: StepPosition, source: StepSource, index: StepIndex) => StoryFrame;
}

const FIVE_CHAPTERS: Story = {
  usesScripts: true,
  narrate: narrateScripts,
  buildFrame: (moment, _position, { journal }, index) => buildStoryFrame(moment, journal, index),
};

const INTRO: Story = { usesScripts: false, narrate: narrateIntro };

function makeOneValueStory(id: StoryId): Story {
  const chapter = ONE_VALUE_CHAPTERS.find(({ scenario }) => scenario === id)!;
  return {
    usesScripts: false,
    narrate: (steps, source, config) => narrateOneValueChapter(chapter, steps, source, config),
    buildFrame: (moment, position, source, index) => buildOneValueStoryFrame(chapter, moment, position, { source, index }),
  };
}

const STORIES: Readonly<Record<StoryId, Story>> = {
  story: FIVE_CHAPTERS,
  'raft-story': FIVE_CHAPTERS,
  intro: INTRO,
  'raft-intro': INTRO,
  'one-phase': makeOneValueStory('one-phase'),
  'late-proposer': makeOneValueStory('late-proposer'),
  livelock: makeOneValueStory('livelock'),
};

export const storyNamedBy = ({ storyId }: RunHeader): Story | undefined => storyId && STORIES[storyId];

/** Returns the story that captions a branch. Only the page runs scripts, so a run from the CLI can name a story and have none of its chapters. */
export function findBranchStory(header: RunHeader, journal: readonly InputJournalEntry[]): Story | undefined {
  const story = storyNamedBy(header);
  return story?.usesScripts === true && !hasChapters(journal) ? undefined : story;
}

/** Returns the story that the user can continue. The current branch lacks the first chapter if the user prevented it. */
export const findTimelineStory = ({ header, current, branches }: Timeline): Story | undefined =>
  findBranchStory(header, current.journal) ?? findBranchStory(header, branches.first().journal);
