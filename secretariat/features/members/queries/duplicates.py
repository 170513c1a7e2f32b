"""Find members that are probably duplicates. Nothing is merged automatically."""

from __future__ import annotations

from collections import Counter, defaultdict
from itertools import combinations
from typing import Any

from sqlalchemy import Row, Select, func, or_, select
from sqlalchemy.orm import Session

from secretariat.core.name_recognition import LEGAL_FORMS
from secretariat.core.text_normalization import name_key
from secretariat.features.members.models import Membership, NonDuplicatePair, Party
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rows import DuplicatePairRow
from secretariat.features.members.rules.members import ENDED, PartyKind

_MemberRow = Row[*tuple[Any, ...]]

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
    groups = _group_by_shared_value(session)
    if not groups:
        return ()
    distinct_pairs = load_non_duplicate_pairs(session)

    duplicates: dict[frozenset[int], DuplicatePairRow] = {}
    for (column_name, _value), rows in groups.items():
        for first, second in combinations(rows[:_MAX_GROUP_SIZE], 2):
            pair = frozenset((first.id, second.id))
            have_both_left = first.state in ENDED and second.state in ENDED
            if first.kind is not second.kind or have_both_left or pair in distinct_pairs:
                continue
            if column_name == "folded_name" and not _is_same_party(first, second):
                continue

            duplicates[pair] = DuplicatePairRow(
                one_id=first.id,
                other_id=second.id,
                name=first.name,
                other=second.name,
                number=first.number,
                other_number=second.number,
            )
    return tuple(duplicates.values())


def _group_by_shared_value(session: Session) -> dict[tuple[str, str], list[_MemberRow]]:
    """Load the members who share a SIRET, a RIDET or a name with others, by (column name, value)."""
    members = select_current_memberships(Party.id).join_from(Membership, Party).where(~Party.is_archived)
    stripped_names = _load_shared_stripped_names(session, members)

    conditions = [Party.id.in_(stripped_names)]
    for column in _MATCH_COLUMNS:
        shared_values = (
            members.with_only_columns(column)
            .where(column != "")
            .group_by(column)
            .having(func.count().between(2, _MAX_GROUP_SIZE))
        )
        conditions.append(column.in_(shared_values.correlate(None)))
    query = members.add_columns(Party.kind, Party.name, Party.postcode, Party.email, Party.born_on, Membership.state)
    query = query.add_columns(Membership.number, *_MATCH_COLUMNS).where(or_(*conditions))

    groups: dict[tuple[str, str], list[_MemberRow]] = defaultdict(list)
    for row in session.execute(query.order_by(Party.sort_key, Party.id)):
        if row.siret:
            groups["siret", row.siret].append(row)
        if row.ridet:
            groups["ridet", row.ridet].append(row)
        if row.folded_name:
            groups["folded_name", stripped_names.get(row.id, row.folded_name)].append(row)
    return groups


def _load_shared_stripped_names(session: Session, members: Select[Any]) -> dict[int, str]:
    """Return, by party id, the names that several organisations share once « SAS », « SARL »… is removed."""
    query = members.add_columns(Party.name, Party.folded_name).where(Party.kind == PartyKind.ORGANISATION)
    names = {}
    for id_, name, folded in session.execute(query):
        parts = name.casefold().replace(".", "").split()
        is_plain = LEGAL_FORMS.isdisjoint(parts)
        names[id_] = folded if is_plain else name_key(" ".join(part for part in parts if part not in LEGAL_FORMS))

    counts = Counter(names.values())
    return {id_: name for id_, name in names.items() if name and 2 <= counts[name] <= _MAX_GROUP_SIZE}


def _is_same_party(first: _MemberRow, second: _MemberRow) -> bool:
    """Return whether two namesakes match: organisations unless details differ, persons if a detail agrees."""
    if first.kind is PartyKind.PERSON:
        if _differ(first.born_on, second.born_on):
            return False
        return (
            _agree(first.born_on, second.born_on)
            or _agree(first.email, second.email)
            or _agree(first.postcode, second.postcode)
        )

    if _differ(first.siret, second.siret) or _differ(first.ridet, second.ridet):
        return False
    return not _differ(first.postcode, second.postcode) or _agree(first.email, second.email)


def _agree(left: object, right: object) -> bool:
    """Return whether two details are both known and equal."""
    return bool(left and right) and left == right


def _differ(left: object, right: object) -> bool:
    """Return whether two details are both known and different."""
    return bool(left and right) and left != right
