'use strict';

// What the other scripts share: writing into the document, and numbers as text. tests/checks/page.d.ts declares the types.

/** @type {(id: string) => HTMLElement} */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

// A relative address would inherit the user and password of a link, and fetch refuses an address that has them.
/** @type {(path: string) => URL} */
const besidePage = (path) => new URL(path, location.origin + location.pathname);

// All text goes through textContent, so nothing from the node is ever parsed as HTML.

/** @type {<Name extends keyof HTMLElementTagNameMap>(name: Name, className?: string, text?: string) => HTMLElementTagNameMap[Name]} */
function create(name, className, text) {
  const element = document.createElement(name);
  if (className) element.className = className;
  if (text !== undefined) element.textContent = text;
  return element;
}

// Texts among the children become text nodes, never markup.
/** @type {<Name extends keyof HTMLElementTagNameMap>(name: Name, className: string, ...children: Child[]) => HTMLElementTagNameMap[Name]} */
function build(name, className, ...children) {
  const element = create(name, className);
  element.append(...children.filter((child) => child !== false));
  return element;
}

/** @type {(href: string, className: string, ...children: Child[]) => HTMLAnchorElement} */
const link = (href, className, ...children) => Object.assign(build('a', className, ...children), { href });

/** @type {WeakMap<Element, string>} */
const drawnFrom = new WeakMap();

// A part is replaced only when it would look different, so that it keeps the reader's selection. The focus stays at its link, and
// what the reader has opened stays open.
/** @type {(id: string, ...children: Child[]) => void} */
function draw(id, ...children) {
  const [part, next] = [byId(id), build('div', '', ...children)];
  if (drawnFrom.get(part) === next.outerHTML) return;
  drawnFrom.set(part, next.outerHTML);
  const focused = part.contains(document.activeElement) ? document.activeElement?.textContent : null;
  const before = [...part.querySelectorAll('details')];
  for (const one of next.querySelectorAll('details')) one.open = before.find(({ id }) => id === one.id)?.open ?? one.open;
  part.replaceChildren(...next.childNodes);
  if (focused) [...part.querySelectorAll('a')].find((one) => one.textContent === focused)?.focus({ preventScroll: true });
}

// An element whose text stays the same is not written: it keeps the reader's selection and costs no layout.
/** @type {(element: Element, text: string) => void} */
function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/** @type {(element: HTMLElement, tone?: Tone) => void} */
function setTone(element, tone) {
  if (tone) element.dataset.tone = tone;
  else delete element.dataset.tone;
}

// Screen readers read it aloud.
/** @type {(text: string) => void} */
function announce(text) {
  byId('announcer').textContent = text;
}

/** @type {(value: number) => string} */
const count = (value) => value.toLocaleString('en-US');
/** @type {(value: number, one: string, many: string) => string} */
const plural = (value, one, many) => `${count(value)} ${value === 1 ? one : many}`;
/** @type {(value: number) => string} */
const milliseconds = (value) => `${value < 10 ? value.toFixed(2) : count(Math.round(value))} ms`;

/** @type {(value: number) => string} */
function bytes(value) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  let unit = 0;
  let amount = value;
  while (amount >= 1024 && unit < units.length - 1) {
    amount /= 1024;
    unit++;
  }
  return `${unit === 0 || amount >= 100 ? Math.round(amount) : amount.toFixed(1)} ${units[unit]}`;
}

/** @type {(milliseconds: number) => string} */
function duration(milliseconds) {
  const seconds = Math.floor(milliseconds / 1000);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  const days = Math.floor(hours / 24);
  if (days > 0) return `${days} d ${hours % 24} h`;
  if (hours > 0) return `${hours} h ${minutes % 60} min`;
  if (minutes > 0) return `${minutes} min ${seconds % 60} s`;
  return `${seconds} s`;
}

/** @type {(milliseconds: number) => string} */
const shortDuration = (milliseconds) => duration(milliseconds).split(' ').slice(0, 2).join(' ');

// Writes a list of terms and values. Its elements stay as long as the terms do; only their texts change.
/** @type {(list: HTMLElement, items: Term[]) => void} */
function renderTerms(list, items) {
  const shape = items.map((item) => item.term + (item.note === undefined ? '' : '+')).join('|');
  if (list.dataset.shape !== shape) {
    list.dataset.shape = shape;
    list.replaceChildren(...items.map((item) => {
      const group = create('div', item.wide ? 'wide' : '');
      group.append(create('dt', '', item.term), create('dd'));
      if (item.note !== undefined) group.append(create('dd', 'note'));
      return group;
    }));
  }
  items.forEach((item, index) => {
    const [value, note] = list.children[index].querySelectorAll('dd');
    setText(value, item.value);
    setTone(value, item.tone);
    if (item.title && value.title !== item.title) value.title = item.title;
    if (item.note !== undefined) {
      setText(note, item.note);
      setTone(note, item.noteTone);
    }
  });
}

const shortLevels = ['TRACE', 'DEBUG', 'INFO', 'WARN', 'ERROR', 'CRIT'];
/** @type {Tone[]} */
const levelTones = ['quiet', 'quiet', 'accent', 'warn', 'bad', 'bad'];
