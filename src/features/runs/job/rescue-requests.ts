// Answers the requests of rescue-protocol.ts from this browser's stores.
import { openBrowserLibrary, makeBrowserPlatform } from '../../../runtime/storage/browser.ts';
import { toStorageFailure } from '../../../runtime/storage/failure.ts';
import { exportRuns, importRuns } from '../../../runtime/storage/run-backup.ts';
import type { RescueWorkerReply, RescueWorkerRequest } from './rescue-protocol.ts';
import { rescueRunAsTrace } from './rescue-run.ts';

export async function handleRescueRequest(request: RescueWorkerRequest): Promise<RescueWorkerReply> {
  try {
    const library = openBrowserLibrary(request.home);
    if (request.type === 'export') return await exportRuns(library, request.run);
    if (request.type === 'import') return await importRuns(library, request.records);
    const id = request.run ?? (await library.all())[0]?.id;
    return id === undefined
      ? { error: 'This browser keeps no run of this page.' }
      : await rescueRunAsTrace(makeBrowserPlatform(id, request.home));
  } catch (thrown) {
    return { error: toStorageFailure(thrown).message };
  }
}
