// What the parts of the cluster's page share: the address, requests to the node, and building elements.

const questionTimeoutMs = 35000;

// Filters come after the #, so that no proxy logs the name of a key.
const address = () => new URLSearchParams(location.hash.slice(1));

/** @type {(name: string) => string} */
const filter = (name) => address().get(name) ?? '';

// The present address with some filters changed; an empty one is left out.
/** @type {(changes: Record<string, string>) => string} */
function addressWith(changes) {
  const next = address();
  for (const [name, value] of Object.entries(changes)) {
    if (value === '') next.delete(name);
    else next.set(name, value);
  }
  return `#${next}`;
}

/** @type {<Toned extends HTMLElement>(tone: Tone | undefined, element: Toned) => Toned} */
function toned(tone, element) {
  setTone(element, tone);
  return element;
}

/** @type {(text: string) => HTMLElement} */
const remark = (text) => build('p', 'soft', text);

/** @type {Record<Tone, string>} */
const signs = { good: '●', warn: '◐', bad: '✕', quiet: '○', accent: '●' };

// It always has a text label.
/** @type {(tone: Tone) => HTMLElement} */
function sign(tone) {
  const element = toned(tone, create('span', 'sign', signs[tone]));
  element.ariaHidden = 'true';
  return element;
}

// A title may end with a space, a dot and the class of its column.
/** @type {(titles: string[], rows: Child[][]) => HTMLTableElement} */
function table(titles, rows) {
  const columns = titles.map((title) => title.split(' .'));
  const head = columns.map(([title, className]) => Object.assign(create('th', className, title), { scope: 'col' }));
  const body = rows.map((cells) => build('tr', '', ...cells.map((cell, index) => build('td', columns[index][1] ?? '', cell))));
  return build('table', '', build('thead', '', build('tr', '', ...head)), build('tbody', '', ...body));
}

/** @type {Map<string, string>} */
const subjects = new Map();

// When the reader has chosen another subject for a part, its beginning must be in view.
/** @type {(id: string, subject: string) => void} */
function showAnew(id, subject) {
  const isNew = (subjects.get(id) ?? subject) !== subject && !(document.activeElement instanceof HTMLInputElement);
  subjects.set(id, subject);
  if (!isNew) return;
  const [part, covered] = [byId(id), byId('summary').getBoundingClientRect().bottom];
  const { top } = part.getBoundingClientRect();
  part.scrollTop = 0;
  if (top < covered || top > 0.8 * innerHeight) scrollBy(0, top - covered - 16);
}

/** A request that the node refused, with the code of gRPC. */
class Refusal extends Error {
  /** @param {{ code?: number, message: string }} status */
  constructor({ code, message }) {
    super(message.replace(/^etcdserver: /, ''));
    this.code = code;
  }
}

/** @type {<Name extends keyof Answers>(name: Name, question: object) => Promise<Answers[Name]>} */
async function ask(name, question) {
  const response = await fetch(besidePage(`api/${name}`), {
    method: 'POST',
    headers: { 'Paxos-Page': '1', token: sessionStorage.getItem('token') ?? '' },
    body: JSON.stringify(question),
    signal: AbortSignal.timeout(questionTimeoutMs),
  });
  if (response.ok) return response.json();
  const isJson = response.headers.get('Content-Type') === 'application/json';
  throw new Refusal(isJson ? await response.json() : { message: await response.text() });
}

const zone = () => (filter('time') === 'local' ? undefined : 'UTC');

/** @type {(time: number) => string} */
const dateOf = (time) => new Date(time).toLocaleDateString('en-GB', { timeZone: zone(), day: 'numeric', month: 'long' });

/** @type {(time: number) => HTMLTimeElement} */
const clock = (time) => Object.assign(
  create('time', '', new Date(time).toLocaleTimeString('en-GB', { timeZone: zone() })), { dateTime: new Date(time).toISOString() });

/** @type {(names: string[] | undefined) => Child} */
const withoutNodes = (names) => names !== undefined && remark(`Without ${names.join(', ')}: no response.`);
