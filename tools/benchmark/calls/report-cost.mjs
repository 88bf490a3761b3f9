// Preloaded into a measured process. Writes the process's cost to file descriptor 3 when it exits.
import { readFileSync, writeSync } from 'node:fs';

/** On Linux, `maxRSS` is at least the size of the process that has started this one. */
function readPeakKibibytes() {
  if (process.platform !== 'linux') return process.resourceUsage().maxRSS;
  return Number(/VmHWM:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))[1]);
}

let excluded = { user: 0, system: 0 };
process.on('restart-cost', () => (excluded = process.cpuUsage()));
process.on('exit', () => {
  const { user, system } = process.cpuUsage(excluded);
  writeSync(3, JSON.stringify({ cpuSeconds: (user + system) / 1e6, memoryBytes: readPeakKibibytes() * 1024 }));
});
