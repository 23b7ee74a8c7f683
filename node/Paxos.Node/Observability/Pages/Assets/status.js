// How both pages read the status, and what its words mean.

const statusTimeoutMs = 3000;

/** @type {RoleName[]} */
const wayOfWrite = ['client', 'proposer', 'acceptor', 'learner'];

/** @type {Record<string, Tone>} */
const conditionTones = {
  Ready: 'good', Blank: 'bad', Quarantined: 'bad', NoSpace: 'bad', DiskStalled: 'bad', NameConflict: 'bad', Diverged: 'bad',
  StoreFull: 'bad', StoreCorrupt: 'bad', NotServing: 'bad', Stopping: 'quiet', Removed: 'quiet',
};

// What gossip says of a member that reports no condition of its own.
/** @type {Record<string, Tone>} */
const stateTones = { ...conditionTones, Alive: 'good', Suspect: 'warn', Dead: 'bad', Left: 'quiet' };
const awayStates = ['Suspect', 'Dead', 'Left'];

/** @type {(member: Member) => boolean} */
const isAway = (member) => awayStates.includes(member.state);

// A node that has not found its cluster reports zeros.
/** @type {(clusterId: string) => boolean} */
const isKnownId = (clusterId) => /[^0]/.test(clusterId);

// Null where the node does not respond.
/** @type {(path: string) => Promise<Status | null>} */
async function fetchStatus(path) {
  try {
    const signal = AbortSignal.timeout(statusTimeoutMs);
    const response = await fetch(besidePage(path), { cache: 'no-store', signal });
    return response.ok ? await response.json() : null;
  } catch {
    return null;
  }
}
