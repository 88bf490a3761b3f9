// A spreadsheet may save a CSV file in the computer's code page, and does not record which.

/** In all of these, the bytes of separators and quotes occur in no other character. */
export const LEGACY_ENCODINGS = {
  'windows-1252': 'Western European',
  'windows-1250': 'Central European',
  'windows-1251': 'Cyrillic',
  'windows-1253': 'Greek',
  'windows-1254': 'Turkish',
  'windows-1255': 'Hebrew',
  'windows-1256': 'Arabic',
  'windows-1257': 'Baltic',
  'windows-1258': 'Vietnamese',
  'windows-874': 'Thai',
  shift_jis: 'Japanese',
  gbk: 'Simplified Chinese',
  big5: 'Traditional Chinese',
  'euc-kr': 'Korean',
  macintosh: 'Mac Roman',
} as const;
export type LegacyEncoding = keyof typeof LEGACY_ENCODINGS;
export const LEGACY_ENCODING_NAMES = Object.keys(LEGACY_ENCODINGS) as readonly LegacyEncoding[];
