// Frozen engines are built files. What they export is `Engine` (engine.ts), which load.ts says once for all of them.
declare module '*.frozen.js';
