"""Counts up under a lock. However many copies run, no number is counted twice."""
from claim import Claim
from session import Session, SessionEnded
from store import Store, run


def count(session: Session, name: str) -> int:
    lock = Claim(session, name)
    print("locked", lock.token, flush=True)
    value, _ = session.retry(lambda client: client.get(f"{name}-count"))
    number = int(value or 0) + 1
    session.sleep(0.2)  # The work.
    lock.put(f"{name}-count", str(number))
    return number


def main(store: Store, name: str) -> None:
    while True:
        # The end of the session releases the lock.
        with Session(store) as session:
            try:
                print("counted", count(session, name), flush=True)
            except SessionEnded:
                print("lost", flush=True)


if __name__ == "__main__":
    run(main, "NAME")
