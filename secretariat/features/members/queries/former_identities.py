"""Load the names, e-mail addresses and member numbers that parties had before an edit or a merge."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any

from sqlalchemy import String, cast, select
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.core.text_normalization import name_key
from secretariat.db.change_journal import journal_change, journal_entry, unpack_row_values
from secretariat.features.members.models import Contact, Membership, Party, PartyMerge, PartyName
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.queries.merges import load_merge_survivors
from secretariat.features.members.rows import FormerIdentities, TextsByParty
from secretariat.features.members.rules.extra_fields import SECOND_EMAIL

_PartyTexts = list[Sequence[Any]]  # (party id, text) pairs


def load_former_identities(session: Session) -> FormerIdentities:
    """Load the former identities from merged records, earlier memberships, former names and the journal.

    Nothing is stored for this purpose, so anonymising a person leaves none of her names or addresses.
    """
    kept_ids = load_merge_survivors(session)
    return FormerIdentities(
        names=_load_all_former_names(session, kept_ids),
        emails=_load_former_emails(session, kept_ids),
        numbers=_load_former_numbers(session, kept_ids),
    )


def _load_all_former_names(session: Session, kept_ids: Mapping[int, int]) -> TextsByParty:
    past = _load_past_values(session, Party.id, Party.name)
    current = _load_current_values(session, Party.name) if past else ()
    replaced = _group_by_party(past, kept_ids, key=name_key, excluded=current)

    # The former names shown on a record are listed even if another party bears them now.
    names: _PartyTexts = list(session.execute(select(PartyName.party_id, PartyName.name).order_by(PartyName.id)))
    for party_id, texts in replaced.items():
        names += [(party_id, name) for name in texts]
    return _group_by_party(names, kept_ids, key=name_key, excluded=())


def _load_former_emails(session: Session, kept_ids: Mapping[int, int]) -> TextsByParty:
    with_second_email = select(Party.id, Party.extra).where(cast(Party.extra, String).contains(SECOND_EMAIL.name))
    emails: _PartyTexts = [
        *((party_id, extra.get(SECOND_EMAIL.name) or "") for party_id, extra in session.execute(with_second_email)),
        *_load_past_values(session, Party.id, Party.email),
        *_load_past_values(session, Contact.person_id, Contact.email),
        *session.execute(select(Contact.person_id, Contact.email).where(Contact.until.is_not(None))),
    ]
    if not emails:
        return {}

    work_emails = session.scalars(select(Contact.email).where(Contact.until.is_(None)))
    current = (*work_emails, *_load_current_values(session, Party.email))
    return _group_by_party(emails, kept_ids, key=str.lower, excluded=current)


def _load_former_numbers(session: Session, kept_ids: Mapping[int, int]) -> TextsByParty:
    earlier_periods = select(Membership.party_id, Membership.number).where(
        Membership.id.not_in(select_current_memberships(Membership.id).correlate(None))
    )
    numbers = [*session.execute(earlier_periods), *_load_past_values(session, Membership.party_id, Membership.number)]
    if not numbers:
        return {}

    current = session.scalars(select_current_memberships(Membership.number))
    return _group_by_party(numbers, kept_ids, key=lambda number: number.lstrip("0"), excluded=current)


def _group_by_party(
    pairs: _PartyTexts, kept_ids: Mapping[int, int], *, key: Callable[[str], str], excluded: Iterable[str]
) -> TextsByParty:
    """Group texts under the party that holds them after any merge. Texts with the same ``key`` count as one."""
    excluded_keys = {"", *map(key, excluded)}
    texts: defaultdict[int, dict[str, str]] = defaultdict(dict)
    for party_id, text in pairs:
        if key(text) not in excluded_keys:
            texts[kept_ids.get(party_id, party_id)].setdefault(key(text), text)
    return {party_id: tuple(by_key.values()) for party_id, by_key in texts.items()}


def _load_current_values(session: Session, column: InstrumentedAttribute[str]) -> Iterable[str]:
    return session.scalars(select(column).where(Party.id.not_in(select(PartyMerge.absorbed_id))))


def _load_past_values(
    session: Session, owner: InstrumentedAttribute[int], column: InstrumentedAttribute[str]
) -> _PartyTexts:
    """Load the values of a column that merged records had, then those that an action replaced."""
    of_absorbed = select(owner, column).where(owner.in_(select(PartyMerge.absorbed_id)))
    return [*session.execute(of_absorbed), *_iter_replaced_values(session, owner, column)]


def _iter_replaced_values(
    session: Session, owner: InstrumentedAttribute[int], column: InstrumentedAttribute[str]
) -> Iterator[tuple[int, str]]:
    """Yield ``(party id, value)`` for each value of a column that an action replaced, unless it was undone."""
    entry = journal_entry.c
    change = journal_change.c
    model = column.class_
    query = (
        select(owner, change.before)
        .join(journal_change, (change.table_name == model.__tablename__) & (change.first_id == model.id))
        .join(journal_entry, entry.id == change.entry_id)
        .where(change.operation == "update", entry.kind != "undo", entry.undone_by.is_(None))
        .order_by(change.id)
    )
    for party_id, packed in session.execute(query).all():
        if value := (unpack_row_values(packed) or {}).get(column.key):
            yield party_id, value


def load_former_names(session: Session, party_id: int | None = None) -> dict[int, tuple[str, ...]]:
    """Load the former names of all parties, or of one, by party id and oldest first."""
    query = select(PartyName.party_id, PartyName.name).order_by(PartyName.id)
    if party_id is not None:
        query = query.where(PartyName.party_id == party_id)

    names: dict[int, tuple[str, ...]] = {}
    for id_, name in session.execute(query):
        names[id_] = (*names.get(id_, ()), name)
    return names
