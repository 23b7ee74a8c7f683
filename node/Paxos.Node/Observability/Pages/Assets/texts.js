// Keys and values as text. Bytes are kept in strings of one character a byte, as atob gives them.

const indentMax = 20;

// Characters that are invisible, or that turn a line around.
const unseen = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u;

// But scripts such as Persian are spelled with joiners, and emoji and flags with joiners and tags. Next to ASCII, a joiner only hides.
const joinable = /(?!\p{ASCII})[\p{L}\p{M}\p{Extended_Pictographic}\p{Emoji_Modifier}]/u.source;
const spelling = `(?<=${joinable})\\p{Join_Control}(?=${joinable})|\\u{1f3f4}[\\u{e0061}-\\u{e007a}]{4,6}\\u{e007f}`;
const spellingOrUnseen = new RegExp(`(${spelling})|${unseen.source}`, 'gu');

/** @type {(raw: string) => string | null} */
function decodeUtf8(raw) {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(Uint8Array.from(raw, (one) => one.charCodeAt(0)));
  } catch {
    return null;
  }
}

/** @type {(text: string) => string} */
const encodeUtf8 = (text) => Array.from(new TextEncoder().encode(text), (one) => String.fromCharCode(one)).join('');

/** @type {(one: string) => string} */
const hex = (one) => one.charCodeAt(0).toString(16).padStart(2, '0');

/** @type {(raw: string) => string} */
const escapeBytes = (raw) => Array.from(raw, (one) => `\\x${hex(one)}`).join('');

/** @type {(text: string) => string} */
const escapeUnseen = (text) => text.replace(spellingOrUnseen, (one, spelled) => spelled ?? escapeBytes(encodeUtf8(one)));

// A key as it is shown, typed, and kept in the address. What cannot be seen is written as \xff.
/** @type {(base64: string | undefined) => string} */
function nameOf(base64) {
  const raw = atob(base64 ?? '');
  const text = decodeUtf8(raw)?.replaceAll('\\', escapeBytes);
  return text === undefined ? raw.replace(/[^ -[\]-~]/g, escapeBytes) : escapeUnseen(text);
}

// The reverse of nameOf.
/** @type {(name: string) => string} */
const base64Of = (name) => btoa(name.split(/\\x([0-9a-f]{2})/i)
  .map((part, index) => (index % 2 === 1 ? String.fromCharCode(parseInt(part, 16)) : encodeUtf8(part))).join(''));

// The tokens are only indented. Parsing would round long numbers.
/** @type {(text: string) => string | null} */
function indentJson(text) {
  try {
    if (typeof JSON.parse(text) !== 'object') return null;
  } catch {
    return null;
  }
  let depth = 0;
  const newLine = () => `\n${'  '.repeat(Math.min(depth, indentMax))}`;
  return text.replace(/"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
    if (token === '{' || token === '[') return (depth++, token + newLine());
    if (token === '}' || token === ']') return (depth--, newLine() + token);
    return token === ',' ? token + newLine() : token === ':' ? ': ' : token.trim();
  });
}

/** @type {(sent: string, size: number) => ShownValue} */
function describeValue(sent, size) {
  const raw = atob(sent);
  const isCut = raw.length < size;
  // A cut may fall into a character of up to four bytes.
  const text = (isCut ? [0, 1, 2, 3] : [0]).map((less) => decodeUtf8(raw.slice(0, raw.length - less))).find((one) => one !== null);
  if (text === undefined || text.includes('\0')) {
    const rows = raw.match(/[^]{1,8}/g) ?? [];
    const dump = rows.map((row) => `${Array.from(row, hex).join(' ').padEnd(25)}${row.replace(/[^ -~]/g, '.')}`);
    return { kind: 'bytes', lines: dump, sent, size, isCut };
  }
  const json = indentJson(text);
  const lines = (json ?? text).split('\n').map((line) => line.split('\t').map(escapeUnseen).join('\t'));
  return { kind: json === null ? 'text' : 'JSON', lines, sent, size, isCut };
}
