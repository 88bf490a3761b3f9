import { useEffect, useState } from 'react';

/** False until the calling component has been painted once. */
export function useHasPainted(): boolean {
  const [hasPainted, setPainted] = useState(false);
  useEffect(() => {
    // React renders this update in a later task, which follows the frame's paint.
    const request = requestAnimationFrame(() => setPainted(true));
    return () => cancelAnimationFrame(request);
  }, []);
  return hasPainted;
}
