// The tree of keys, a level at a time, and the versions of one key.

const shownCharactersMax = 120;

/** @type {(name: string, length?: number) => string} */
const shorten = (name, length = shownCharactersMax) => (name.length > length ? `${name.slice(0, length - 30)}…${name.slice(-29)}` : name);

/** @type {(tab: string, prefix: string) => string} */
const prefixAddress = (tab, prefix) => addressWith({ tab, prefix, from: '', find: '', key: '', cut: '', before: '' });

// Each level of the prefix is a link.
/** @type {(tab: string) => HTMLElement} */
function pathOf(tab) {
  const levels = filter('prefix').match(/^\/?[^/]*\/|[^/]*\/|[^/]+$/g) ?? [];
  const links = levels.map((level, index) => link(prefixAddress(tab, levels.slice(0, index + 1).join('')), 'name', shorten(level)));
  return build('div', 'path', link(prefixAddress(tab, ''), 'name', 'All keys'), ...links);
}

// The node lists keys only forwards, so the page remembers from where the reader came to each position.
/** @type {Map<string, string>} */
const cameFrom = new Map();
const positionsMax = 1000;

/** @type {(from: string) => string} */
const positionOf = (from) => addressWith({ from, key: '', cut: '', before: '' });

/** @type {(next: string | undefined) => Child} */
function nextKeys(next) {
  if (next === undefined) return false;
  if (cameFrom.size >= positionsMax) cameFrom.clear();
  cameFrom.set(positionOf(nameOf(next)), filter('from'));
  return link(addressWith({ from: nameOf(next) }), 'more', 'Next keys');
}

/** @type {() => Child} */
function previousKeys() {
  const from = cameFrom.get(positionOf(filter('from')));
  return filter('from') !== '' && link(addressWith({ from: from ?? '' }), 'more', from === undefined ? 'First keys' : 'Previous keys');
}

// A prefix opens its level in the same tab, and a key its versions.
/** @type {(tab: string, row: KeyGroup, className: string, ...rest: Child[]) => HTMLElement} */
function groupLink(tab, row, className, ...rest) {
  const [name, prefix] = [nameOf(row.name), filter('prefix')];
  const href = row.kind === 'PREFIX' ? prefixAddress(tab, name) : addressWith({ tab: 'keys', key: name, cut: row.kind ?? '', before: '' });
  const level = prefix.slice(0, prefix.lastIndexOf('/') + 1);
  const text = shorten(name.startsWith(level) && name !== level ? name.slice(level.length) : name) + (row.kind === 'CUT' ? '…' : '');
  const element = link(href, className, build('span', 'name', row.kind === 'PREFIX' ? `▸ ${text}` : text), ...rest);
  if (row.kind !== 'PREFIX' && name === filter('key')) element.ariaCurrent = 'true';
  return element;
}

/** @type {(level: Answers['keys']) => void} */
function renderTree({ rows = [], next }) {
  draw(
    'tree', pathOf('keys'), previousKeys(),
    ...rows.map((row) => groupLink('keys', row, 'row', row.kind !== undefined && build('span', 'soft', plural(Number(row.keys), 'key', 'keys')))),
    rows.length === 0 && remark(filter('find') ? 'No key name contains that text.' : 'No keys here.'),
    nextKeys(next));
  showAnew('tree', `${filter('prefix')} ${filter('from')}`);
}

/** @type {(answer: Answers['versions']) => void} */
function renderVersions({ versions = [], more, forbidden }) {
  const values = versions.map(({ value, value_bytes: size }) => describeValue(value ?? '', Number(size ?? 0)));
  const items = versions.map(({ revision, version, lease }, index) => {
    const title = `revision ${count(Number(revision))}`;
    if (version === undefined) return build('li', '', remark(`${title}: deleted`));
    const { kind, lines, sent, size, isCut } = values[index];
    const whole = build('div', 'value name', lines.join('\n'));
    const changes = versions[index + 1]?.version !== undefined && changesOf(values[index + 1], values[index]);
    const cut = isCut ? `, of which the first ${bytes(atob(sent).length)}` : '';
    const about = build('p', 'soft', `${title}: ${kind}, ${bytes(size)}${cut}`, ...(lease ? [', lease ', leaseLink(lease)] : []));
    const id = `value-${revision}`;
    const isOpen = (index === 0 || !changes) && whole.textContent.length < 4000;
    const folded = Object.assign(build('details', '', build('summary', 'soft', 'Value'), whole), { id, open: isOpen });
    return build('li', '', about, folded, changes);
  });
  const none = forbidden ? 'Your user may not read this key.' : 'No versions of this key.';
  draw(
    'versions', build('h3', 'name', shorten(filter('key'))), filter('before') !== '' && link(addressWith({ before: '' }), 'more', 'Newest versions'),
    build('ol', '', ...items), items.length === 0 && remark(none),
    more === true && link(addressWith({ before: versions[versions.length - 1].revision }), 'more', 'Older versions'));
  showAnew('versions', `${filter('key')} ${filter('before')}`);
}

/** @type {Part} */
async function loadKeys() {
  const key = filter('key');
  const [level, versions] = await Promise.all([
    ask('keys', { prefix: base64Of(filter('prefix')), search: base64Of(filter('find')), ignore_case: true, from: base64Of(filter('from')) }),
    key === '' ? null : ask('versions', { key: base64Of(key), cut: filter('cut') !== '', before: filter('before') || '0' }),
  ]);
  return () => {
    renderTree(level);
    if (versions) renderVersions(versions);
    else draw('versions');
    if (!versions) subjects.set('versions', '');
  };
}
