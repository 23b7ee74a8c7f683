// Counts up under a lock. However many copies run, no number is counted twice.
import { setTimeout as sleep } from 'node:timers/promises';
import { claim } from './claim.js';
import { withSession } from './session.js';
import { retry, run } from './store.js';

await run(['NAME'], async (client, stop, name) => {
  for (;;) {
    // The end of the session releases the lock.
    const isDone = await withSession(client, stop, async session => {
      const { signal } = session;
      const lock = await claim(session, name);
      console.log(`locked ${lock.token}`);
      const number = (await retry(signal, () => client.get(`${name}-count`).number()) ?? 0) + 1;
      await sleep(200, undefined, { signal }); // The work.
      await lock.put(`${name}-count`, String(number));
      console.log(`counted ${number}`);
    });
    if (!isDone) {
      console.log('lost');
    }
  }
});
