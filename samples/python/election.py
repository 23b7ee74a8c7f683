"""Campaigns, works while it leads, and campaigns again when it has lost the leadership."""
from claim import Claim
from session import Session, SessionEnded
from store import Store, run


def lead(session: Session, name: str, candidate: str) -> None:
    leadership = Claim(session, name, candidate)
    print("leading", leadership.token, flush=True)
    while True:
        leadership.put(f"{name}-work", str(leadership.token))
        session.sleep(0.2)


def main(store: Store, name: str, candidate: str) -> None:
    while True:
        with Session(store) as session:
            try:
                lead(session, name, candidate)
            except SessionEnded:
                print("lost", flush=True)


if __name__ == "__main__":
    run(main, "NAME", "CANDIDATE")
