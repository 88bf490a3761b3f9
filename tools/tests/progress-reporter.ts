// A Vitest reporter that prints a line after each tenth of the test files. Whole lines read the same in a terminal and in a log.
import type { Reporter, TestModule, TestSpecification } from 'vitest/node';

const PROGRESS_LINES = 10;

export default class ProgressReporter implements Reporter {
  private totalFiles = 0;
  private finishedFiles = 0;
  private failedFiles = 0;

  onTestRunStart(files: readonly TestSpecification[]): void {
    this.totalFiles = files.length;
  }

  onTestModuleEnd(file: TestModule): void {
    this.finishedFiles++;
    if (file.state() === 'failed') this.failedFiles++;
    if (this.finishedFiles % Math.ceil(this.totalFiles / PROGRESS_LINES) !== 0 && this.finishedFiles !== this.totalFiles) return;
    console.log(`${this.finishedFiles} of ${this.totalFiles} files${this.failedFiles > 0 ? `, ${this.failedFiles} with failures` : ''}`);
  }
}
