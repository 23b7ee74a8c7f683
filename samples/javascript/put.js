// Writes a value. A put of a fixed value may be repeated where no one else writes that key.
import { retry, run } from './store.js';

await run(['KEY', 'VALUE'], async (client, signal, key, value) => {
  const { header } = await retry(signal, () => client.put(key).value(value).exec());
  console.log(`written ${header.revision}`);
});
