// Campaigns, works while it leads, and campaigns again when it has lost the leadership.
import { setTimeout as sleep } from 'node:timers/promises';
import { claim } from './claim.js';
import { withSession } from './session.js';
import { run } from './store.js';

await run(['NAME', 'CANDIDATE'], async (client, stop, name, candidate) => {
  for (;;) {
    await withSession(client, stop, async session => {
      const leadership = await claim(session, name, candidate);
      console.log(`leading ${leadership.token}`);
      for (;;) {
        await leadership.put(`${name}-work`, leadership.token);
        await sleep(200, undefined, { signal: session.signal });
      }
    });
    console.log('lost');
  }
});
