"""Make the accountant's file, lock and unlock, again and again: the program that ``test_kill_locking`` ends."""

from __future__ import annotations

import sys
from pathlib import Path

from secretariat.application import Application
from secretariat.books.commands import Unlock
from secretariat.books.rows import Piece
from secretariat.store.store import Store


def main(file: str, archive: str) -> None:
    books = Application(Store.open(file, seat="seat-1")).books
    span = books.accounts().years[1]
    while True:
        if books.locked_until() == span.last_on:
            books.unlock(Unlock(first_on=span.first_on, reason="Encore"))
            print("unlocked", flush=True)
        books.make_file(Path(archive), span, [Piece.JOURNAL])
        print("made", flush=True)
        for _again in range(8):  # so that as many ends fall here
            books.lock(span.last_on)
            print("locked", flush=True)
            books.unlock(Unlock(first_on=span.first_on, reason="Encore"))
            print("unlocked", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
