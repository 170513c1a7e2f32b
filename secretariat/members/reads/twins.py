"""The records that are probably there twice; nothing is ever merged because of it."""

from __future__ import annotations

from collections import Counter, defaultdict
from itertools import combinations
from typing import Any

from sqlalchemy import func, or_, select
from sqlalchemy.orm import Session

from secretariat.base.text import bare
from secretariat.members.reads import present_memberships
from secretariat.members.records import Membership, NotTwins, Party, PartyMerge
from secretariat.members.rows import TwinsRow
from secretariat.members.rules import ENDED, PartyKind
from secretariat.members.rules.names import LEGAL_FORMS

_SIGNS = (Party.siret, Party.ridet, Party.folded_name)
_MOST = 5  # more of one name are the branches of a network, or a common name


def told_apart(session: Session) -> set[frozenset[int]]:
    """The pairs of which somebody said that they are two."""
    return {frozenset(pair) for pair in session.execute(select(NotTwins.one_id, NotTwins.other_id))}


def twins(session: Session) -> tuple[TwinsRow, ...]:
    """Pairs of members with the same SIRET or RIDET, or with the same name where nothing tells them apart, by name.

    A legal form is no part of a name. Those put away or told apart are left out, and so are two who both left.
    """
    members = present_memberships(Party.id).join_from(Membership, Party).where(~Party.is_archived)
    repeated = (
        members.with_only_columns(sign).where(sign != "").group_by(sign).having(func.count().between(2, _MOST))
        for sign in _SIGNS
    )
    plain = _without_forms(session, members)
    query = members.add_columns(Party.kind, Party.name, Party.postcode, Party.email, Party.born_on, Membership.state)
    query = query.add_columns(Membership.number, *_SIGNS).where(
        or_(
            Party.id.in_(plain),
            *(sign.in_(values.correlate(None)) for sign, values in zip(_SIGNS, repeated, strict=True)),
        )
    )
    alike: dict[tuple[str, str], list[Any]] = defaultdict(list)
    for row in session.execute(query.order_by(Party.sort_key, Party.id)):
        for key in (sign.key for sign in _SIGNS if getattr(row, sign.key)):
            value = plain.get(row.id, row.folded_name) if key == Party.folded_name.key else getattr(row, key)
            alike[key, value].append(row)
    apart = told_apart(session) if alike else set()
    found = {
        frozenset((one.id, other.id)): TwinsRow(
            one_id=one.id,
            other_id=other.id,
            name=one.name,
            other=other.name,
            number=one.number,
            other_number=other.number,
        )
        for (key, _value), rows in alike.items()
        for one, other in combinations(rows[:_MOST], 2)
        if one.kind is other.kind
        and not {one.state, other.state} <= ENDED
        and (key != Party.folded_name.key or _is_one(one, other))
    }
    return tuple(row for pair, row in found.items() if pair not in apart)


def _without_forms(session: Session, members: Any) -> dict[int, str]:
    """By id, the names that several organisations share once « SAS » or « SARL » is left out."""
    query = members.add_columns(Party.name, Party.folded_name).where(Party.kind == PartyKind.ORGANISATION)
    names = {}
    for id_, name, folded in session.execute(query):
        parts = name.casefold().replace(".", "").split()
        is_plain = LEGAL_FORMS.isdisjoint(parts)
        names[id_] = folded if is_plain else bare(" ".join(each for each in parts if each not in LEGAL_FORMS))
    counts = Counter(names.values())
    return {id_: name for id_, name in names.items() if name and 2 <= counts[name] <= _MOST}


def _is_one(one: Any, other: Any) -> bool:
    """Of two of one name: organisations unless something differs, persons where something else is the same too."""

    def both(*columns: Any) -> list[bool]:
        pairs = ((getattr(one, each.key), getattr(other, each.key)) for each in columns)
        return [ours == theirs for ours, theirs in pairs if ours and theirs]

    if one.kind is PartyKind.PERSON:
        return all(both(Party.born_on)) and any(both(Party.born_on, Party.email, Party.postcode))
    return all(both(Party.siret, Party.ridet)) and (all(both(Party.postcode)) or any(both(Party.email)))


def survivors(session: Session) -> dict[int, int]:
    """Of the twins that were merged: the record that was kept, by the one that it absorbed."""
    return dict(session.execute(select(PartyMerge.absorbed_id, PartyMerge.kept_id)).all())
