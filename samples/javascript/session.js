// A lease that is kept alive, and that reports when it may have expired.
import { setTimeout as sleep } from 'node:timers/promises';
import { EtcdLeaseInvalidError } from 'etcd3';
import { answers, retry, within } from './store.js';

const SECONDS = 10;

/**
 * @typedef {object} Session
 * @property {import('etcd3').Etcd3} client
 * @property {string} lease
 * @property {AbortSignal} signal Aborted when whatever the session held may belong to somebody else.
 * @property {() => void} end
 */

/**
 * Runs work with a new lease, whose keys are deleted afterwards. The result is false if the session was lost before the work was done.
 * @param {import('etcd3').Etcd3} client
 * @param {AbortSignal} stop
 * @param {(session: Session) => Promise<void>} work
 */
export async function withSession(client, stop, work) {
  const ending = new AbortController();
  const end = () => ending.abort();
  // The TTL of a lease counts from before the request was sent, so it expires here sooner than in the store.
  let sent = 0;
  const { ID: lease } = await retry(stop, () => {
    sent = performance.now();
    return client.leaseClient.leaseGrant({ TTL: SECONDS });
  });
  const session = { client, lease, signal: ending.signal, end };
  keepAlive(session, sent).catch(end);
  stop.addEventListener('abort', end);
  try {
    stop.throwIfAborted();
    await work(session);
    return true;
  } catch (error) {
    stop.throwIfAborted();
    if (ending.signal.aborted || error instanceof EtcdLeaseInvalidError) {
      return false;
    }
    throw error;
  } finally {
    end();
    stop.removeEventListener('abort', end);
    // Where this fails, the next in line waits until the lease expires.
    await retry(AbortSignal.timeout(2000), () => client.leaseClient.leaseRevoke({ ID: lease })).catch(() => {});
  }
}

/**
 * @param {Session} session
 * @param {number} granted
 */
async function keepAlive({ client, lease, signal, end }, granted) {
  let timer = setTimeout(end, granted + SECONDS * 1000 - performance.now());
  try {
    for (;;) {
      await sleep(SECONDS * 1000 / 3, undefined, { signal });
      await retry(signal, async () => {
        const sent = performance.now();
        for await (const answer of answers(await client.leaseClient.leaseKeepAlive(within(2000)), { ID: lease }, signal)) {
          clearTimeout(timer);
          timer = setTimeout(end, Math.max(0, sent + Number(answer.TTL) * 1000 - performance.now()));
          break;
        }
      });
    }
  } finally {
    clearTimeout(timer);
  }
}
