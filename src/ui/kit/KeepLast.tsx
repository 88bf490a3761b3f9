import { memo, type ReactNode } from 'react';

/** Keeps its last content while `children` is false. */
export const KeepLast = memo(
  ({ children }: { readonly children: ReactNode }) => children,
  (_, { children }) => children === false,
);
