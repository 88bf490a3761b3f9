// Decodes ZIP entry names that are not UTF-8. Windows writes them in the computer's code page and does not record which, so it is inferred.

/** Bytes 0x80 to 0xff of the DOS code pages that TextDecoder lacks. Code page 850 also covers the Latin letters of 437. */
const DOS_CODE_PAGES: Readonly<Record<string, string>> = {
  cp850:
    'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0',
  cp852:
    'ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u00ad˝˛ˇ˘§÷¸°¨˙űŘř■\u00a0',
  cp857:
    'ÇüéâäàåçêëèïîıÄÅÉæÆôöòûùİÖÜø£ØŞşáíóúñÑĞğ¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ºªÊËÈ\ufffdÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµ\ufffd×ÚÛÙìÿ¯´\u00ad±\ufffd¾¶§÷¸°¨·¹³²■\u00a0',
};

/** Matches a word of Latin letters with at least one ASCII letter and no accented capital after a lowercase letter. */
const LATIN_WORD = /^(?=.*[A-Za-z])(?!.*\p{Ll}(?![A-Z])\p{Lu})[A-Za-zÀ-ÖØ-öø-ž]+$/u;
const CYRILLIC_WORD = /^([А-ЯЁЄЇ]?[а-яёєї]+|[А-ЯЁЄЇ]+)$/u;
const CHINESE_WORD = /^\p{sc=Han}+$/u;

/** Candidate encodings, each with a pattern that matches a plausible decoded word. The earlier encoding wins a tie. */
const ENCODINGS: Readonly<Record<string, RegExp>> = {
  cp850: LATIN_WORD,
  cp852: LATIN_WORD,
  cp857: LATIN_WORD,
  'windows-1252': LATIN_WORD,
  'windows-1250': LATIN_WORD,
  ibm866: CYRILLIC_WORD,
  'euc-kr': /^[가-힣]+$/u,
  shift_jis: /^[\p{sc=Han}ぁ-ヿ]+$/u,
  gbk: CHINESE_WORD,
  big5: CHINESE_WORD,
  'windows-1251': CYRILLIC_WORD,
};

/** Returns null if the bytes are not valid in the encoding. */
export function decodeZipName(bytes: Uint8Array, encoding: string): string | null {
  const upperHalf = DOS_CODE_PAGES[encoding];
  if (upperHalf !== undefined) return Array.from(bytes, (byte) => upperHalf[byte - 0x80] ?? String.fromCharCode(byte)).join('');
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Returns an encoding that decodes every name. `hints` is text from the files, which often spells out the students' names. */
export function guessZipNameEncoding(names: readonly Uint8Array[], hints: string): string {
  const knownWords = new Set(nonAsciiWords(hints.toLowerCase()));
  const scored = Object.entries(ENCODINGS).flatMap(([encoding, plausibleWord]) => {
    const decoded = names.map((name) => decodeZipName(name, encoding));
    if (decoded.includes(null)) return [];
    const words = nonAsciiWords(decoded.join('/'));
    const known = words.filter((word) => knownWords.has(word.toLowerCase())).length;
    const plausibleShare = words.filter((word) => plausibleWord.test(word)).length / Math.max(1, words.length);
    return [{ encoding, score: 2 * known + plausibleShare }];
  });
  return scored.reduce((best, next) => (next.score > best.score ? next : best)).encoding;
}

const nonAsciiWords = (text: string): readonly string[] => text.split(/[^A-Za-z\P{ASCII}]+/u).filter((word) => /\P{ASCII}/u.test(word));
