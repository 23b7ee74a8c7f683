// Connects to the store, and repeats calls that may be repeated.
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { InterceptingCall } from '@grpc/grpc-js';
import { noop } from 'cockatiel';
import { Etcd3, castGrpcError, isRecoverableError } from 'etcd3';

function connect() {
  const { ETCD_ENDPOINTS = 'localhost:6001,localhost:6002', ETCD_CACERT, ETCD_USER, ETCD_PASSWORD = '' } = process.env;
  return new Etcd3({
    hosts: ETCD_ENDPOINTS.split(','),
    credentials: ETCD_CACERT ? { rootCertificate: readFileSync(ETCD_CACERT) } : undefined,
    auth: ETCD_USER ? { username: ETCD_USER, password: ETCD_PASSWORD } : undefined,
    defaultCallOptions: call => (call.isStream ? {} : within(2000)),
    // Without pings, a watch on a host that has vanished would wait for ever.
    grpcOptions: {
      'grpc.keepalive_time_ms': 10_000,
      'grpc.keepalive_timeout_ms': 3000,
      'grpc.max_reconnect_backoff_ms': 1000,
      'grpc.max_receive_message_length': -1,
    },
    // The default shuns an endpoint for five seconds, and after a rolling restart that can be all of them.
    faultHandling: { host: () => noop },
  });
}

/** @param {number} milliseconds */
export const within = milliseconds => ({ deadline: Date.now() + milliseconds });

/**
 * Repeats a call until it is answered, or until the signal. The call must be idempotent.
 * @template T
 * @param {AbortSignal} signal
 * @param {() => PromiseLike<T>} call
 * @returns {Promise<T>}
 */
export async function retry(signal, call) {
  for (;;) {
    signal.throwIfAborted();
    try {
      return await call();
    } catch (thrown) {
      signal.throwIfAborted();
      const error = castGrpcError(/** @type {Error} */ (thrown));
      if (!isRecoverableError(error) || error.message.includes('database space exceeded')) {
        throw error;
      }
      console.error(error.message);
      await sleep(200);
    }
  }
}

/**
 * With the metadata hasleader, a node that is cut off from the others cancels the watch.
 * @param {Etcd3} client
 */
export const openWatch = client => client.watchClient.watch({
  interceptors: [(options, next) => new InterceptingCall(next(options), {
    start(metadata, listener, proceed) {
      const own = metadata.clone();
      own.set('hasleader', 'true');
      proceed(own, listener);
    },
  })],
});

/**
 * The answers of a stream to one request. The stream is closed when the caller stops reading.
 * @template Request, Answer
 * @param {import('etcd3').IDuplexStream<Request, Answer>} stream
 * @param {Request} request
 * @param {AbortSignal} signal
 * @returns {AsyncGenerator<Answer>}
 */
export async function* answers(stream, request, signal) {
  const cancel = () => stream.cancel();
  signal.addEventListener('abort', cancel);
  try {
    signal.throwIfAborted();
    stream.write(request);
    yield* /** @type {AsyncIterable<Answer>} */ (/** @type {unknown} */ (stream));
  } finally {
    signal.removeEventListener('abort', cancel);
    cancel();
  }
}

/**
 * Calls a program with the command line's arguments. Ctrl-C and SIGTERM abort its signal, so that it gives up its lease.
 * @param {string[]} names
 * @param {(client: Etcd3, signal: AbortSignal, ...values: string[]) => Promise<void>} program
 */
export async function run(names, program) {
  const values = process.argv.slice(2);
  if (values.length !== names.length) {
    console.error('Usage: node', process.argv[1], ...names);
    process.exit(2);
  }
  const stop = new AbortController();
  process.once('SIGINT', () => stop.abort()).once('SIGTERM', () => stop.abort());
  const client = connect();
  try {
    await program(client, stop.signal, ...values);
  } catch (error) {
    if (!stop.signal.aborted) {
      console.error(String(error));
      process.exitCode = 1;
    }
  } finally {
    client.close();
  }
}
