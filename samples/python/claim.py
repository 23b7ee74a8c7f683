"""The queue behind locks and elections. The package's own lock does not renew its lease, and has no fencing token."""
import etcd3
import grpc
from etcd3 import etcdrpc
from etcd3.transactions import Create, Put

from session import Session, SessionEnded


class Claim:
    """Each contender puts a key under NAME/ with its lease, and the oldest key holds the name. Creating a claim waits for that."""

    def __init__(self, session: Session, name: str, value: str = "") -> None:
        self._session = session
        self._prefix = f"{name}/".encode()
        self._key = f"{name}/{session.lease:x}"
        session.retry(lambda client: client.put_if_not_exists(self._key, value, session.lease))
        _, mine = session.retry(lambda client: client.get(self._key))
        if mine is None:
            raise SessionEnded
        # The fencing token: each holder's is higher than those of all before it.
        self.token: int = mine.create_revision
        while not session.retry(self._wait_for_turn):
            pass
        # The key may have been deleted during the wait.
        self._guarded([])

    def put(self, key: str, value: str) -> None:
        """Writes only if the claim still holds when the store executes the write, however long this process was paused."""
        self._guarded([Put(key, value)])

    def _guarded(self, operations: list[Put]) -> None:
        holds, _ = self._session.retry(lambda client: client.transaction([Create(self._key) == self.token], operations, []))
        if not holds:
            raise SessionEnded

    def _wait_for_turn(self, client: etcd3.Etcd3Client) -> bool:
        request = etcdrpc.RangeRequest(
            key=self._prefix,
            range_end=etcd3.utils.increment_last_byte(self._prefix),
            max_create_revision=self.token - 1,
            sort_target=etcdrpc.RangeRequest.CREATE,
            sort_order=etcdrpc.RangeRequest.DESCEND,
            limit=1,
        )
        before = client.kvstub.Range(request, client.timeout, metadata=client.metadata)
        if not before.kvs:
            return True
        # The watch ends after its timeout, so that the session is checked again.
        watch = etcdrpc.WatchCreateRequest(key=before.kvs[0].key, start_revision=before.header.revision + 1)
        answers = etcdrpc.WatchStub(client.channel).Watch(
            iter([etcdrpc.WatchRequest(create_request=watch)]), client.timeout, metadata=client.metadata
        )
        try:
            any(answer.events or answer.canceled for answer in answers)
        except grpc.RpcError as error:
            if error.code() != grpc.StatusCode.DEADLINE_EXCEEDED:
                raise
        finally:
            answers.cancel()
        return False
