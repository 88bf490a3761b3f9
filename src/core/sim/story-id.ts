/** Traces, stored runs and scenarios name a story by one of these IDs. Each is also the ID of a built-in scenario that starts the story. */
export const STORY_IDS = ['story', 'raft-story', 'intro', 'raft-intro', 'one-phase', 'late-proposer', 'livelock'] as const;
export type StoryId = (typeof STORY_IDS)[number];

/** Returns the header for a run that starts like a story but has another purpose, such as an assignment. */
export const withoutStory = <Header extends { readonly storyId?: StoryId }>({ storyId: _, ...header }: Header): Omit<Header, 'storyId'> =>
  header;

/** The inputs of the scenarios `intro` and `raft-intro`, in order. */
export const INTRO_INPUT_KINDS = ['campaign', 'command', 'command', 'crash'] as const;
