import { useState, type ReactNode } from 'react';
import './more-options.css';

/** Folds the rare settings away. `startsOpen` keeps one that is in effect visible. */
export function MoreOptions({ startsOpen = false, children }: { readonly startsOpen?: boolean; readonly children: ReactNode }) {
  const [isOpenAtFirst] = useState(startsOpen);
  return (
    <details className="kit-more" open={isOpenAtFirst}>
      <summary>More options</summary>
      <div className="kit-sections">{children}</div>
    </details>
  );
}
