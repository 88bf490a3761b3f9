/**
 * Memoizes the last result, until one of the inputs changes. The zoomed-out board is drawn on every animation frame while only
 * its dots move, and the page does not render the same array of shapes again.
 */
export function memoizeLast<T>(): (inputs: readonly unknown[], compute: () => T) => T {
  let last: { readonly inputs: readonly unknown[]; readonly result: T } | null = null;
  return (inputs, compute) => {
    if (last?.inputs.length !== inputs.length || last.inputs.some((input, i) => input !== inputs[i])) last = { inputs, result: compute() };
    return last.result;
  };
}
