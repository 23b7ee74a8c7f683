"""A lease that is kept alive, and that reports when it may have expired."""
import contextlib
import threading
import time
from collections.abc import Callable

import etcd3
import grpc

from store import Store, T

SECONDS = 10


class SessionEnded(Exception):
    """Whatever the session held may belong to somebody else now."""


class Session:
    """Keys that are put with its lease are deleted when the with block ends, or when the program has been away for too long."""

    def __init__(self, store: Store) -> None:
        self._store = store
        self._ended = threading.Event()
        self._deadline = 0.0
        self.lease = store.retry(self._grant)
        threading.Thread(target=self._keep_alive, daemon=True).start()

    def __enter__(self) -> "Session":
        return self

    def __exit__(self, *_: object) -> None:
        # Otherwise the next in line waits until the lease expires.
        with contextlib.suppress(SessionEnded):
            self.retry(lambda client: client.revoke_lease(self.lease))
        self._ended.set()

    def check(self) -> None:
        """Raises SessionEnded unless the store cannot have let the lease expire yet."""
        if self._ended.is_set() or time.monotonic() >= self._deadline:
            self._ended.set()
            raise SessionEnded

    def retry(self, call: Callable[[etcd3.Etcd3Client], T]) -> T:
        """Repeats a call for as long as the session lasts."""
        try:
            return self._store.retry(call, self.check)
        except grpc.RpcError as error:
            if error.code() == grpc.StatusCode.NOT_FOUND:
                raise SessionEnded from error
            raise

    def sleep(self, seconds: float) -> None:
        """Waits, and raises SessionEnded as soon as the session ends."""
        self._ended.wait(min(seconds, self._deadline - time.monotonic()))
        self.check()

    # The TTL of a lease counts from before the request was sent, so it expires here sooner than in the store.
    def _grant(self, client: etcd3.Etcd3Client) -> int:
        self._deadline = time.monotonic() + SECONDS
        return int(client.lease(SECONDS).id)

    def _renew(self, client: etcd3.Etcd3Client) -> None:
        sent = time.monotonic()
        for answer in client.refresh_lease(self.lease):
            self._deadline = sent + answer.TTL

    def _keep_alive(self) -> None:
        with contextlib.suppress(SessionEnded):
            while True:
                self.sleep(SECONDS / 3)
                self.retry(self._renew)
