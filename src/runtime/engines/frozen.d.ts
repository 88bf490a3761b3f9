// Bundles of earlier engine versions have no types. load.ts types their exports as `SimulatorEngine` (engine.ts).
declare module '*.frozen.js';
