"""The answer to who asks for a copy of his data: who he is, what he gets, and where."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import date
from functools import partial
from pathlib import Path

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_sheet, stationery
from secretariat.base.addresses import country_of
from secretariat.base.errors import NotFound, Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.writing import replacing
from secretariat.documents.target import CannotWrite
from secretariat.events.reads.guests import unknown_reader
from secretariat.mailing.rows import File
from secretariat.members.reads import survivor
from secretariat.members.reads.readers import reader_of
from secretariat.members.records import Party
from secretariat.members.rows import Reader
from secretariat.members.transfer.current import shown
from secretariat.members.transfer.fields import BY_KEY
from secretariat.notes.records import PartyFile
from secretariat.privacy.printing import data_of, paper_of
from secretariat.privacy.reads.dossier import dossier
from secretariat.privacy.reads.people import organisation, people
from secretariat.privacy.records import DataRequest
from secretariat.privacy.rows import Dossier, PersonRow
from secretariat.store.attachments import attachment


def by_id(session: Session, person_ids: Collection[int], today: date) -> dict[int, PersonRow]:
    """The people, or organisations, of these ids; an absorbed record leads to its own. Raises ``NotFound``."""
    known, found = {each.id: each for each in people(session, today)}, {}
    for asked in person_ids:
        key = survivor(session, asked) if asked > 0 else asked
        if (person := known.get(key) or organisation(session, key)) is None:
            raise NotFound(N_("This person is no longer in the file."))
        found[asked] = person
    return found


def chosen(session: Session, person_ids: Collection[int], today: date) -> list[PersonRow]:
    """The same, each once. Raises ``Refusal`` for none."""
    if not person_ids:
        raise Refusal(N_("Choose at least one person."))
    return list({each.id: each for each in by_id(session, person_ids, today).values()}.values())


def dossier_of(session: Session, person: PersonRow, today: date) -> Dossier:
    """With the fields of a record as imports and exports name and write them."""
    facts = {name: (field.label, partial(shown, name)) for name, field in BY_KEY.items()}
    return dossier(session, person, today, facts | {Party.name.key: (_("Name"), str)})


def have_files(session: Session, some: Iterable[PersonRow]) -> bool:
    """Whether any of their records has a document."""
    return not {id_ for each in some for id_ in each.party_ids}.isdisjoint(session.scalars(select(PartyFile.party_id)))


def files_of(session: Session, person: PersonRow) -> tuple[File, ...]:
    """The documents of his record."""
    query = select(PartyFile.name, attachment.c.content, attachment.c.media_type).order_by(PartyFile.id)
    query = query.join(attachment, attachment.c.digest == PartyFile.digest)
    found = session.execute(query.where(PartyFile.party_id.in_(person.party_ids)))
    return tuple(File(name=name, content=bytes(content), media_type=kind) for name, content, kind in found)


def write_answer(session: Session, person_id: int, target: Path, today: date, actor: str) -> None:
    """The data where the name ends in ``.json``, else the paper."""
    make = data_of if target.suffix.lower() == ".json" else paper_of
    (person,) = chosen(session, [person_id], today)
    made = make(dossier_of(session, person, today), stationery(session, today, actor))
    with replacing(target, kind=CannotWrite) as file:
        file.write_bytes(made.content)


def reader_for(session: Session, person: PersonRow) -> Reader:
    """Somebody who is no member: at the address from which he asked, else at his own, else at the one of his work.

    Never at a post that he left: others read that mailbox now.
    """
    asked = select(DataRequest.email).where(DataRequest.party_id == person.id, DataRequest.answered_on.is_(None))
    own = "" if person.has_left_email else person.email
    email = next(filter(None, session.scalars(asked.order_by(DataRequest.id.desc()))), own)
    if person.id < 0:
        return unknown_reader(person.id, person.name, email)
    home = country_of(association_sheet(session).address)
    made = reader_of(session.get_one(Party, person.id), number="", email=email, people=(), postal=None, home=home)
    return replace(made, number=person.number)
