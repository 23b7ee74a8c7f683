// The state of the node and its cluster, read once a second.

const relayedName = location.pathname.match(/\/nodes\/([^/]+)\/$/)?.[1];
const isRelayed = relayedName !== undefined;

const statusEveryMs = 1000;
/** @type {Record<string, [string, Tone]>} */
const services = {
  Serves: ['serves', 'good'],
  ServesWithoutSpare: ['none may fail', 'warn'],
  ReadsOnly: ['reads only', 'bad'],
  DoesNotServe: ['does not serve', 'bad'],
};

/** @type {{ time: number, chosen: number } | null} */
let before = null;
/** @type {string | null} */
let condition = null;

// Chosen slots per second since the last status; null where that would mislead.
/** @type {(status: Status) => number | null} */
function chosenRate(status) {
  const now = { time: performance.now(), chosen: status.chosenSlot };
  const last = before;
  before = now;
  if (last === null) return null;
  const seconds = (now.time - last.time) / 1000;
  // After a long silence a rate would be an average of the past; after a restart it would be negative.
  return seconds < 10 && now.chosen >= last.chosen ? (now.chosen - last.chosen) / seconds : null;
}

/** @type {(title: string, sentence: string, tone: Tone) => void} */
function showService(title, sentence, tone) {
  document.title = title;
  setText(byId('service'), sentence);
  setTone(byId('service'), tone);
}

/** @type {(status: Status) => string} */
function tlsState({ tls }) {
  if (!tls) return 'off';
  if (tls.allowPlain.length > 0) return 'moving';
  const pairs = tls.certificates.map(({ pair }) => pair);
  return !pairs.includes('peer') ? 'not between nodes' : !pairs.includes('server') ? 'only between nodes' : 'on';
}

/** @type {(status: Status) => void} */
function renderWarnings({ tls, warnings, pageIsOpen }) {
  const ports = Object.entries(tls?.plainConnections ?? {}).filter(([port]) => tls?.allowPlain.includes(port));
  const open = ports.map(([port, connections]) => `${port} (${count(connections)} open)`).join(', ');
  const texts = open ? [`TLS: migrating. These ports still accept plaintext: ${open}.`, ...warnings] : warnings;
  const list = byId('warnings');
  if (list.childElementCount !== texts.length) list.replaceChildren(...texts.map(() => create('p', 'notice')));
  texts.forEach((text, index) => setText(list.children[index], text));
  byId('open').hidden = !pageIsOpen;
}

/** @type {(status: Status) => void} */
function renderHead(status) {
  const [word, tone] = services[status.service.state];
  const { problems } = status.health ?? { problems: [] }; // A relayed node may be older.
  showService(
    [word, ...problems, status.name].join(' · '), `The cluster ${[status.service.sentence, ...problems].join('; ')}.`,
    problems.length > 0 && tone === 'good' ? 'warn' : tone);
  setText(byId('name'), status.name);
  const roles = byId('roles');
  if (roles.dataset.shape !== status.roles.join()) {
    roles.dataset.shape = status.roles.join();
    roles.replaceChildren(...status.roles.map((role) => create('li', '', role)));
  }
  setText(byId('condition'), status.condition);
  setTone(byId('condition'), conditionTones[status.condition] ?? 'warn');
  renderTerms(byId('facts'), [
    { term: 'cluster', value: isKnownId(status.clusterId) ? status.clusterId : 'unknown' },
    { term: 'epoch', value: isKnownId(status.clusterId) ? String(status.epoch) : 'unknown' },
    { term: 'acceptors', value: status.acceptors.map(({ name }) => name).join(', ') || '–' },
    { term: 'version', value: status.version },
    { term: 'TLS', value: tlsState(status) },
    { term: 'up', value: duration(status.uptimeMilliseconds) },
    { term: 'memory', value: `${bytes(status.residentBytes)}${status.memory ? ` of ${bytes(status.memory.limitBytes)}` : ''}` },
  ]);
  const notice = byId('reason');
  notice.hidden = status.ready && !status.reason;
  const noticed = `${status.condition}\n${status.reason}`;
  if (!notice.hidden && notice.dataset.shape !== noticed) {
    notice.dataset.shape = noticed;
    notice.replaceChildren(create('strong', '', `${status.condition}:`), ` ${status.reason}`);
  }
  setTone(notice, conditionTones[status.condition] ?? 'warn');
  if (condition !== null && condition !== status.condition) {
    announce(`${status.name} is now ${status.condition}. ${status.reason}`);
  }
  condition = status.condition;
}

// The first slot is 1. A node reports 0 until it has heard of one.
/** @type {(slot: number) => string} */
const slotText = (slot) => (slot === 0 ? 'unknown' : count(slot));

/** @type {(status: Status) => void} */
function renderTiles(status) {
  const [epoch, round, owner] = status.ballot.split('.');
  const rate = chosenRate(status);
  const behind = Math.max(0, status.chosenSlot - status.appliedSlot);
  const leads = status.leader === status.name;
  renderTerms(byId('tiles'), [
    {
      term: 'Leader',
      value: status.leader ?? 'none',
      tone: status.leader ? undefined : 'warn',
      note: leads ? 'this node' : '',
    },
    {
      term: 'Ballot',
      value: owner ? `${epoch}.${round}` : status.ballot,
      title: status.ballot,
      note: owner ? `owner ${owner}` : '',
    },
    {
      term: 'Chosen slot',
      value: slotText(status.chosenSlot),
      note: rate === null || status.chosenSlot === 0 ? '' : `${plural(Math.round(rate), 'batch', 'batches')} per second`,
    },
    {
      term: 'Applied slot',
      value: status.learner ? count(status.appliedSlot) : slotText(status.appliedSlot),
      note: !status.learner ? 'by the learners' : status.chosenSlot === 0 ? '' : behind === 0 ? 'up to date' : `${count(behind)} behind`,
      noteTone: behind > 1000 ? 'warn' : undefined,
    },
  ]);
}

/** @type {(value: number, tone: Tone) => Tone | undefined} */
const toneIfAny = (value, tone) => (value > 0 ? tone : undefined);
/** @type {(fsyncMs: number) => Tone | undefined} */
const slowTone = (fsyncMs) => toneIfAny(fsyncMs - 500, 'warn');

/** @type {Record<string, Tone>} */
const proposerTones = { Leading: 'good', Preparing: 'warn' };
/** @type {Record<string, Tone>} */
const diskTones = { Active: 'good', Blank: 'bad' };

// A section for each role that the node holds, in this order: its title and its terms.
/** @type {Record<RoleName, [string, (status: Status) => Term[] | null]>} */
const sections = {
  proposer: ['Proposer', ({ proposer }) => proposer && [
    { term: 'State', value: proposer.state, tone: proposerTones[proposer.state] },
    { term: 'In flight', value: plural(proposer.inFlightSlots, 'slot', 'slots') },
    { term: 'Queued', value: plural(proposer.queuedCommands, 'command', 'commands') },
    { term: 'Next slot', value: proposer.nextSlot === 0 ? '–' : count(proposer.nextSlot) },
    { term: 'Last election', value: proposer.lastElectionMs === 0 ? '–' : milliseconds(proposer.lastElectionMs) },
    { term: 'Trim to', value: proposer.trimTo === 0 ? '–' : count(proposer.trimTo) },
    { term: 'Trim blocked by', value: proposer.trimBlockedBy || 'nobody', tone: proposer.trimBlockedBy ? 'warn' : undefined },
    { term: 'Ballot', value: proposer.ballot, wide: true },
  ]],
  acceptor: ['Acceptor', ({ acceptor }) => acceptor && [
    { term: 'Disk', value: acceptor.diskState, tone: diskTones[acceptor.diskState] },
    { term: 'Space', value: acceptor.spaceState, tone: acceptor.spaceState === 'Ok' ? undefined : 'bad' },
    { term: 'Disk full in', value: acceptor.diskFullInSeconds ? duration(acceptor.diskFullInSeconds * 1000) : '–' },
    { term: 'Votes held', value: count(acceptor.votes) },
    { term: 'Chosen to', value: slotText(acceptor.chosenTo) },
    { term: 'Trimmed to', value: acceptor.trimmedTo === 0 ? '–' : count(acceptor.trimmedTo) },
    { term: 'Faulty slots', value: count(acceptor.faultySlots), tone: toneIfAny(acceptor.faultySlots, 'bad') },
    { term: 'Journal', value: bytes(acceptor.journalBytes) },
    { term: 'Groups written', value: count(acceptor.journalGroups) },
    { term: 'fsync, last', value: acceptor.fsyncLastMs === 0 ? '–' : milliseconds(acceptor.fsyncLastMs) },
    { term: 'fsync, in flight', value: milliseconds(acceptor.fsyncUnderWayMs), tone: toneIfAny(acceptor.fsyncUnderWayMs - 1000, 'bad') },
    { term: 'fsync, slowest', value: acceptor.fsyncMaxMs === 0 ? '–' : milliseconds(acceptor.fsyncMaxMs), tone: slowTone(acceptor.fsyncMaxMs) },
    { term: 'Promised ballot', value: acceptor.promisedBallot, wide: true },
    { term: 'Disk id', value: acceptor.diskId || '–', wide: true },
  ]],
  learner: ['Learner', ({ learner, memory }) => learner && [
    { term: 'Applied to', value: count(learner.appliedTo) },
    { term: 'Chosen to', value: slotText(learner.chosenTo) },
    { term: 'Revision', value: count(learner.revision) },
    { term: 'Compacted to', value: learner.compactRevision === 0 ? '–' : count(learner.compactRevision) },
    { term: 'Keys', value: count(learner.keys) },
    { term: 'Sessions', value: count(learner.sessions) },
    { term: 'Store', value: `${bytes(learner.storeBytes)}${memory ? `, capacity ${bytes(memory.storeRoomBytes)}` : ''}` },
    { term: 'Snapshot to', value: learner.snapshotSlot === 0 ? '–' : count(learner.snapshotSlot) },
    { term: 'Snapshot', value: bytes(learner.snapshotBytes) },
    { term: 'Snapshots', value: learner.snapshotState, tone: learner.snapshotState === 'Failed' ? 'bad' : undefined },
    { term: 'Chain hash', value: learner.chainHash || '–', wide: true },
    { term: 'Disk id', value: learner.diskId || '–', wide: true },
  ]],
  client: ['Client node', ({ client }) => client && [
    { term: 'Reads from', value: client.learner ?? 'no learner', tone: client.learner ? undefined : 'warn' },
    { term: 'Sessions', value: count(client.sessions) },
    { term: 'Pending', value: plural(client.pending, 'request', 'requests') },
    { term: 'Requests', value: count(client.requestsTotal) },
    { term: 'Failures', value: count(client.failuresTotal), tone: toneIfAny(client.failuresTotal, 'warn') },
  ]],
};

/** @type {(status: Status) => void} */
function renderSections(status) {
  const present = /** @type {RoleName[]} */ (Object.keys(sections)).filter((role) => status[role]);
  const container = byId('sections');
  if (container.dataset.shape !== present.join()) {
    container.dataset.shape = present.join();
    container.replaceChildren(...present.map((role) => {
      const section = create('section', 'panel');
      const head = create('div', 'panel-head');
      const title = create('h2', '', sections[role][0]);
      title.id = `${role}-title`;
      section.setAttribute('aria-labelledby', title.id);
      head.append(title);
      section.append(head, create('dl', 'values'));
      return section;
    }));
  }
  present.forEach((role, index) => {
    renderTerms(/** @type {HTMLElement} */ (container.children[index].lastChild), sections[role][1](status) ?? []);
  });
}

/** @type {Status | null} */
let lastStatus = null;
let lastContact = 0;
let lost = false;

// A page that is out of date must not look current: all of it turns grey, and the line that stays in view says why.
/** @type {(answered: boolean) => void} */
function showContact(answered) {
  document.body.classList.toggle('lost', !answered);
  if (answered) {
    lastContact = performance.now();
    if (lost) announce('The node responds again.');
    lost = false;
    return;
  }
  if (!lost) {
    announce('The node does not respond.');
    // A node that hangs keeps its connections open, so the log would still be called live.
    connect();
    showTail('reconnecting', 'warn');
  }
  lost = true;
  const name = byId('name').textContent;
  const silent = lastContact === 0 ? '' : ` for ${duration(performance.now() - lastContact)}. What is shown is its last state`;
  showService(`No response · ${name}`, `This node does not respond${silent}. Trying again.`, 'bad');
  setText(byId('condition'), 'No response');
  setTone(byId('condition'), 'bad');
}

async function pollStatus() {
  const status = await fetchStatus('status.json');
  setTimeout(pollStatus, statusEveryMs);
  showContact(status !== null);
  keepDates();
  if (status === null) return;
  renderHead(status);
  renderWarnings(status);
  renderTiles(status);
  renderMembers(status);
  renderSections(status);
  lastStatus = status;
}

byId('details').addEventListener('click', () => {
  const plain = byId('members').classList.toggle('plain');
  byId('details').setAttribute('aria-pressed', String(!plain));
});

// Head and log stay in view below the first line, so the styles need the height of each.
const heights = new ResizeObserver((changes) => changes.forEach((change) => {
  const target = /** @type {HTMLElement} */ (change.target);
  document.documentElement.style.setProperty(`--${target.dataset.height}`, `${target.offsetHeight}px`);
}));
document.querySelectorAll('[data-height]').forEach((element) => heights.observe(element));

// Below another node's page only the status, the writes and the log are relayed.
if (isRelayed) byId('cluster').setAttribute('href', '../../');
byId('footer').hidden = isRelayed;

// A node that is down sends no status with its name.
if (isRelayed) setText(byId('name'), relayedName);

pollStatus();
