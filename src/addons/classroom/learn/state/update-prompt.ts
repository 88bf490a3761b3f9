// Asks whether a file should update the stored copy of other content with the same title.
import { create } from 'zustand';

/** `cancel` opens nothing. */
export type UpdateChoice = 'update' | 'keep-both' | 'cancel';

export interface UpdateQuestion {
  readonly title: string;
  readonly noun: 'run' | 'assignment';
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
