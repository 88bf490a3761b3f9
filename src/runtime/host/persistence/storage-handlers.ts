// Handlers that store the open run after its storage has failed.
import { toStorageFailure } from '../../storage/failure.ts';
import { queueMutation, type RequestHandlerMap } from '../handler-context.ts';
import { UserFacingError } from '../rejected-error.ts';
import { updateRunListEntry } from '../runs/open-run.ts';

export const storageHandlers = {
  'retry-storage': (context) =>
    queueMutation(context, async ({ recorder, timeline }) => {
      await recorder.leaveMemory(timeline).catch((thrown: unknown) => {
        throw new UserFacingError(toStorageFailure(thrown).message);
      });
      await updateRunListEntry(context);
    }),
} satisfies Partial<RequestHandlerMap>;
