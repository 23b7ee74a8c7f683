"""Lists a prefix and follows its changes, without missing one or seeing one twice."""
import etcd3
import grpc
from etcd3 import etcdrpc

from store import Store, run


class Follower:
    """Remembers the revision that it has reached, so that it can go on from there at any endpoint."""

    def __init__(self, prefix: str) -> None:
        self._start = prefix.encode()
        self._end = etcd3.utils.increment_last_byte(self._start)
        self._revision = 0

    def follow(self, client: etcd3.Etcd3Client) -> None:
        try:
            if self._revision == 0:
                self._list(client)
            self._watch(client)
        except grpc.RpcError as error:
            # OUT_OF_RANGE: the list's revision was compacted between two pages, and the next call starts again.
            if error.code() != grpc.StatusCode.OUT_OF_RANGE:
                raise

    def _list(self, client: etcd3.Etcd3Client) -> None:
        # The package's get_prefix has no pages.
        request = etcdrpc.RangeRequest(key=self._start, range_end=self._end, limit=500)
        pairs = []
        while True:
            page = client.kvstub.Range(request, client.timeout, metadata=client.metadata)
            pairs.extend(page.kvs)
            # All pages are read at the revision of the first.
            request.revision = request.revision or page.header.revision
            if not page.more:
                break
            request.key = page.kvs[-1].key + b"\0"
        self._revision = request.revision
        print("listed", self._revision, flush=True)
        for pair in pairs:
            print("has", text(pair.key), text(pair.value), flush=True)

    def _watch(self, client: etcd3.Etcd3Client) -> None:
        watch = etcdrpc.WatchCreateRequest(key=self._start, range_end=self._end, start_revision=self._revision + 1)
        # With hasleader, a node that is cut off from the others cancels the watch.
        metadata = (*(client.metadata or ()), ("hasleader", "true"))
        answers = etcdrpc.WatchStub(client.channel).Watch(iter([etcdrpc.WatchRequest(create_request=watch)]), metadata=metadata)
        try:
            for answer in answers:
                if answer.canceled:
                    # The changes since the revision are compacted, or the right to them is gone. A list tells which.
                    self._revision = 0
                    return
                for event in answer.events:
                    self._revision = event.kv.mod_revision
                    if event.type == event.DELETE:
                        print("delete", self._revision, text(event.kv.key), flush=True)
                    else:
                        print("put", self._revision, text(event.kv.key), text(event.kv.value), flush=True)
        finally:
            answers.cancel()


def text(data: bytes) -> str:
    return data.decode(errors="replace")


def main(store: Store, prefix: str) -> None:
    follower = Follower(prefix)
    while True:
        store.retry(follower.follow)


if __name__ == "__main__":
    run(main, "PREFIX")
