// Detects URLs that request a comparison, sweep or exploration. Separate from `measurement-links.ts` so that module can be loaded lazily.
export const isMeasurementUrl = (url: string): boolean => /[#&](compare|measure|explore)=/.test(url);
