// The types of static-server.mjs.
import type { Server } from 'node:http';

export function serveFolder(folder: string, base?: string): Server;
