// Whether an address asks for a comparison, a sweep or an exploration. Apart from `measurement-links.ts`, which is loaded only then.
export const asksMeasurement = (address: string): boolean => /[#&](compare|measure|explore)=/.test(address);
