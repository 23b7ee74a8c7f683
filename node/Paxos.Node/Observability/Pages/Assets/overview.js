// The numbers and the events, which the node collects from all others.

const eventsShown = 12;

// The same threshold as the alert.
const quotaWarnedAt = 0.8;

// These follow from the settings and stay, so in the colour of a warning they would teach the reader to overlook that colour.
const standingAdvice = /^(Authentication is enabled over plaintext|At the current value sizes)/;

/** @type {(points: number[]) => Element} */
function curve(points) {
  const [svg, line] = ['svg', 'polyline'].map((name) => document.createElementNS('http://www.w3.org/2000/svg', name));
  const highest = Math.max(0, ...points) || 1;
  // A negative point was not measured.
  line.setAttribute('points', points.flatMap((value, index) => (value < 0 ? [] : `${index},${(100 - 100 * value / highest).toFixed(1)}`)).join(' '));
  const attributes = { class: 'curve', viewBox: `0 0 ${points.length - 1} 100`, preserveAspectRatio: 'none', 'aria-hidden': 'true' };
  for (const [name, value] of Object.entries(attributes)) svg.setAttribute(name, value);
  svg.append(line);
  return svg;
}

/** @type {(title: string, points: number[], format: (value: number) => string, note?: string) => HTMLElement} */
const tile = (title, points, format, note) => build(
  'div', 'panel', build('h2', 'soft', title), build('p', 'figure', format(points.at(-1) ?? 0)), curve(points),
  remark(note ?? `10 min, up to ${format(Math.max(...points))}`));

/** @type {(value: number) => string} */
const perSecond = (value) => `${count(value < 10 ? Math.round(value * 10) / 10 : Math.round(value))}/s`;

/** @type {(value: number) => string} */
const lagText = (value) => (value < 0 ? '–' : value < 1000 ? `${count(value)} ms` : duration(value));

/** @type {(overview: Overview) => HTMLElement} */
function recoveryTile({ recovery_window: range }) {
  const title = build('h2', 'soft', 'Recovery window');
  if (!range) return build('div', 'panel', title, build('p', 'figure', '–'), remark('No node reports a time that can be restored.'));
  const [from, to] = [Number(range.from), Number(range.to)];
  /** @type {(word: string, time: number) => HTMLElement} */
  const end = (word, time) => build('p', 'soft', `${word} ${dateOf(time)}, `, clock(time), zone() ? ' UTC' : '');
  return build(
    'div', 'panel', title, build('p', 'figure', duration(Math.max(0, to - from))), end('from', from), end('to', to),
    !range.healthy && build('p', '', sign('warn'), ' The archive is not healthy.'));
}

/** @type {(overview: Overview) => void} */
function renderNumbers(overview) {
  const limit = overview.store_limit_bytes ? `, of ${bytes(Number(overview.store_limit_bytes))}` : '';
  const backup = overview.backup_time ? `backup ${shortDuration(Math.max(0, Date.now() - Number(overview.backup_time)))} ago`
    : overview.has_archive ? 'no backup yet' : 'no archive of backups';
  draw(
    'numbers',
    overview.replica !== undefined && tile('Lag', [...overview.replica_lag_milliseconds ?? [], Number(overview.replica.lag_milliseconds ?? 0)], lagText),
    tile('Writes', overview.writes_per_second, perSecond),
    tile('Reads', overview.reads_per_second, perSecond),
    tile('Write p99', overview.write_p99_milliseconds, (value) => (value > 0 ? `${count(value < 10 ? value : Math.round(value))} ms` : '–')),
    tile(`Stored${limit}`, overview.stored_bytes, bytes, backup),
    overview.has_archive === true && recoveryTile(overview));
}

/** @type {(overview: Overview) => void} */
function renderEvents({ events = [], missing }) {
  const shown = filter('events') === 'all' ? events : events.slice(0, eventsShown);
  const rows = shown.flatMap(({ time, text, warning, nodes }, index) => {
    const date = dateOf(Number(time));
    // A node that is cut off sees all others as down.
    const witness = nodes.length === 1 && !text.includes(nodes[0]) && build('span', 'soft', ` seen by ${nodes[0]}`);
    return [
      (index === 0 || date !== dateOf(Number(shown[index - 1].time))) && build('h3', 'soft', zone() ? `${date}, UTC` : date),
      link(addressWith({ tab: 'log', at: time, node: '', level: '', text: '' }), 'event', clock(Number(time)),
        warning ? sign('warn') : create('span'), build('span', '', text, witness)),
    ];
  });
  draw(
    'events', ...rows, events.length === 0 && remark('Nothing yet.'),
    shown.length < events.length && link(addressWith({ events: 'all' }), 'more', `All ${events.length} events`), withoutNodes(missing));
}

/** @type {(replica: ReplicaSummary) => HTMLElement} */
function replicaNotice(replica) {
  const age = shortDuration(Math.max(0, Date.now() - Number(replica.compared_time ?? 0)));
  const compared = replica.compared_time ? `Last found equal ${age} ago, at revision ${replica.compared_revision}.` : 'Not compared yet.';
  const lag = shortDuration(Number(replica.lag_milliseconds ?? 0));
  return build('p', replica.healthy ? 'panel' : 'notice', `Read-only replica: ${replica.sentence}. Lag: ${lag}. ${compared}`);
}

/** @type {(status: Status | null, overview: Overview | null) => void} */
function renderNotices(status, overview) {
  const share = overview?.fullest_quota ?? 0;
  const replica = overview?.replica;
  const warnings = (status?.warnings ?? []).map(String).filter((warning) => !replica || !warning.startsWith('Replication: '));
  draw(
    'notices',
    replica !== undefined && replicaNotice(replica),
    share >= quotaWarnedAt && build(
      'p', 'notice', `A prefix uses ${Math.floor(100 * share)}% of its quota. Writes beyond the quota are refused, and other prefixes are not affected. `,
      link(addressWith({ tab: 'usage' }), '', 'See which one')),
    ...warnings.map((warning) => build('p', standingAdvice.test(warning) ? 'panel soft' : 'notice', warning)));
}
