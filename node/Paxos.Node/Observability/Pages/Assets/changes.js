// How one version of a value differs from the one before.

const diffCellsMax = 250000;
const changedLinesMax = 200;
const changedCharactersMax = 600;
const contextCharacters = 40;

// All lines of two values as kept, removed or added, by the longest common subsequence. Where that costs too much, the changed middle is replaced.
/** @type {(before: string[], after: string[]) => Change[]} */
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

  /** @type {(line: string) => Change} */
  const kept = (line) => [' ', line];
  const changes = before.slice(0, start).map(kept);
  for (let [row, column] = [0, 0]; row < old.length || column < now.length;) {
    if (isSmall && old[row] === now[column]) {
      changes.push(kept(old[row++]));
      column++;
    } else if (column === now.length || (row < old.length && (!isSmall || common[row + 1][column] >= common[row][column + 1]))) changes.push(['-', old[row++]]);
    else changes.push(['+', now[column++]]);
  }
  return [...changes, ...before.slice(before.length - end).map(kept)];
}

// The changed lines, the line before and after each, and the less indented lines that enclose it, such as the names of objects in JSON.
/** @type {(changes: Change[]) => number[]} */
function inContext(changes) {
  const shown = new Set();
  /** @type {number[]} */
  const enclosing = [];
  /** @type {(index: number) => number} */
  const indent = (index) => changes[index][1].search(/\S|$/);
  changes.forEach(([mark], index) => {
    while (enclosing.length > 0 && indent(enclosing[enclosing.length - 1]) >= indent(index)) enclosing.pop();
    if (mark !== ' ') [...enclosing, index - 1, index, index + 1].forEach((one) => shown.add(one));
    enclosing.push(index);
  });
  return [...changes.keys()].filter((index) => shown.has(index));
}

// The first line that a run of changes removes is replaced by the first that it adds, and so on.
/** @type {(changes: Change[], index: number) => string | undefined} */
function counterpartOf(changes, index) {
  const [mark] = changes[index];
  let [first, end] = [index, index];
  while (first > 0 && changes[first - 1][0] !== ' ') first--;
  while (end < changes.length && changes[end][0] !== ' ') end++;
  const place = changes.slice(first, index).filter(([one]) => one === mark).length;
  return changes.slice(first, end).filter(([one]) => one !== mark)[place]?.[1];
}

// A long line is shortened around the part that differs, so that this part is always in view.
/** @type {(line: string, other: string | undefined) => Child[]} */
function markDifference(line, other) {
  if (other === undefined) return [shorten(line, changedCharactersMax)];
  const [own, others] = [[...line], [...other]];
  const shorter = Math.min(own.length, others.length);
  let [start, end] = [0, 0];
  while (start < shorter && own[start] === others[start]) start++;
  while (end < shorter - start && own.at(-1 - end) === others.at(-1 - end)) end++;
  const [head, middle, tail] = [own.slice(0, start), own.slice(start, own.length - end), own.slice(own.length - end)];
  const context = own.length > changedCharactersMax ? contextCharacters : Infinity;
  return [
    (head.length > context ? ['…', ...head.slice(-context)] : head).join(''),
    create('mark', '', shorten(middle.join(''), changedCharactersMax)),
    (tail.length > context ? [...tail.slice(0, context), '…'] : tail).join(''),
  ];
}

/** @type {(before: ShownValue, after: ShownValue) => Child} */
function changesOf(before, after) {
  const limit = before.isCut || after.isCut ? bytes(atob((after.isCut ? after : before).sent).length) : null;
  if (before.sent === after.sent) {
    const rest = before.size === after.size ? 'The rest is not compared, and may differ.' : 'The difference lies beyond them: the size has changed.';
    return remark(limit ? `The first ${limit} are equal. ${rest}` : 'No difference.');
  }
  // Indenting hides a change of white space, and an escape looks like its own text. A name's spelling hides nothing.
  const looksEqual = before.lines.join('\n') === after.lines.join('\n');
  const changes = looksEqual ? differences([nameOf(before.sent)], [nameOf(after.sent)]) : differences(before.lines, after.lines);
  const shown = inContext(changes);
  const lines = shown.slice(0, changedLinesMax).flatMap((index, place) => {
    const [mark, line] = changes[index];
    return [
      place > 0 && shown[place - 1] < index - 1 && create('div', 'kept', '\u00a0\u00a0…'),
      mark === ' ' ? create('div', 'kept', `\u00a0\u00a0${shorten(line)}`)
        : build(mark === '+' ? 'ins' : 'del', '', `${mark}\u00a0`, ...markDifference(line, counterpartOf(changes, index))),
    ];
  });
  return build(
    'div', '', build('div', 'value name', ...lines, shown.length > changedLinesMax && `and ${count(shown.length - changedLinesMax)} more lines`),
    limit !== null && remark(`Only the first ${limit} are compared.`));
}
