// Loads the sandbox on demand, so that runs without rule code do not download it.

let loading: Promise<void> | null = null;

/** Await this before compiling rule code or creating a world that has it. A failed download is tried again by the next call. */
export function loadRuleSandbox(): Promise<void> {
  loading ??= import('./start-sandbox.ts')
    .then((module) => module.startSandbox())
    .catch((error: unknown) => {
      loading = null;
      throw error;
    });
  return loading;
}
