// The locks with those who hold and await them, and the leases with their keys.

// In hexadecimal, as the command line and a lock's key have it.
/** @type {(lease: string) => string} */
const leaseName = (lease) => BigInt.asUintN(64, BigInt(lease)).toString(16);

/** @type {(lease: string | undefined) => Child} */
const leaseLink = (lease) => (lease ? link(addressWith({ tab: 'leases', lease: leaseName(lease), under: '', from: '' }), 'name', leaseName(lease)) : 'no lease');

/** @type {(key: LeasedKey) => string} */
const timeLeft = ({ granted_seconds: granted, remaining_seconds: remaining }) => (
  granted ? `${shortDuration(1000 * Number(remaining ?? 0))} of ${shortDuration(1000 * Number(granted))}` : '–');

/** @type {(key: LeasedKey) => HTMLElement} */
function leasedKey({ name, cut, value }) {
  const href = addressWith({ tab: 'keys', key: nameOf(name), cut: cut ? 'CUT' : '', before: '', from: '' });
  return build('div', 'leased name', link(href, '', shorten(nameOf(name))), value !== undefined && ` = ${shorten(nameOf(value))}`);
}

/** @type {(lock: ListedLock) => Child[]} */
function lockPart({ prefix, contenders, first = [] }) {
  const title = build('h3', '', 'Lock ', build('span', 'name', shorten(nameOf(prefix).slice(0, -1))));
  if (first.length === 0) return [title, remark('Its holder is unknown: you may not read all of its keys, or they are too many.')];
  const rest = Number(contenders) - first.length;
  const rows = first.map((key, place) => [place === 0 ? build('b', '', 'holds') : 'waits', leasedKey(key), leaseLink(key.lease), timeLeft(key)]);
  return [title, table(['State .short', 'Key and value', 'Lease .spare short', 'Time left .number short'], rows), rest > 0 && remark(`${count(rest)} more waiting.`)];
}

/** @type {(answer: Answers['leases']) => void} */
function renderLeases({ keys = [], locks = [], next, locks_next: locksNext }) {
  const rows = [...new Set(keys.map(({ lease }) => lease))].map((lease) => {
    const own = keys.filter((key) => key.lease === lease);
    return [leaseLink(lease), build('div', '', ...own.map(leasedKey)), timeLeft(own[0])];
  });
  const isFiltered = ['under', 'lease', 'from'].some(filter);
  draw(
    'locks',
    isFiltered && build('p', 'soft', 'Locks among other keys are left out. ', link(addressWith({ under: '', lease: '', from: '' }), '', 'Show all')),
    ...locks.flatMap(lockPart),
    locksNext !== undefined && build(
      'p', 'soft', `The search for locks has stopped at ${shorten(nameOf(locksNext))}. `,
      link(addressWith({ from: nameOf(locksNext) }), '', 'Search on')));
  draw(
    'leases', build('h3', '', 'Leases with keys'), previousKeys(),
    rows.length > 0 ? table(['Lease', 'Keys and values', 'Time left .number short'], rows) : remark(next ? 'None among the keys so far.' : 'None here.'),
    nextKeys(next));
  showAnew('leases', filter('from'));
}

/** @type {Part} */
async function loadLeases() {
  const lease = filter('lease').trim() || '0';
  if (!/^[0-9a-f]{1,16}$/i.test(lease)) throw new Refusal({ message: `A lease has up to 16 hexadecimal digits. Correct "${shorten(lease)}".` });
  const answer = await ask('leases', { prefix: base64Of(filter('under')), from: base64Of(filter('from')), lease: `${BigInt.asIntN(64, BigInt(`0x${lease}`))}` });
  return () => renderLeases(answer);
}
