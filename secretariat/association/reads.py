"""Reading the association, its statutes, signatories and wordings."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import fields
from datetime import date, datetime, timedelta

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association.phrases import delivered_subject, delivered_wording
from secretariat.association.records import Association, Lock, Signatory, StatuteParameter, StatuteText, Wording
from secretariat.association.rows import AssociationSheet, SignatoryRow, Stationery, StatuteRow
from secretariat.association.rules import MeetingKind, Statutes, Territory, resolve
from secretariat.association.rules.codes import CodeReader
from secretariat.base.errors import NotFound
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.store.attachments import attachment, content_of
from secretariat.store.journal import journal_change, journal_entry
from secretariat.store.statements import Query, built_once

_TIME_ZONE = select(Association.time_zone)
_TURN = 0x4C4F434B
_LOCKS = select(Lock).where(Lock.unlocked_on.is_(None)).order_by(Lock.until)


class NoAssociation(NotFound):
    """The file holds no association yet."""


def association_row(session: Session) -> Association:
    """The one row; raises ``NoAssociation``."""
    # A session forgets a record that nobody holds, and nearly every reading asks for this one several times.
    row = session.info["association"] = session.get(Association, 1)
    if row is None:
        raise NoAssociation(N_("This file holds no association yet. Create one first."))
    return row


def association_sheet(session: Session) -> AssociationSheet:
    """Identity and settings; raises ``NoAssociation``."""
    row = association_row(session)
    values = {each.name: getattr(row, each.name) for each in fields(AssociationSheet)}
    values["departements"] = tuple(row.departements)
    return AssociationSheet(**values)


def time_zone(session: Session) -> str:
    """The association's time zone; Paris before there is an association."""
    return session.scalar(_TIME_ZONE) or "Europe/Paris"


def territory(session: Session) -> Territory:
    """The association's territory; mainland France before there is an association."""
    return session.scalar(select(Association.territory)) or Territory.METROPOLE


def standing_locks(session: Session) -> list[Lock]:
    """The locks of the accounts that were not lifted, the one that reaches furthest last."""
    return list(session.scalars(_LOCKS))


def locks_in_turn(session: Session, *, is_alone: bool) -> list[Lock]:
    """The same until the commit: on a server, who locks ``is_alone`` and waits for those who write about money.

    No row stands for that turn: an action that waited for one at its end would meet those that hold it from the start.
    """
    if session.get_bind().dialect.name != "sqlite":
        session.execute(select((func.pg_advisory_xact_lock if is_alone else func.pg_advisory_xact_lock_shared)(_TURN)))
    return standing_locks(session)


def locked_until(session: Session) -> date | None:
    """The last day of which no figure changes any more; to be shown, since every write is checked anyway."""
    return max((lock.until for lock in standing_locks(session)), default=None)


def first_open_day(session: Session) -> date:
    """The day after the last one that is locked; the first of all days where none is."""
    until = locked_until(session)
    return date.min if until is None else until + timedelta(days=1)


def code_reader(session: Session, on: date, meetings: Collection[str] = ()) -> CodeReader:
    """Reads the codes of cards on a day, and of the pouvoirs for these meetings (references)."""
    key = session.scalar(select(Association.card_key)) or ""
    return CodeReader(key=key, on=on, meetings=frozenset(meetings))


def logo(session: Session) -> bytes | None:
    """The image of the logo, or nothing."""
    digest = association_row(session).logo_digest
    return None if digest is None else content_of(session, digest)


def statute_rows(session: Session) -> tuple[StatuteRow, ...]:
    """Every dated rule, by kind of meeting, name and date."""
    return tuple(StatuteRow(**row._mapping) for row in session.execute(_statutes()))


def statutes_on(session: Session, kind: MeetingKind, on: date) -> Statutes:
    """The rules for a kind of meeting as they stood on a day."""
    return resolve(statute_rows(session), kind, on)


def statute_text(session: Session, on: date) -> StatuteText | None:
    """The PDF of the statutes that is in force on a day, if one was given."""
    query = select(StatuteText).where(StatuteText.effective_on <= on).order_by(StatuteText.effective_on.desc())
    return session.scalar(query.limit(1))


def statutes_file(session: Session, on: date) -> tuple[str, bytes] | None:
    """Its name and its bytes."""
    text = statute_text(session, on)
    return None if text is None else (text.file_name, content_of(session, text.digest))


def signatories(session: Session) -> tuple[SignatoryRow, ...]:
    """Who signs, in order, with the images of their signatures."""
    return tuple(
        made_from(SignatoryRow, row, signature=None if content is None else bytes(content))
        for row, content in session.execute(_signatories())
    )


def stationery(session: Session, on: date, actor: str) -> Stationery:
    """What the head, the date and the foot of a letter are made from."""
    return Stationery(
        association=association_sheet(session),
        logo=logo(session),
        signatories=signatories(session),
        on=on,
        actor=actor,
    )


def wording(session: Session, name: str) -> str:
    """The text of a letter: the association's own, otherwise the bundled one."""
    return session.scalar(select(Wording.body).where(Wording.name == name)) or delivered_wording(name)


def wording_changed(session: Session, name: str) -> tuple[str, datetime] | None:
    """Who last changed the text of a letter, and when; nothing for one that is as it was delivered."""
    entry, change = journal_entry.c, journal_change.c
    row = select(Wording.id).where(Wording.name == name).scalar_subquery()
    query = select(entry.actor, entry.at).join(journal_change, change.entry_id == entry.id)
    query = query.where(change.table_name == Wording.__tablename__, change.first_id == row)
    found = session.execute(query.order_by(entry.id.desc()).limit(1)).first()
    return (found.actor, found.at) if found else None


def changed_wordings(session: Session) -> frozenset[str]:
    """The names of the letters whose text or subject is the association's own."""
    return frozenset(session.scalars(select(Wording.name)))


def subject(session: Session, name: str) -> str:
    """The subject of a letter: the association's own, otherwise the bundled one."""
    return session.scalar(select(Wording.subject).where(Wording.name == name)) or delivered_subject(name)


@built_once
def _statutes() -> Query:
    table = StatuteParameter.__table__
    return select(*(table.c[each.name] for each in fields(StatuteRow))).order_by(
        table.c.meeting_kind, table.c.name, table.c.effective_on
    )


@built_once
def _signatories() -> Query:
    return (
        select(Signatory, attachment.c.content)
        .join(attachment, attachment.c.digest == Signatory.signature_digest, isouter=True)
        .order_by(Signatory.position, Signatory.id)
    )
