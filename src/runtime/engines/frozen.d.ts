// Frozen engines are build artifacts without types. load.ts types their exports as `SimulatorEngine` (engine.ts).
declare module '*.frozen.js';
