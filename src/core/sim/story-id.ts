/** Traces, stored runs and scenarios name a story by one of these IDs. Each is also the ID of a built-in scenario that starts the story. */
export const STORY_IDS = ['story', 'raft-story', 'intro', 'raft-intro', 'one-phase', 'late-proposer', 'livelock'] as const;
export type StoryId = (typeof STORY_IDS)[number];

/** What a run can be about. Play then shows the substeps of that subject. A run about recovery also opens in Records. */
export const RUN_SUBJECTS = ['recovery', 'takeover'] as const;
export type RunSubject = (typeof RUN_SUBJECTS)[number];
export const SUBJECT_VIEWS = { recovery: 'records', takeover: 'both' } as const satisfies Record<RunSubject, string>;

/** Returns the header for a run that starts like a story or an example but has another purpose, such as an assignment. */
export const withoutStory = <Header extends { readonly storyId?: StoryId; readonly subject?: RunSubject }>({
  storyId: _storyId,
  subject: _subject,
  ...header
}: Header): Omit<Header, 'storyId' | 'subject'> => header;

/** The inputs of the scenarios `intro` and `raft-intro`, in order. */
export const INTRO_INPUT_KINDS = ['campaign', 'command', 'command', 'crash'] as const;
