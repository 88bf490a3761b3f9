// Preloaded into a measured process. Writes the process's cost to file descriptor 3 when it exits.
import { writeSync } from 'node:fs';

let excluded = { user: 0, system: 0 };
process.on('restart-cost', () => (excluded = process.cpuUsage()));
process.on('exit', () => {
  const { user, system } = process.cpuUsage(excluded);
  writeSync(3, JSON.stringify({ cpuSeconds: (user + system) / 1e6, memoryBytes: process.resourceUsage().maxRSS * 1024 }));
});
