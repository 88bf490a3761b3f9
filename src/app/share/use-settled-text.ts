import { useEffect, useState } from 'react';

const TYPING_PAUSE_MS = 300;

/** Follows `text` after a pause in typing, because reading a long run again for every key would delay the next action. */
export function useSettledText(text: string): string {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return settled;
}
