// The queue behind locks and elections. The package's own lock does not wait, and has no fencing token.
import { SortOrder, SortTarget } from 'etcd3';
import { answers, openWatch, retry } from './store.js';

/**
 * @typedef {object} Claim
 * @property {string} token The fencing token: each holder's is higher than those of all before it.
 * @property {(key: string, value: string) => Promise<void>} put Writes only if the claim still holds when the store executes the write.
 */

/**
 * Each contender puts a key under NAME/ with its lease, and the oldest key holds the name. This waits for that.
 * @param {import('./session.js').Session} session
 * @param {string} name
 * @param {string} value
 * @returns {Promise<Claim>}
 */
export async function claim(session, name, value = '') {
  const { client, lease, signal } = session;
  const key = `${name}/${BigInt(lease).toString(16)}`;
  // A put that is repeated leaves the key's create revision as it is.
  await retry(signal, () => client.put(key).value(value).lease(lease).exec());
  const { kvs: [mine] } = await retry(signal, () => client.get(key).exec());
  const token = mine?.create_revision ?? '-1';

  /** @param {import('etcd3').IOperation[]} operations */
  async function guarded(...operations) {
    const { succeeded } = await retry(signal, () => client.if(key, 'Create', '==', token).then(...operations).commit());
    if (!succeeded) {
      session.end();
    }
    signal.throwIfAborted();
  }

  // The key may be deleted during the wait.
  do {
    await guarded();
  } while (!await retry(signal, () => waitForTurn(session, name, token)));
  await guarded();
  return { token, put: (target, text) => guarded(client.put(target).value(text)) };
}

/**
 * @param {import('./session.js').Session} session
 * @param {string} name
 * @param {string} token
 */
async function waitForTurn({ client, signal }, name, token) {
  const { kvs: [before], header } = await client.kv.range({
    key: Buffer.from(`${name}/`),
    range_end: Buffer.from(`${name}0`),
    max_create_revision: String(BigInt(token) - 1n),
    sort_target: SortTarget.Create,
    sort_order: SortOrder.Descend,
    limit: 1,
  });
  if (before) {
    const request = { create_request: { key: before.key, start_revision: String(BigInt(header.revision) + 1n) } };
    for await (const answer of answers(await openWatch(client), request, signal)) {
      if (answer.events.length > 0 || answer.canceled) {
        break;
      }
    }
  }
  return !before;
}
