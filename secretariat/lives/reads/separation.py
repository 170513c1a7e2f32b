"""What separating two records would put back, read from the entry of the journal that merged them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from sqlalchemy import ColumnElement, exists, func, select
from sqlalchemy.orm import Session

from secretariat.association.reads import first_open_day
from secretariat.base.formats import enumeration
from secretariat.base.i18n import N_, _, ngettext
from secretariat.dues.records import Allocation, Due, Invoice
from secretariat.lives.reads import anonymous, merge_row
from secretariat.lives.reads.fates import SEALED, fates
from secretariat.lives.reads.following import counted, names, obstacle
from secretariat.lives.reads.meetings import is_of_held
from secretariat.lives.rows import Consequence, MergeRow, Separation
from secretariat.lives.rules import CannotSeparate
from secretariat.members.records import Party, PartyMerge
from secretariat.store.base import Record
from secretariat.store.journal import Image, entry_images, journal_change
from secretariat.store.reverting import kind_of, maker_of, stands, values_of


class Merged:
    """The ``images`` of a merge that may be put back, and the ``obstacle`` to doing it now.

    Left out are credit notes, the rows of meetings that were held since, and the calls that were cancelled as doubles
    (``still_cancelled``) once their money moved again or their day was locked.
    """

    def __init__(self, session: Session, merge: MergeRow) -> None:
        self.entry_id = maker_of(session, PartyMerge, merge.id) or 0
        every = [each for each in entry_images(session, self.entry_id) if each.before or each.after]
        self.credit_notes = [each.first_id for each in every if _is_made(each, Invoice)]
        cancelled = [each for each in every if each.table == Due.__tablename__ and "cancelled_on" in each.after]
        money = [*cancelled, *(each for each in every if each.table == Allocation.__tablename__)]
        is_open = merge.merged_on >= first_open_day(session) and all(stands(session, each) for each in money)
        is_open = is_open and not any(self._is_called_again(session, each) for each in cancelled)
        self.still_cancelled = [] if is_open else [each.first_id for each in cancelled]
        self.images = [
            each
            for each in every
            if not _is_made(each, Invoice) and (is_open or each not in money) and not _is_held(session, each)
        ]
        self.obstacle = _obstacle(session, [each for each in every if _is_made(each, PartyMerge)])

    def _is_called_again(self, session: Session, image: Image) -> bool:
        due = session.get_one(Due, image.first_id)
        same = (Due.party_id == due.party_id, Due.campaign_id == due.campaign_id, Due.cancelled_on.is_(None))
        return session.scalar(select(Due.id).where(*same, self.is_since(Due)).limit(1)) is not None

    def is_since(self, kind: type[Record]) -> ColumnElement[bool]:
        """Whether a row of a table was made after the merge."""
        change = journal_change.c
        made = (change.table_name == kind.__tablename__, change.first_id <= kind.id, change.last_id >= kind.id)
        return ~exists().where(*made, change.entry_id <= self.entry_id) & exists().where(*made)


def separation(session: Session, merge_id: int) -> Separation:
    """What returns to the absorbed record and what stays with the kept one. Raises ``NotFound``."""
    merge = merge_row(session, merge_id)
    merged = Merged(session, merge)
    own: dict[type[Record], set[int]] = {}
    for image in merged.images:
        columns = (each.name for each in fates() if each.table.name == image.table)
        if any((image.before or {}).get(name) == merge.absorbed_id for name in columns if "membership" not in name):
            own.setdefault(kind_of(image.table), set()).add(image.first_id)
    since = {
        kind: session.scalar(select(func.count(kind.id)).where(names(kind, merge.kept_id), merged.is_since(kind))) or 0
        for kind in dict.fromkeys(kind_of(each.table.name) for each in fates())
        if counted(kind, 1)
    }
    return Separation(
        merge=merge,
        obstacle=str(merged.obstacle or ""),
        returns=(
            Consequence(icon="card", title=_("Its fields and its number, as they were")),
            *_lines({kind: len(ids) for kind, ids in own.items()}),
        ),
        stays=(*_lines(since), *_money_that_stays(session, merged)),
    )


def _lines(counts: Mapping[type[Record], int]) -> Iterator[Consequence]:
    for icon, title in filter(None, (counted(kind, count) for kind, count in counts.items())):
        yield Consequence(icon=icon, title=title)


def _money_that_stays(session: Session, merged: Merged) -> Iterator[Consequence]:
    if references := [session.get_one(Due, id_).reference for id_ in merged.still_cancelled]:
        title = ngettext(
            "The call {references} stays cancelled",
            "The calls {references} stay cancelled",
            len(references),
            references=enumeration(references),
        )
        yield Consequence(icon="alert", title=title, detail=_("the money has moved since, or its day is locked"))
    for number in (session.get_one(Invoice, id_).number for id_ in merged.credit_notes):
        yield Consequence(
            icon="alert",
            title=_("The credit note {number} is not erased", number=number),
            detail=_("issue the invoice anew"),
        )


def _is_made(image: Image, kind: type[Record]) -> bool:
    return image.table == kind.__tablename__ and image.operation == "insert"


def _is_held(session: Session, image: Image) -> bool:
    if image.table not in SEALED:
        return False
    row = session.get(kind_of(image.table), image.first_id)
    return is_of_held(session, image.table, values_of(row) if row else image.before or {})


def _obstacle(session: Session, merges: Sequence[Image]) -> CannotSeparate | None:
    if not merges:
        return CannotSeparate(N_("The history no longer tells what was merged: these records stay one."))
    for image in merges:
        if not stands(session, image):
            name = session.get_one(Party, image.after["kept_id"]).name
            said = N_("“{name}” was itself merged with another record since: first separate those.")
            return CannotSeparate(said, name=name)
    kept_ids = [each.after["kept_id"] for each in merges]
    if called := anonymous(session, kept_ids):
        return CannotSeparate(N_("“{name}” was made anonymous: these records stay one."), name=called)
    # A later merge wrote over what this one would put back, and would bring that back in its turn.
    is_later = PartyMerge.kept_id.in_(kept_ids) & (PartyMerge.id > max(each.first_id for each in merges))
    if later := session.scalars(select(PartyMerge).where(is_later).order_by(PartyMerge.id.desc())).first():
        row = merge_row(session, later.within_id or later.id)
        said = N_("“{name}” was merged with “{kept}” since: first separate those.")
        return CannotSeparate(said, name=row.name, kept=row.kept)
    return obstacle(session, kept_ids)
