"""Keeps an instance's address in the store for as long as it runs."""
from session import SECONDS, Session, SessionEnded
from store import Store, run


def main(store: Store, key: str, address: str) -> None:
    while True:
        with Session(store) as session:
            try:
                session.retry(lambda client: client.put(key, address, session.lease))
                print("registered", flush=True)
                while True:
                    session.sleep(SECONDS)
            except SessionEnded:
                print("lost", flush=True)


if __name__ == "__main__":
    run(main, "KEY", "ADDRESS")
