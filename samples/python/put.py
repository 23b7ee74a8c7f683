"""Writes a value. A put of a fixed value may be repeated where no one else writes that key."""
from store import Store, run


def main(store: Store, key: str, value: str) -> None:
    answer = store.retry(lambda client: client.put(key, value))
    print("written", answer.header.revision)


if __name__ == "__main__":
    run(main, "KEY", "VALUE")
