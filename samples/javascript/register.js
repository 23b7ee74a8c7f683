// Keeps an instance's address in the store for as long as it runs.
import { setTimeout as sleep } from 'node:timers/promises';
import { withSession } from './session.js';
import { retry, run } from './store.js';

await run(['KEY', 'ADDRESS'], async (client, stop, key, address) => {
  for (;;) {
    await withSession(client, stop, async ({ lease, signal }) => {
      await retry(signal, () => client.put(key).value(address).lease(lease).exec());
      console.log('registered');
      for (;;) {
        await sleep(60_000, undefined, { signal });
      }
    });
    console.log('lost');
  }
});
