// Detects URLs that request a comparison, sweep or exploration. Separate from `measurement-links.ts` so that module can be loaded lazily.
export const asksMeasurement = (address: string): boolean => /[#&](compare|measure|explore)=/.test(address);
