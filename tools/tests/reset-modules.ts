// Runs before each test file that shares a worker with others, and undoes what the previous file left behind.
import { vi } from 'vitest';

vi.resetModules();
vi.useRealTimers();
vi.restoreAllMocks();
vi.unstubAllGlobals();
