// Keys and values as text. Bytes are kept in strings of one character a byte, as atob gives them.

const diffCellsMax = 250000;
const indentMax = 20;

// Characters that are invisible, or that turn a line around.
const unseen = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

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

// A key as it is shown, typed, and kept in the address. What cannot be seen is written as \xff.
/** @type {(base64: string | undefined) => string} */
function nameOf(base64) {
  const raw = atob(base64 ?? '');
  const text = decodeUtf8(raw)?.replaceAll('\\', escapeBytes).replace(unseen, (one) => escapeBytes(encodeUtf8(one)));
  return text ?? raw.replace(/[^ -[\]-~]/g, escapeBytes);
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

/** @type {(base64: string | undefined, isCut: boolean) => { kind: string, lines: string[] }} */
function describeValue(base64, isCut) {
  const raw = atob(base64 ?? '');
  // A cut may fall into a character of up to four bytes.
  const text = (isCut ? [0, 1, 2, 3] : [0]).map((less) => decodeUtf8(raw.slice(0, raw.length - less))).find((one) => one !== null);
  if (text === undefined || text.includes('\0')) {
    const rows = raw.match(/[^]{1,8}/g) ?? [];
    return { kind: 'bytes', lines: rows.map((row) => `${Array.from(row, hex).join(' ').padEnd(25)}${row.replace(/[^ -~]/g, '.')}`) };
  }
  const json = indentJson(text);
  const lines = (json ?? text).split('\n').map((line) => line.replace(unseen, (one) => (one === '\t' ? one : escapeBytes(encodeUtf8(one)))));
  return { kind: json === null ? 'text' : 'JSON', lines };
}

// The lines that were removed and added, by the longest common subsequence. Where that costs too much, the changed middle is replaced.
/** @type {(before: string[], after: string[]) => [sign: '-' | '+', line: string][]} */
function differences(before, after) {
  let [start, end] = [0, 0];
  const shorter = Math.min(before.length, after.length);
  while (start < shorter && before[start] === after[start]) start++;
  while (end < shorter - start && before.at(-1 - end) === after.at(-1 - end)) end++;
  const [old, now] = [before.slice(start, before.length - end), after.slice(start, after.length - end)];
  const isSmall = old.length * now.length <= diffCellsMax;
  const common = isSmall ? Array.from({ length: old.length + 1 }, () => new Uint16Array(now.length + 1)) : [];
  for (let row = isSmall ? old.length - 1 : -1; row >= 0; row--) {
    for (let column = now.length - 1; column >= 0; column--) {
      common[row][column] = old[row] === now[column]
        ? common[row + 1][column + 1] + 1
        : Math.max(common[row + 1][column], common[row][column + 1]);
    }
  }

  /** @type {['-' | '+', string][]} */
  const changes = [];
  for (let [row, column] = [0, 0]; row < old.length || column < now.length;) {
    if (isSmall && old[row] === now[column]) [row, column] = [row + 1, column + 1];
    else if (column === now.length || (row < old.length && (!isSmall || common[row + 1][column] >= common[row][column + 1]))) changes.push(['-', old[row++]]);
    else changes.push(['+', now[column++]]);
  }
  return changes;
}
