// Answers the requests of rescue-protocol.ts from this browser's stores.
import { openLibrary, platformOf } from '../../../runtime/storage/browser.ts';
import { toFailure } from '../../../runtime/storage/failure.ts';
import { exportRuns, importRuns } from '../../../runtime/storage/run-backup.ts';
import type { FromRescue, ToRescue } from './rescue-protocol.ts';
import { rescued } from './rescue-run.ts';

export async function answerRescue(request: ToRescue): Promise<FromRescue> {
  try {
    const library = openLibrary(request.home);
    if (request.type === 'export') return await exportRuns(library, request.run);
    if (request.type === 'import') return await importRuns(library, request.records);
    const id = request.run ?? (await library.all())[0]?.id;
    return id === undefined ? { error: 'This browser keeps no run of this page.' } : await rescued(platformOf(id, request.home));
  } catch (thrown) {
    return { error: toFailure(thrown).message };
  }
}
