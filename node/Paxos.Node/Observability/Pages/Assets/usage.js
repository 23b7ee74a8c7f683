// Quotas, what fills the store, and who loads it.

const sizeRowsMax = 20;
const measureEveryMs = 5000;

// The pause after a measurement is at least this many times as long as the measurement.
const measurePauses = 20;

let measured = { slot: -1, dueAt: 0 };

/** @type {(quota: Quota) => number} */
const shareOf = (quota) => Number(quota.used_bytes ?? 0) / Number(quota.limit_bytes);

/** @type {(quotas: Answers['quotas']) => void} */
function renderQuotas({ quotas = [] }) {
  const shares = quotas.map((quota) => ({ ...quota, share: shareOf(quota) }));
  const rows = shares.sort((one, other) => other.share - one.share).map(({ prefix, used_bytes: used, limit_bytes: limit, share }) => {
    const meter = Object.assign(create('meter'), { value: share, high: quotaWarnedAt, optimum: 0, ariaHidden: 'true' });
    const use = toned(share >= quotaWarnedAt ? 'warn' : undefined, build('span', '', meter, `${Math.floor(100 * share)}%`));
    return [link(prefixAddress('usage', nameOf(prefix)), 'name', shorten(nameOf(prefix))), bytes(Number(used ?? 0)), bytes(Number(limit)), use];
  });
  draw('quotas', ...(rows.length === 0 ? [] : [build('h3', '', 'Quotas'), table(['Prefix', 'Used .number', 'Quota .number', 'Use .number'], rows)]));
}

/** @type {(usage: Answers['usage']) => void} */
function renderSizes({ rows = [], total }) {
  /** @type {(name: Child, row: KeyGroup) => Child[]} */
  const cells = (name, row) => [name, count(Number(row.keys ?? 0)), bytes(Number(row.bytes ?? 0)), bytes(Number(row.history_bytes ?? 0))];
  /** @type {(field: 'keys' | 'bytes' | 'history_bytes') => string} */
  const rest = (field) => String(rows.reduce((left, row) => left - Number(row[field] ?? 0), Number(total[field] ?? 0)));
  const others = { keys: rest('keys'), bytes: rest('bytes'), history_bytes: rest('history_bytes') };
  const lastRows = [...(Number(others.bytes) + Number(others.history_bytes) > 0 ? [cells('All smaller ones', others)] : []), cells('Total', total)];
  draw(
    'sizes', build('h3', '', 'Space usage ', build('span', 'soft', 'the largest first, measured at '), build('span', 'soft', clock(Date.now()))),
    pathOf('usage'),
    table(['Prefix', 'Keys .number', 'Size .number', 'History .number'], [...rows.map((row) => cells(groupLink('usage', row, ''), row)), ...lastRows]));
}

/** @type {(one: Source) => string} */
const callerOf = ({ user, address: from }) => (user ? `${nameOf(btoa(encodeUtf8(user)))}@${from}` : from ?? '');

/** @type {(one: Source) => HTMLElement} */
const prefixCell = ({ prefix }) => build('span', 'name', nameOf(prefix) || '(no prefix)');

/** @type {(top: Answers['top']) => void} */
function renderTop({ callers = [], prefixes = [], slow = [], lagging = [], missing }) {
  /** @type {(title: string, loads: Load[], name: (load: Load) => Child) => Child} */
  const loadTable = (title, loads, name) => loads.length > 0 && table([title, 'Requests .number', 'Bytes .number', 'Mean wait .number'], loads.map((load) => [
    name(load), perSecond(load.requests ?? 0), `${bytes(load.bytes ?? 0)}/s`, load.requests ? milliseconds(1000 * (load.waiting ?? 0) / load.requests) : '–',
  ]));

  /** @type {(title: string, delays: Delay[]) => Child[]} */
  const delayTable = (title, delays) => (delays.length === 0 ? [] : [
    build('h3', '', title),
    table(['Call', 'Caller', 'Prefix', 'Time .number'], delays.map((one) => [one.verb, callerOf(one), prefixCell(one), milliseconds(1000 * one.seconds)])),
  ]);
  draw(
    'top', build('h3', '', 'Top callers ', build('span', 'soft', 'in the last 20 seconds')), callers.length === 0 && remark('No requests.'),
    loadTable('Caller', callers, callerOf), loadTable('Prefix', prefixes, prefixCell),
    ...delayTable('Slow requests', slow), ...delayTable('Watches that lag', lagging), withoutNodes(missing));
}

// Sizes cost a walk over the keys, so they are measured again only if the log has grown, and less often in a large store.
/** @type {Part} */
async function loadUsage(isNew) {
  const [slot, start] = [lastStatus?.appliedSlot ?? -1, performance.now()];
  const isDue = isNew || (slot !== measured.slot && start >= measured.dueAt);
  const [quotas, top, usage] = await Promise.all([
    ask('quotas', {}), ask('top', {}), isDue ? ask('usage', { prefix: base64Of(filter('prefix')), limit: sizeRowsMax }) : null,
  ]);
  if (isDue) measured = { slot, dueAt: start + Math.max(measureEveryMs, measurePauses * (performance.now() - start)) };
  return () => {
    renderQuotas(quotas);
    renderTop(top);
    if (usage) renderSizes(usage);
  };
}
