"""Connects to the store, and repeats calls that may be repeated."""
import os
import signal
import sys
import time
from collections.abc import Callable
from typing import TypeVar

import etcd3
import grpc

T = TypeVar("T")

_TRANSIENT_CODES = {
    grpc.StatusCode.UNAVAILABLE,
    grpc.StatusCode.DEADLINE_EXCEEDED,
    grpc.StatusCode.RESOURCE_EXHAUSTED,
    grpc.StatusCode.CANCELLED,
    grpc.StatusCode.INTERNAL,
    grpc.StatusCode.UNKNOWN,
    grpc.StatusCode.UNAUTHENTICATED,
}
_TRANSIENT_ERRORS = (
    etcd3.exceptions.ConnectionFailedError,
    etcd3.exceptions.ConnectionTimeoutError,
    etcd3.exceptions.InternalServerError,
)
# Without pings, a watch on a host that has vanished would wait for ever.
_CHANNEL_OPTIONS = [
    ("grpc.keepalive_time_ms", 10_000),
    ("grpc.keepalive_timeout_ms", 3_000),
    ("grpc.http2.max_pings_without_data", 0),
    ("grpc.max_reconnect_backoff_ms", 1_000),
    ("grpc.max_receive_message_length", -1),
    # gRPC repeats a stream that finds its connection closed by a restart, and may then hang beyond its timeout.
    ("grpc.enable_retries", 0),
]


class Store:
    """The package's client knows one endpoint, so this has one for each, and changes to the next after a failure."""

    def __init__(self) -> None:
        self._endpoints = os.environ.get("ETCD_ENDPOINTS", "localhost:6001,localhost:6002").split(",")
        self._clients: dict[int, etcd3.Etcd3Client] = {}
        self._current = 0

    def retry(self, call: Callable[[etcd3.Etcd3Client], T], check: Callable[[], None] = lambda: None) -> T:
        """Repeats a call until it is answered, or until check raises. The call must be idempotent."""
        while True:
            check()
            index = self._current
            try:
                return call(self._client(index))
            except grpc.RpcError as error:
                if error.code() not in _TRANSIENT_CODES or "database space exceeded" in error.details():
                    raise
                if error.code() == grpc.StatusCode.UNAUTHENTICATED:
                    # The token has expired, and a new client logs in again.
                    self._clients.pop(index, None)
                print(f"{self._endpoints[index]}: {error.details()}", file=sys.stderr)
            except _TRANSIENT_ERRORS as error:
                print(f"{self._endpoints[index]}: {error!r}", file=sys.stderr)
            self._current = (index + 1) % len(self._endpoints)
            time.sleep(0.2)

    def _client(self, index: int) -> etcd3.Etcd3Client:
        client = self._clients.get(index)
        if client is None:
            host, port = self._endpoints[index].split("://")[-1].rsplit(":", 1)
            client = self._clients[index] = etcd3.client(
                host,
                int(port),
                ca_cert=os.environ.get("ETCD_CACERT"),
                user=os.environ.get("ETCD_USER"),
                password=os.environ.get("ETCD_PASSWORD"),
                timeout=2,
                grpc_options=_CHANNEL_OPTIONS,
            )
        return client


def run(program: Callable[..., None], *names: str) -> None:
    """Calls a program with the command line's arguments. A signal ends it by an exception, so that it gives up its lease."""
    if len(sys.argv) - 1 != len(names):
        print("Usage:", sys.argv[0], *names, file=sys.stderr)
        sys.exit(2)
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: sys.exit())
    program(Store(), *sys.argv[1:])
