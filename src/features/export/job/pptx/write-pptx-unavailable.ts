// Replaces write-pptx.ts in the standalone page, which has no room for the PowerPoint library.
import { UserFacingError } from '../../../../runtime/host/rejected-error.ts';

export const writePptx = (): Promise<Blob> =>
  Promise.reject(new UserFacingError('A saved web page cannot create PowerPoint files. Choose another format, or use the Synod app.'));
