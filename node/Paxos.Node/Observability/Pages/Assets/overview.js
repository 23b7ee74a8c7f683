// The numbers and the notices, which the node collects from all others.

// The same threshold as the alert.
const quotaWarnedAt = 0.8;

// These follow from the settings and stay, so in the colour of a warning they would teach the reader to overlook that colour.
const standingAdvice = /^(Authentication is enabled over plaintext|At the current value sizes)/;

const unknown = -1;

/** @type {(name: string, attributes: Record<string, string>) => Element} */
function shape(name, attributes) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [attribute, value] of Object.entries(attributes)) element.setAttribute(attribute, value);
  return element;
}

// The line has a gap where a point is unknown, and is dotted where the true value may be higher.
/** @type {(points: number[], isPartial: boolean[]) => Element} */
function curve(points, isPartial) {
  const highest = Math.max(0, ...points) || 1;
  /** @type {(index: number) => string} */
  const place = (index) => `${index},${(100 - 100 * points[index] / highest).toFixed(1)}`;
  /** @type {{ partial: boolean, places: string[] }[]} */
  const lines = [];
  for (const index of [...points.keys()].filter((one) => points[one] >= 0)) {
    const [partial, continues] = [isPartial[index] === true, points[index - 1] >= 0];
    if (!continues || lines[lines.length - 1].partial !== partial) lines.push({ partial, places: [place(continues ? index - 1 : index)] });
    lines[lines.length - 1].places.push(place(index));
  }
  const svg = shape('svg', { class: 'curve', viewBox: `0 0 ${points.length - 1} 100`, preserveAspectRatio: 'none', 'aria-hidden': 'true' });
  svg.append(...lines.map(({ partial, places }) => shape('polyline', { class: partial ? 'partial' : '', points: places.join(' ') })));
  return svg;
}

/** @type {(title: string, points: number[], format: (value: number) => string, more?: TileOptions) => HTMLElement} */
function tile(title, points, format, { note, isPartial = [], absent = 'unknown' } = {}) {
  const [last, highest] = [points.at(-1) ?? unknown, Math.max(...points)];
  const range = highest < 0 ? '10 min' : `10 min, up to ${format(highest)}`;
  const gaps = isPartial.some((partial, index) => partial && points[index] >= 0) ? '; dotted without some client nodes' : '';
  return build(
    'div', 'panel', build('h2', 'soft', title), build('p', 'figure', last < 0 ? absent : format(last)), curve(points, isPartial),
    remark(note ?? range + gaps));
}

/** @type {(value: number) => string} */
const perSecond = (value) => `${count(value < 10 ? Math.round(value * 10) / 10 : Math.round(value))}/s`;

/** @type {(value: number) => string} */
const latency = (value) => (value < 1000 ? `${count(value < 10 ? value : Math.round(value))} ms` : duration(value));

/** @type {(overview: Overview) => HTMLElement} */
function recoveryTile({ recovery_window: range, lacks_learners: lacksLearners }) {
  const title = build('h2', 'soft', 'Recovery window');
  if (!range) {
    const reason = lacksLearners ? 'No learner responds.' : 'No learner reports one.';
    return build('div', 'panel', title, build('p', 'figure', 'unknown'), remark(`${reason} paxosctl backup list reads the archive itself.`));
  }
  const [from, to] = [Number(range.from), Number(range.to)];
  /** @type {(word: string, time: number) => HTMLElement} */
  const end = (word, time) => build('p', 'soft', `${word} ${dateOf(time)}, `, clock(time), zone() ? ' UTC' : '');
  return build(
    'div', 'panel', title, build('p', 'figure', duration(to - from)), end('from', from), end('to', to),
    !range.healthy && build('p', '', sign('warn'), ' The archive is not healthy.'));
}

/** @type {(overview: Overview) => string} */
function backupNote({ backup_time: time, has_archive: hasArchive, lacks_learners: lacksLearners }) {
  if (time) return `backup ${shortDuration(Math.max(0, Date.now() - Number(time)))} ago`;
  if (lacksLearners) return 'backups unknown: no learner responds';
  return hasArchive ? 'no backup yet' : 'no archive of backups';
}

/** @type {(overview: Overview) => void} */
function renderNumbers(overview) {
  const { coverage, replica } = overview;
  const limit = overview.store_limit_bytes ? `, of ${bytes(Number(overview.store_limit_bytes))}` : '';
  const isPartial = coverage.map((one) => one === 'SOME_CLIENT_NODES');
  /** @type {(points: number[]) => number[]} */
  const counted = (points) => points.map((value, index) => (coverage[index] === 'NO_CLIENT_NODE' ? unknown : value));
  // Without writes there is no percentile.
  const percentiles = overview.write_p99_milliseconds.map((value) => value || unknown);
  draw(
    'numbers',
    replica !== undefined && tile('Lag', [...overview.replica_lag_milliseconds ?? [], Number(replica.lag_milliseconds ?? 0)], latency),
    tile('Writes', counted(overview.writes_per_second), perSecond, { isPartial }),
    tile('Reads', counted(overview.reads_per_second), perSecond, { isPartial }),
    tile('Write p99', percentiles, latency, { absent: coverage.at(-1) === 'ALL_CLIENT_NODES' ? 'no writes' : 'unknown' }),
    tile(`Stored${limit}`, [...overview.stored_bytes, ...(overview.lacks_learners ? [unknown] : [])], bytes, { note: backupNote(overview) }),
    (overview.has_archive === true || overview.lacks_learners === true) && recoveryTile(overview));
}

/** @type {(replica: ReplicaSummary) => HTMLElement} */
function replicaNotice(replica) {
  const age = shortDuration(Math.max(0, Date.now() - Number(replica.compared_time ?? 0)));
  const compared = replica.compared_time ? `Last found equal ${age} ago, at revision ${replica.compared_revision}.` : 'Not compared yet.';
  const lag = shortDuration(Number(replica.lag_milliseconds ?? 0));
  return build('p', replica.healthy ? 'panel' : 'notice', `Read-only replica: ${replica.sentence}. Lag: ${lag}. ${compared}`);
}

/** @type {(status: Status | null, overview: Overview | null, share: number) => void} */
function renderNotices(status, overview, share) {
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
