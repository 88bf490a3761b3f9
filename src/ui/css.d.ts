// Allows CSS custom properties such as `--node` in the `style` prop.
import 'react';

declare module 'react' {
  interface CSSProperties {
    [property: `--${string}`]: string | number | undefined;
  }
}
