// Keeps the cluster's page current: the tabs, the login, and how often each part polls. A hidden page does not poll.

const statusEveryMs = 2000;
const overviewEveryMs = 5000;
const typingPauseMs = 250;
const patienceMs = 1000;
const unauthenticated = 16;

/** @type {Record<string, Part>} */
const parts = { keys: loadKeys, leases: loadLeases, usage: loadUsage, log: loadLog };
const phone = matchMedia('(max-width: 47.99rem)');
const inputs = /** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll('[data-filter]'));

/** @type {(id: string) => HTMLInputElement} */
const inputOf = (id) => /** @type {HTMLInputElement} */ (byId(id));

/** @type {Status | null} */
let lastStatus = null;

/** @type {Overview | null} */
let lastOverview = null;
let lastContact = 0;

// How full the fullest quota is that concerns the reader.
let quotaShare = 0;

// Tried once, so that whoever logs out can give another user.
let mayUseBrowsersLogin = true;

// The newest request. A response to an earlier one is dropped.
let asked = { isOpen: false, isAnswered: false, slot: -1, isRefused: false };

function currentTab() {
  const tab = ['overview', 'keys', 'leases', 'usage', 'log', 'nodes'].find((one) => one === filter('tab')) ?? 'overview';
  return tab === 'overview' && !phone.matches ? 'keys' : tab;
}

/** @type {(failure: unknown) => void} */
function showFailure(failure) {
  const needsLogin = failure instanceof Refusal && failure.code === unauthenticated;
  const text = needsLogin ? 'Log in to see what your user may read.' : failure instanceof Refusal ? failure.message : 'The node does not respond.';
  if (needsLogin) forgetUser();
  if (needsLogin && mayUseBrowsersLogin) {
    mayUseBrowsersLogin = false;
    logIn({}, 'the user that your browser gave').catch(() => showFailure(failure));
    return;
  }
  setText(byId('failure'), text);
  byId('failure').hidden = failure === null;
  if (failure === null || needsLogin) byId('login').hidden = !needsLogin;
}

/** @type {(login: object, user: string) => Promise<void>} */
async function logIn(login, user) {
  sessionStorage.setItem('token', (await ask('login', login)).token);
  sessionStorage.setItem('user', user);
  inputOf('password').value = '';
  followAddress();
}

function forgetUser() {
  sessionStorage.clear();
  byId('session').hidden = true;
  for (const id of ['tree', 'versions', 'locks', 'leases', 'quotas', 'sizes', 'top']) draw(id);
}

// Keys change only with the log, and a refusal stays until the reader does something.
/** @type {(isNew: boolean) => Promise<void>} */
async function refreshPart(isNew) {
  const [tab, slot] = [currentTab(), lastStatus?.appliedSlot ?? -1];
  if (!isNew && (asked.isOpen || asked.isRefused || (tab === 'keys' && asked.isAnswered && asked.slot === slot))) return;
  const own = { isOpen: true, isAnswered: false, slot, isRefused: false };
  const isFirst = isNew || !asked.isAnswered;
  asked = own;
  // Until the response arrives, the part shows stale data.
  const waiting = new Refusal({ message: 'Waiting for a response.' });
  const late = setTimeout(() => asked === own && showFailure(waiting), patienceMs * (isNew ? 1 : 5));
  try {
    const render = await parts[tab]?.(isFirst);
    if (asked !== own) return;
    render?.();
    own.isAnswered = true;
    showFailure(null);
  } catch (failure) {
    own.isRefused = failure instanceof Refusal && [undefined, 3, 7, unauthenticated].includes(failure.code);
    if (asked === own) showFailure(failure);
  } finally {
    clearTimeout(late);
    own.isOpen = false;
  }
}

function renderOverview() {
  renderNotices(lastStatus, lastOverview, quotaShare);
  if (lastOverview === null) return;
  renderNumbers(lastOverview);
  renderEvents(lastOverview);
}

function followAddress() {
  const tab = currentTab();
  document.body.dataset.tab = tab;
  for (const one of byId('tabs').querySelectorAll('a')) {
    one.href = addressWith({ tab: one.dataset.tab ?? '', from: '' });
    one.ariaCurrent = one.dataset.tab === tab ? 'page' : null;
  }
  for (const part of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-part]'))) part.hidden = part.dataset.part !== tab;
  for (const input of inputs) input.value = filter(input.dataset.filter ?? '');
  inputOf('local').checked = filter('time') === 'local';
  byId('session').hidden = sessionStorage.getItem('user') === null || !['keys', 'leases', 'usage'].includes(tab);
  setText(byId('who'), `Logged in as ${sessionStorage.getItem('user')}`);
  renderOverview();
  refreshPart(true);
}

// A page that is out of date must not look current.
async function refreshStatus() {
  const status = await fetchStatus('api/status');
  document.body.classList.toggle('lost', status === null);
  if (status === null) {
    const since = lastStatus ? `What is shown is ${shortDuration(performance.now() - lastContact)} old, and the cluster may be healthy. ` : '';
    showSummary(`${lastStatus?.name ?? 'This node'} does not respond.`, 'bad', `${since}Every other node has this page too.`, 'trying again');
    return;
  }
  if (asked.slot < 0) asked.slot = status.appliedSlot;
  [lastStatus, lastContact] = [status, performance.now()];
  renderSummary(status);
  renderWay(status);
  renderNodes(status);
  offerNodes(status);
  refreshPart(false);
}

// Where there are users, the reader is warned only of the quotas that its user may read.
/** @type {(fullest: number) => Promise<number>} */
async function findQuotaShare(fullest) {
  if (fullest < quotaWarnedAt) return fullest;
  try {
    return Math.max(0, ...((await ask('quotas', {})).quotas ?? []).map(shareOf));
  } catch (failure) {
    const needsLogin = failure instanceof Refusal && failure.code === unauthenticated;
    if (needsLogin && mayUseBrowsersLogin) showFailure(failure);
    return lastStatus?.usersEnabled || needsLogin ? 0 : fullest;
  }
}

async function refreshOverview() {
  try {
    const response = await fetch(besidePage('api/overview'), { signal: AbortSignal.timeout(overviewEveryMs) });
    lastOverview = await response.json();
  } catch {
    // The summary says when the node does not respond.
  }
  renderOverview();
}

// Apart from the overview, which must not wait for a quorum.
async function refreshQuotaShare() {
  quotaShare = await findQuotaShare(lastOverview?.fullest_quota ?? 0);
  renderNotices(lastStatus, lastOverview, quotaShare);
}

/** @type {(refresh: () => Promise<void>, everyMs: number) => Promise<void>} */
async function repeat(refresh, everyMs) {
  for (;;) {
    await refresh();
    await new Promise((resolve) => setTimeout(resolve, everyMs));
    if (document.hidden) await new Promise((resolve) => document.addEventListener('visibilitychange', resolve, { once: true }));
  }
}

let typingTimer = 0;
for (const input of inputs) {
  input.addEventListener('input', () => {
    history.replaceState(null, '', addressWith({ [input.dataset.filter ?? '']: input.value, from: '' }));
    clearTimeout(typingTimer);
    typingTimer = setTimeout(followAddress, typingPauseMs);
  });
}

byId('login').addEventListener('submit', (event) => {
  event.preventDefault();
  logIn({ name: inputOf('user').value, password: inputOf('password').value }, inputOf('user').value).catch(showFailure);
});

byId('logout').addEventListener('click', () => {
  mayUseBrowsersLogin = false;
  ask('logout', {}).catch(showFailure);
  forgetUser();
  followAddress();
});

byId('local').addEventListener('change', () => location.replace(addressWith({ time: inputOf('local').checked ? 'local' : '' })));
addEventListener('hashchange', followAddress);
phone.addEventListener('change', followAddress);

repeat(refreshStatus, statusEveryMs);
repeat(refreshOverview, overviewEveryMs);
repeat(refreshQuotaShare, statusEveryMs);
followAddress();
