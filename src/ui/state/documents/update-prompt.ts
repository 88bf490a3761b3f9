// Asks whether a file or a link should update a stored copy.
import { create } from 'zustand';

/** `cancel` opens nothing. */
export type UpdateChoice = 'update' | 'keep-both' | 'cancel';

export interface UpdateQuestion {
  /** The title of the stored copy, and that of the received version. */
  readonly title: string;
  readonly newTitle: string;
  /** Names the document in a sentence, such as `lecture`. */
  readonly noun: string;
  /** False if only the titles suggest that both are versions of one document. */
  readonly isSameDocument: boolean;
  readonly answer: (choice: UpdateChoice) => void;
}

export const useUpdatePrompt = create<{ readonly question: UpdateQuestion | null }>()(() => ({ question: null }));

export function askToUpdate(subject: Omit<UpdateQuestion, 'answer'>): Promise<UpdateChoice> {
  return new Promise((resolve) => {
    const answer = (choice: UpdateChoice): void => {
      useUpdatePrompt.setState({ question: null });
      resolve(choice);
    };
    useUpdatePrompt.setState({ question: { ...subject, answer } });
  });
}
