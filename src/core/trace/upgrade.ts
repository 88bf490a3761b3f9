// Reads the header of an older trace file as one of the current version. The other lines need no change.
import { settingsAddedAfter } from '../sim/config/config.ts';
import { isJsonObject, type JsonObject } from './read-lines.ts';

/** Adds the settings that the file's version lacks. */
export const upgradeTraceHeader = (version: number, header: JsonObject): JsonObject =>
  isJsonObject(header['config']) ? { ...header, config: { ...settingsAddedAfter(version), ...header['config'] } } : header;
