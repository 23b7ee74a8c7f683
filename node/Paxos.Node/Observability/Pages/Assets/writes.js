// The last writes as this node's roles saw them. The one that the reader follows is in the address, and links carry it to other nodes.

const writesEveryMs = 1000;

/** @type {Record<string, string>} */
const kindNames = { Put: 'put', Delete: 'delete', Transaction: 'transaction', GrantLease: 'lease grant', RevokeLease: 'lease revoke' };

/** @type {Record<RoleName, string>} */
const roleTitles = { client: 'Client node', proposer: 'Leader', acceptor: 'Acceptor', learner: 'Learner' };

/** @type {Record<number, string>} */
const writesRefusals = {
  401: 'The writes are shown only to root.',
  403: 'The writes are shown only to root.',
  501: 'This node runs a version that keeps no writes.',
};

let writesTimer = 0;
let writesAsked = 0;

const followedWrite = () => new URLSearchParams(location.hash.slice(1)).get('write') ?? '';

/** @type {(step: WriteStep) => string} */
function outcomeOf({ revision, refusal, failure }) {
  if (revision) return `revision ${count(Number(revision))}`;
  if (refusal === 'ResultForgotten') return 'done, but the result was not kept';
  if (refusal) return `refused (${refusal})`;
  if (!failure) return 'no result';
  return `${['ResultUnknown', 'SessionExpired'].includes(failure) ? 'it may or may not be stored' : 'not stored'} (${failure})`;
}

// A client node repeats a write whose result is late, and a new leader proposes what it finds. Learners execute it once.
/** @type {(step: WriteStep, isRepeat: boolean) => string} */
function describeStep(step, isRepeat) {
  const { role, milliseconds: took, ballot = '', voters = [] } = step;
  const slot = `slot ${count(Number(step.slot))}`;
  const place = `${isRepeat ? 'again ' : ''}in ${slot} at ballot ${ballot.split('.').slice(0, 2).join('.')}`;
  if (role === 'acceptor') return `voted for it ${place}`;
  if (role === 'learner' && isRepeat) return `found a copy in ${slot}, and did not apply it twice`;
  if (role === 'learner') return took === undefined ? `found it in ${slot}, and has no result` : `applied it from ${slot}: ${outcomeOf(step)}`;
  if (role === 'client') {
    return took === undefined ? 'received it, and waits for the result' : `received it, and answered after ${milliseconds(took)}: ${outcomeOf(step)}`;
  }
  if (took === undefined) return `proposed it ${place}, and has not seen a majority vote for it`;
  return `proposed it ${place}; chosen after ${milliseconds(took)}${voters.length > 0 ? ` by the votes of ${voters.join(', ')}` : ''}`;
}

/** @type {(write: SeenWrite) => HTMLElement} */
function writeRow({ id, kind, steps }) {
  const time = new Date(Number(steps[0].time)).toISOString();
  const name = kindNames[kind] ?? kind;
  return build(
    'li', '',
    Object.assign(create('time', '', time.slice(11, 23)), { dateTime: time, title: time }),
    id === undefined ? create('span', '', name) : link(`#write=${id}`, '', `${name} ${id}`),
    build('div', '', ...steps.map((step, index) => build(
      'p', '', build('b', '', roleTitles[step.role]), ` ${describeStep(step, steps[index - 1]?.role === step.role)}`))));
}

// The links go through this node, which may be the only one that the browser reaches.
/** @type {(status: Status) => Child[]} */
function wayLinks({ members, name: own }) {
  /** @type {(member: Member) => HTMLElement} */
  const linkTo = ({ name, leader }) => (name === own ? build('b', '', name)
    : link(`${relayedPage(name)}#write=${encodeURIComponent(followedWrite())}`, '', leader ? `${name} (leads)` : name));
  const present = members.filter((member) => !isAway(member));
  const groups = members.some(({ roles }) => roles.length > 1) ? [present] : wayOfWrite.map((role) => present.filter(({ roles }) => roles.includes(role)));
  return groups.map((group) => build('span', 'group', ...group.map(linkTo)));
}

/** @type {(status: Status | null) => string} */
function explainNoWrites(status) {
  const isStandby = status?.roles.join() === 'proposer' && status.leader !== status.name;
  return isStandby ? 'No write has passed this proposer: only the leader proposes.' : 'No write has passed this node since it started.';
}

/** @type {(writes: { followed?: SeenWrite, last?: SeenWrite[] }) => void} */
function renderWrites({ followed, last = [] }) {
  const id = followedWrite();
  const absent = 'This node has not seen it, or keeps it no longer. Under load it keeps only the first writes of each slot.';
  draw('followed', ...(id === '' ? [] : [
    build('p', 'way', `Follow ${id} to`, ...(lastStatus ? wayLinks(lastStatus) : []), link('#', 'stop', 'Stop following')),
    followed ? build('ol', '', writeRow(followed)) : build('p', 'none', absent),
  ]));
  draw('writes', last.length > 0 ? build('ol', '', ...last.map(writeRow)) : !followed && build('p', 'none', explainNoWrites(lastStatus)));
}

async function pollWrites() {
  const own = ++writesAsked;
  clearTimeout(writesTimer);
  let refusal = '';
  let isFinal = false;
  try {
    const path = `api/writes?followed=${encodeURIComponent(followedWrite())}`;
    const response = await fetch(besidePage(path), { cache: 'no-store', signal: AbortSignal.timeout(statusTimeoutMs) });
    const answer = await (response.ok ? response.json() : response.text());
    // Each further request would make the browser ask for a password.
    isFinal = response.status === 401;
    if (!response.ok) refusal = writesRefusals[response.status] ?? answer;
    else if (own === writesAsked) renderWrites(answer);
  } catch {
    refusal = 'The node does not respond.';
  }
  if (own !== writesAsked) return;
  setText(byId('writes-failure'), refusal);
  if (!isFinal && !document.hidden) writesTimer = setTimeout(pollWrites, writesEveryMs);
}

addEventListener('hashchange', pollWrites);
document.addEventListener('visibilitychange', pollWrites);
pollWrites();
