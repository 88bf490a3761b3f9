import { AssertionFailure } from './assert.ts';

/**
 * Holds code that the worker's first stage calls but does not include. `protocols/register/current-engine.ts` registers it. Reading a part
 * that this thread has not loaded is a bug, and throws `AssertionFailure`, so no result depends on what has loaded.
 */
export class LazyPart<Part> {
  private readonly name: string;
  private part: Part | undefined;

  constructor(name: string) {
    this.name = name;
  }

  register(part: Part): void {
    this.part = part;
  }

  get(): Part {
    if (this.part === undefined) throw new AssertionFailure(`The ${this.name} is not loaded`);
    return this.part;
  }
}
