import { Suspense, useEffect, useState, type ReactNode } from 'react';

/** Mounts lazy children once their surroundings have been painted. Requesting their code and styles would delay that paint. */
export function AfterPaint({ children }: { readonly children: ReactNode }): ReactNode {
  const [hasPainted, setPainted] = useState(false);
  useEffect(() => {
    // React renders this update in a later task, which follows the frame's paint.
    const request = requestAnimationFrame(() => setPainted(true));
    return () => cancelAnimationFrame(request);
  }, []);
  return hasPainted && <Suspense>{children}</Suspense>;
}
