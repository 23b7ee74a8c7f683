// Lists a prefix and follows its changes, without missing one or seeing one twice.
import { Range } from 'etcd3';
import { answers, openWatch, retry, run } from './store.js';

await run(['PREFIX'], async (client, signal, prefix) => {
  const { start, end } = Range.prefix(prefix);
  // The revision that has been reached, from which any endpoint can go on; 0 when a list is needed.
  let revision = 0n;

  async function list() {
    let page = await client.kv.range({ key: start, range_end: end, limit: 500 });
    const [first, pairs] = [page.header.revision, [...page.kvs]];
    while (page.more) {
      // All pages are read at the revision of the first.
      const key = Buffer.concat([pairs[pairs.length - 1].key, Buffer.from([0])]);
      page = await client.kv.range({ key, range_end: end, limit: 500, revision: first });
      pairs.push(...page.kvs);
    }
    revision = BigInt(first);
    console.log(`listed ${revision}`);
    pairs.forEach(pair => console.log(`has ${pair.key} ${pair.value}`));
  }

  async function watch() {
    const request = { create_request: { key: start, range_end: end, start_revision: String(revision + 1n) } };
    for await (const answer of answers(await openWatch(client), request, signal)) {
      if (answer.canceled) {
        // The changes since the revision are compacted, or the right to them is gone. A list tells which.
        revision = 0n;
        return;
      }
      for (const { type, kv } of answer.events) {
        revision = BigInt(kv.mod_revision);
        console.log(type === 'Delete' ? `delete ${revision} ${kv.key}` : `put ${revision} ${kv.key} ${kv.value}`);
      }
    }
  }

  for (;;) {
    try {
      await retry(signal, revision === 0n ? list : watch);
    } catch (error) {
      // The list's revision was compacted between two pages, or the token has expired: a new list helps with both.
      if (!/has been compacted|invalid auth token/.test(String(error))) {
        throw error;
      }
      revision = 0n;
    }
  }
});
