/** Caches the results of a function whose argument is an immutable object. A result is kept as long as its argument is reachable. */
export function memoizeByObject<A extends object, R>(compute: (argument: A) => R): (argument: A) => R {
  const results = new WeakMap<A, R>();
  return (argument) => {
    if (!results.has(argument)) results.set(argument, compute(argument));
    return results.get(argument) as R;
  };
}

/** Returns a function that computes its result on the first call, and then reuses it. */
export function once<R extends object>(compute: () => R): () => R {
  let result: R | undefined;
  return () => (result ??= compute());
}
