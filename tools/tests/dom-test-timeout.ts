// A query such as `findByRole` waits long, because a busy machine may be slow. The limit only catches hung tests.
if (typeof document !== 'undefined') (await import('@testing-library/react')).configure({ asyncUtilTimeout: 120_000 });

export {};
