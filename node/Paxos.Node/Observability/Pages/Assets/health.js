// The health summary, the path of a write, and the table of nodes: all from this node's status.

/** @type {Tone[]} */
const worstFirst = ['bad', 'warn', 'quiet', 'good'];

/** @type {Record<string, [string, Tone]>} */
const verdicts = {
  Serves: ['Serving.', 'good'],
  ServesWithoutSpare: ['Serving, but no node may fail now.', 'warn'],
  ReadsOnly: ['Serving reads only.', 'bad'],
  DoesNotServe: ['Not serving.', 'bad'],
};

/** @type {(text: string) => string} */
const capital = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** @type {(verdict: string, tone: Tone, reason: string, seen: string) => void} */
function showSummary(verdict, tone, reason, seen) {
  if (byId('verdict').textContent !== verdict) announce(`${verdict} ${reason}`);
  document.title = byId('cluster').textContent + verdict;
  setTone(byId('summary'), tone);
  setText(byId('sign'), signs[tone]);
  setText(byId('verdict'), verdict);
  setText(byId('reason'), reason);
  setText(byId('seen'), seen);
}

// Nodes that are well may still serve little, because of the cluster's mode.
/** @type {(service: Status['service'], health: Status['health']) => [string, Tone]} */
function verdictOf({ state }, { mode, servesReads, servesWrites }) {
  const [verdict, tone] = verdicts[state];
  if (tone === 'bad' || servesWrites || (mode ?? 'Primary') === 'Primary') return [verdict, tone];
  return servesReads ? [verdict.replace('Serving', 'Serving reads'), tone] : ['Serving no current data.', 'bad'];
}

/** @type {(status: Status) => void} */
function renderSummary({ service, health, name, clusterName, clusterId, version }) {
  const [verdict, tone] = verdictOf(service, health);
  const problems = health.problems.map((problem) => ` ${keepNames(problem)}.`).join('');
  const spare = service.state === 'Serves' ? ` Any ${service.mayFail === 1 ? 'one node' : `${service.mayFail} nodes`} may fail.` : '';
  const reason = service.sentence.match(/[:;] (.*)/)?.[1];
  // Acceptors and proposers hear of a mode only where there is replication.
  const mode = health.mode || health.servesWrites ? `, ${String(health.mode ?? 'Primary').toLowerCase()}` : '';
  setText(byId('cluster'), `${clusterName || (isKnownId(clusterId) ? `Cluster ${clusterId.slice(0, 8)}` : 'Cluster')}${mode}: `);
  showSummary(
    verdict + (problems || spare), problems && tone === 'good' ? 'warn' : tone,
    reason ? `${reason.split('; ').map(keepNames).join('. ')}.` : '', `seen by ${name}`);
  setText(byId('facts'), `cluster ${isKnownId(clusterId) ? clusterId : 'unknown'}, version ${version}`);
}

// A sentence that begins with the name of a node keeps its spelling.
/** @type {(sentence: string) => string} */
const keepNames = (sentence) => (/^[a-z]+ /.test(sentence) ? capital(sentence) : sentence);

/** @type {(member: Member, role?: RoleName) => Standing} */
function standingOf(member, role) {
  const { name } = member;
  // Of a node that is not serving, only the client role fails.
  const state = member.state === 'NotServing' && (role ?? 'client') !== 'client' ? 'Alive' : member.state;
  const tone = stateTones[state] ?? 'warn';
  if (isAway(member)) {
    const note = `${state === 'Left' ? 'stopped' : 'away'} ${shortDuration(member.awayMilliseconds)}`;
    return { name, tone, works: false, note, address: member.peerAddress };
  }
  // These are conditions of the cluster, which the node only reports.
  const works = ['Alive', 'NoLeader', 'TrimBlocked', 'StoreFull', 'StoreCorrupt'].includes(state);
  if (tone !== 'good') return { name, tone, works, note: state.replace(/\B[A-Z]/g, ' $&').toLowerCase() };
  if (member.behindMilliseconds >= 1000 && (role ?? 'learner') === 'learner') {
    return { name, tone: 'warn', works: true, note: `${shortDuration(member.behindMilliseconds)} behind` };
  }
  return { name, tone, works: true, note: member.leader && (role ?? 'proposer') === 'proposer' ? 'leads' : '' };
}

// Problems come first. An acceptor counts even if this node has never heard of it, and only if it votes.
/** @type {(status: Status, role: RoleName) => { nodes: Standing[], count: string }} */
function columnOf({ members, acceptors }, role) {
  const voters = role === 'acceptor' ? acceptors.map(({ name }) => name) : [];
  const nodes = members.filter((member) => member.roles.includes(role)).map((member) => standingOf(member, role));
  for (const name of voters.filter((voter) => !nodes.some((node) => node.name === voter))) {
    nodes.push({ name, tone: 'bad', works: false, note: 'not seen' });
  }
  nodes.sort((one, other) => worstFirst.indexOf(one.tone) - worstFirst.indexOf(other.tone) || other.note.length - one.note.length);
  const counted = voters.length > 0 ? nodes.filter((node) => voters.includes(node.name)) : nodes;
  const needed = voters.length > 0 ? `, ${Math.floor(voters.length / 2) + 1} needed` : '';
  return { nodes, count: `${counted.filter((node) => node.works).length} of ${counted.length}${needed}` };
}

/** @type {(name: string) => string} */
const nodePage = (name) => `nodes/${encodeURIComponent(name)}/`;

// Whoever has to look for a node that is away needs its machine.
/** @type {(address: string | undefined) => Child} */
const addressLine = (address) => Boolean(address) && build('span', 'address name', address ?? '');

/** @type {(standing: Standing | undefined) => Child} */
const stateCell = (standing) => (standing ? toned(standing.tone, build('span', '', sign(standing.tone), ` ${standing.note || 'well'}`)) : '–');

/** @type {(status: Status) => void} */
function renderWay(status) {
  const columns = wayOfWrite.map((role) => ({ title: `${capital(role)}s`, ...columnOf(status, role) }));
  if (status.members.some((member) => member.roles.length > 1)) {
    const addresses = new Map(columns.flatMap(({ nodes }) => nodes.map(({ name, address }) => [name, address])));
    const rows = [...addresses].map(([name, address]) => [
      build('span', '', link(nodePage(name), '', name), addressLine(address)),
      ...columns.map(({ nodes }) => stateCell(nodes.find((node) => node.name === name))),
    ]);
    draw('way', build('div', 'panel', table(['Node', ...columns.map(({ title, count }) => `${title}: ${count}`)], rows)));
  } else {
    draw('way', build('div', 'columns', ...columns.map(({ title, count, nodes }) => build(
      'div', 'panel', build('h2', '', `${title} `, build('span', 'soft', count)),
      ...nodes.map(({ name, tone, note, address }) => toned(
        tone, link(nodePage(name), 'node', sign(tone), name, build('span', 'note', note), addressLine(address))))))));
  }

  draw('roles', build('ul', '', ...columns.map(({ title, count, nodes }) => build(
    'li', '', build('span', '', title), ...nodes.slice(0, 9).map(({ tone }) => sign(tone)),
    build('span', 'soft', nodes[0]?.note ? `${nodes[0].name} ${nodes[0].note} · ${count.split(',')[0]}` : count, addressLine(nodes[0]?.address))))));
}

/** @type {(milliseconds: number | null) => string} */
const timing = (milliseconds) => (milliseconds ? `${milliseconds} ms` : '–');

/** @type {(status: Status) => void} */
function renderNodes({ members }) {
  draw('nodes', table(['Node', 'Roles .spare', 'State', 'Version', 'Up .number', 'Sync .number spare', 'Round trip .number spare'], members.map((member) => [
    build('span', '', link(nodePage(member.name), '', member.name), addressLine(member.peerAddress)),
    member.roles.join(', '), stateCell(standingOf(member)), member.version,
    isAway(member) ? '–' : shortDuration(member.ageMilliseconds), timing(member.syncMilliseconds), timing(member.roundTripMilliseconds),
  ])));
}
