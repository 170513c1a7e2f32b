"""Find members that are probably duplicates. Nothing is merged automatically."""

from __future__ import annotations

from collections import Counter, defaultdict
from itertools import combinations
from typing import Any

from sqlalchemy import func, or_, select
from sqlalchemy.orm import Session

from secretariat.core.name_recognition import LEGAL_FORMS
from secretariat.core.text_normalization import name_key
from secretariat.features.members.models import Membership, NonDuplicatePair, Party, PartyMerge
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rows import DuplicatePairRow
from secretariat.features.members.rules.members import ENDED, PartyKind

_MATCH_COLUMNS = (Party.siret, Party.ridet, Party.folded_name)
_MAX_GROUP_SIZE = 5  # larger groups are branches of a network, or share a common name


def load_non_duplicate_pairs(session: Session) -> set[frozenset[int]]:
    """Load the pairs of party ids that a user marked as not being duplicates."""
    return {frozenset(pair) for pair in session.execute(select(NonDuplicatePair.one_id, NonDuplicatePair.other_id))}


def find_duplicate_members(session: Session) -> tuple[DuplicatePairRow, ...]:
    """Return the pairs of members with the same SIRET or RIDET, or the same name and compatible details.

    Pairs are sorted by name, and legal forms in names are ignored. Archived members, pairs marked as distinct and pairs
    of two former members are left out.
    """
    members = select_current_memberships(Party.id).join_from(Membership, Party).where(~Party.is_archived)
    repeated = (
        members.with_only_columns(column)
        .where(column != "")
        .group_by(column)
        .having(func.count().between(2, _MAX_GROUP_SIZE))
        for column in _MATCH_COLUMNS
    )
    stripped_names = _load_shared_stripped_names(session, members)
    query = members.add_columns(Party.kind, Party.name, Party.postcode, Party.email, Party.born_on, Membership.state)
    query = query.add_columns(Membership.number, *_MATCH_COLUMNS).where(
        or_(
            Party.id.in_(stripped_names),
            *(column.in_(values.correlate(None)) for column, values in zip(_MATCH_COLUMNS, repeated, strict=True)),
        )
    )
    groups: dict[tuple[str, str], list[Any]] = defaultdict(list)
    for row in session.execute(query.order_by(Party.sort_key, Party.id)):
        for key in (column.key for column in _MATCH_COLUMNS if getattr(row, column.key)):
            value = stripped_names.get(row.id, row.folded_name) if key == Party.folded_name.key else getattr(row, key)
            groups[key, value].append(row)
    distinct_pairs = load_non_duplicate_pairs(session) if groups else set()
    pairs = {
        frozenset((first.id, second.id)): DuplicatePairRow(
            one_id=first.id,
            other_id=second.id,
            name=first.name,
            other=second.name,
            number=first.number,
            other_number=second.number,
        )
        for (key, _value), rows in groups.items()
        for first, second in combinations(rows[:_MAX_GROUP_SIZE], 2)
        if first.kind is second.kind
        and not {first.state, second.state} <= ENDED
        and (key != Party.folded_name.key or _is_same_party(first, second))
    }
    return tuple(row for pair, row in pairs.items() if pair not in distinct_pairs)


def _load_shared_stripped_names(session: Session, members: Any) -> dict[int, str]:
    """Return, by party id, the names that several organisations share once « SAS », « SARL »… is removed."""
    query = members.add_columns(Party.name, Party.folded_name).where(Party.kind == PartyKind.ORGANISATION)
    names = {}
    for id_, name, folded in session.execute(query):
        parts = name.casefold().replace(".", "").split()
        is_plain = LEGAL_FORMS.isdisjoint(parts)
        names[id_] = folded if is_plain else name_key(" ".join(part for part in parts if part not in LEGAL_FORMS))
    counts = Counter(names.values())
    return {id_: name for id_, name in names.items() if name and 2 <= counts[name] <= _MAX_GROUP_SIZE}


def _is_same_party(first: Any, second: Any) -> bool:
    """Return whether two namesakes match: organisations unless details differ, persons if a detail agrees."""

    def compare(*columns: Any) -> list[bool]:
        pairs = ((getattr(first, column.key), getattr(second, column.key)) for column in columns)
        return [left == right for left, right in pairs if left and right]

    if first.kind is PartyKind.PERSON:
        return all(compare(Party.born_on)) and any(compare(Party.born_on, Party.email, Party.postcode))
    return all(compare(Party.siret, Party.ridet)) and (all(compare(Party.postcode)) or any(compare(Party.email)))


def load_merge_survivors(session: Session) -> dict[int, int]:
    """Map the id of each merged party to the id of the party that absorbed it."""
    return dict(session.execute(select(PartyMerge.absorbed_id, PartyMerge.kept_id)).all())
