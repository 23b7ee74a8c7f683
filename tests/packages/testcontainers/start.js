// Starts the image of the first argument by Testcontainers' module for etcd. It writes as soon as that returns, without a retry.
import assert from "node:assert/strict";
import { EtcdContainer } from "@testcontainers/etcd";

const container = await new EtcdContainer(process.argv[2]).start();

async function call(method, request) {
  const response = await fetch(`${container.getClientEndpoint()}/v3/kv/${method}`, { method: "POST", body: JSON.stringify(request) });
  assert.equal(response.status, 200);
  return response.json();
}

try {
  await call("put", { key: btoa("colour"), value: btoa("blue") });
  const { kvs } = await call("range", { key: btoa("colour") });
  assert.equal(atob(kvs[0].value), "blue");
} finally {
  await container.stop();
}
