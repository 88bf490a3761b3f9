// A transition replaces what Next acts on: the page starts, or a run, a lesson or one of its stops opens. A press during a transition
// would move the run that is about to be replaced, so it waits.
import { create } from 'zustand';

const transitions = new Set<Promise<void>>();
/** `isInTurn` is true during the synchronous start of an action that has waited. */
const queue = { lastTurn: Promise.resolve(), isInTurn: false };

export const useWaitingActions = create<{ readonly count: number }>()(() => ({ count: 0 }));

/** Starts a transition, and returns the function that ends it. Transitions may overlap. */
export function beginTransition(): () => void {
  let end: () => void;
  const transition = new Promise<void>((resolve) => (end = resolve));
  transitions.add(transition);
  return () => {
    transitions.delete(transition);
    end();
  };
}

/** `work` must not await `afterTransitions`, which would wait for it in turn. */
export async function runTransition<T>(work: () => Promise<T>): Promise<T> {
  const end = beginTransition();
  try {
    return await work();
  } finally {
    end();
  }
}

/** Stays true until the actions that waited have started, so that a new action cannot overtake them. */
export const isInTransition = (): boolean => transitions.size > 0 || (useWaitingActions.getState().count > 0 && !queue.isInTurn);

/** Starts `action` now, or else when all transitions have ended. Waiting actions start in order, also if one passes its work on to this function. */
export async function afterTransitions<T>(action: () => Promise<T>): Promise<T> {
  if (!isInTransition()) return action();
  useWaitingActions.setState(({ count }) => ({ count: count + 1 }));
  await (queue.lastTurn = queue.lastTurn.then(waitForTransitions));
  useWaitingActions.setState(({ count }) => ({ count: count - 1 }));
  queue.isInTurn = true;
  try {
    return action();
  } finally {
    queue.isInTurn = false;
  }
}

/** Resolves when all transitions have ended, and all waiting actions have started. The caller does not join their queue. */
export async function waitForActions(): Promise<void> {
  while (isInTransition()) await waitForTransitions();
}

async function waitForTransitions(): Promise<void> {
  do {
    await Promise.all(transitions);
    // Before the next task, React renders the result and the transition's caller continues. Either may begin another transition.
    await new Promise((resolve) => setTimeout(resolve));
  } while (transitions.size > 0);
}
