/** What the board concludes from a run. Each of these can give away the answer to a question. */
export const CONCLUSIONS = [
  /** The global view: the Chosen row, and the marks on its slots. */
  'chosen',
  /** The values that each node has applied. */
  'state',
  /** Whether the clients' commands are done, and their results. */
  'outcomes',
  /** The election timers. */
  'timers',
  /** The messages that wait for an fsync, and a leader's queue. */
  'waiting',
  /** Which leader is deposed, which side of a partition has a quorum, and the overlap of quorums. */
  'quorums',
  /** What the nodes decide in this step: their captions, the messages just sent, a leader's queue and proposals, and a recovery's action. */
  'decisions',
] as const;

export type Conclusion = (typeof CONCLUSIONS)[number];
