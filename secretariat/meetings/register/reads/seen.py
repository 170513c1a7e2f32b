"""The fingerprints that this seat saw, kept outside every file: whoever writes a file again does not write them."""

from __future__ import annotations

from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.records import Association
from secretariat.base.errors import EnvironmentFault
from secretariat.base.folders import seen_folder
from secretariat.base.paths import ensure_folder
from secretariat.meetings.register.reads import latest
from secretariat.meetings.register.rules.witnesses import Borne
from secretariat.store.store import Store


def remember(store: Store, *, is_anew: bool = False) -> None:
    """Note the last fingerprint after those seen before, or in their place; a seat that cannot goes on without."""
    with suppress(OSError, EnvironmentFault):
        with store.read() as unit:
            last, file = latest(unit.session), _file(unit.session)
            before = [] if is_anew or last is None else remembered(unit.session)
        if is_anew:
            file.unlink(missing_ok=True)
        if last is not None and all(each.fingerprint != last.fingerprint for each in before):
            ensure_folder(file.parent)
            with file.open("a", encoding="utf-8") as notes:
                notes.write(f"{last.fingerprint} {last.pdf_digest} {last.about}\n")


def remembered(session: Session) -> list[Borne]:
    """What this seat saw of this association, the oldest first."""
    try:
        lines = _file(session).read_text(encoding="utf-8", errors="replace").splitlines()
    except OSError:
        return []
    parts = (line.split(" ", 2) for line in lines)
    return [Borne(fingerprint=each[0], pdf_digest=each[1], about=each[2]) for each in parts if len(each) == 3]


def _file(session: Session) -> Path:
    """By the key of its cards, which stays when the association or its file is renamed."""
    key = session.scalar(select(Association.card_key)) or ""
    return seen_folder() / f"{sha256(f'seen {key}'.encode()).hexdigest()[:16]}.txt"
