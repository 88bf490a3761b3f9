// The part that a claim plays in a step. Code that selects, folds or shortens steps reads the traits of a role, and lists no kinds of claim.

/** A step has the role of its first claim. */
interface RoleTraits {
  /**
   * A story keeps an `essential` step even without a caption, and leaves out a `minor` one even after the user has interfered. An
   * explanation that is too long leaves out its `minor` claims.
   */
  readonly importance: 'essential' | 'normal' | 'minor';
  /** The step is about the cluster as a whole, so the board stays zoomed out for it under load. */
  readonly isOverview: boolean;
  /** The step is a fault or a repair, and so the cause of the steps after it. A lesson always shows it. */
  readonly isFault: boolean;
  /** A worksheet prints the caption, because its figure does not show what has happened. */
  readonly setsSituation: boolean;
  /** Routine commands are summarized before the step, however few. A later summary would credit them to the next leader. */
  readonly isTurningPoint: boolean;
  /** Next and Back stop at the step even if it is folded into the reply to a write. */
  readonly isWriteStage: boolean;
  /** The step shows a command that goes well, and so does not end a group of retries. */
  readonly isProgress: boolean;
  /** The step shows a client's attempt, and is folded if it only repeats an earlier one. */
  readonly isAttempt: boolean;
  /** The step's write is not chosen yet. If no node reaches a quorum, the step says so. */
  readonly awaitsQuorum: boolean;
  /** If the step sends one message, the run depends on it, so its loss gets a step too. */
  readonly awaitsMessage: boolean;
}

const PLAIN: RoleTraits = {
  importance: 'normal',
  isOverview: false,
  isFault: false,
  setsSituation: false,
  isTurningPoint: false,
  isWriteStage: false,
  isProgress: false,
  isAttempt: false,
  awaitsQuorum: false,
  awaitsMessage: false,
};
const ESSENTIAL: RoleTraits = { ...PLAIN, importance: 'essential' };
const NODE_FAULT: RoleTraits = { ...ESSENTIAL, isOverview: true, isFault: true, setsSituation: true };

const ROLE_TRAITS = {
  /** The start of the run, or a report of its load. */
  overview: { ...ESSENTIAL, isOverview: true },
  /** A summary of an uneventful stretch, which passes quickly. */
  routine: { ...PLAIN, isOverview: true },
  /** What an event violates or loses, or how the run ends. It follows the other steps of its event. */
  outcome: ESSENTIAL,

  /** A crash, or another action of the user. */
  fault: { ...NODE_FAULT, isTurningPoint: true },
  /** A node restarts, or is added. */
  'node-start': NODE_FAULT,
  /** Messages are lost, or their delivery is changed. */
  'message-fault': { ...PLAIN, isFault: true, setsSituation: true },
  /** Phase 1 succeeds. The node proposes in the same event, so a question about that event hides its proposals. */
  election: { ...ESSENTIAL, setsSituation: true, isTurningPoint: true },
  /** Another step that the later ones cannot do without, such as a leader that steps down. */
  major: { ...ESSENTIAL, setsSituation: true },

  // The stages of a command, in order.
  request: { ...PLAIN, isWriteStage: true, awaitsQuorum: true, awaitsMessage: true },
  proposal: { ...PLAIN, isWriteStage: true, isProgress: true, awaitsQuorum: true },
  vote: { ...PLAIN, isWriteStage: true, isProgress: true },
  choice: { ...PLAIN, isWriteStage: true, isProgress: true, awaitsMessage: true },
  reply: { ...PLAIN, importance: 'minor', isProgress: true, awaitsMessage: true },
  answer: { ...PLAIN, isProgress: true },
  /** A command makes no progress: the client sends it again, or a node redirects or queues it. */
  attempt: { ...PLAIN, isAttempt: true, awaitsQuorum: true, awaitsMessage: true },
  /** A node receives a request that the client has sent before. */
  'repeated-request': { ...PLAIN, isAttempt: true },

  /** A node sends one message that another node or a client needs. */
  exchange: { ...PLAIN, awaitsMessage: true },
  /** Something that happens all the time under heavy load, where only a demonstration has a step for it. */
  recurring: PLAIN,
  /** Any other claim that can be the headline of a step. */
  event: PLAIN,

  /** A cause or a consequence of the headline. */
  reason: PLAIN,
  /** A reason that the board or another step also shows. */
  detail: { ...PLAIN, importance: 'minor' },
} as const satisfies Readonly<Record<string, RoleTraits>>;

export type ClaimRole = keyof typeof ROLE_TRAITS;

/** The roles of the claims that explain another claim. */
export type SupportingRole = 'reason' | 'detail';

/** Takes a step, its marker, or the row of a claim. */
export const roleTraitsOf = ({ role }: { readonly role: ClaimRole }): RoleTraits => ROLE_TRAITS[role];
