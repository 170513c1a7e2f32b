"""Tells which lines of a file are members known already: as they are, as they were, or as somebody said before."""

from __future__ import annotations

import hashlib
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.i18n import _
from secretariat.base.text import bare
from secretariat.members.reads import former_names, former_numbers, present_memberships
from secretariat.members.records import ImportMapping, Membership, Party
from secretariat.members.rules import PartyKind
from secretariat.members.rules.facts import REGISTER, telling
from secretariat.members.transfer.assembly import MOBILES, REACHED
from secretariat.members.transfer.current import Corrections
from secretariat.members.transfer.drafts import Draft
from secretariat.members.transfer.repeats import (
    TELLING,
    TELLING_ANYWHERE,
    Doubt,
    Matches,
    conflict,
    plain_number,
)
from secretariat.members.transfer.rows import Twin

_BLOCK = 1_000

MERGED = "merged"
"""Under which a layout remembers the lines that somebody said to be a member: see :func:`mark_of`."""


class Known(NamedTuple):
    """What tells one member from the others."""

    id: int
    kind: PartyKind
    name: str
    folded_name: str
    siret: str
    ridet: str
    email: str
    phone: str
    mobile: str
    street: str
    postcode: str
    city: str
    born_on: date | None
    former_names: Sequence[str]
    number: str


def known_members(session: Session) -> list[Known]:
    """Every member of the file: two statements."""
    columns = (getattr(Party, name) for name in Known._fields[:-2])
    query = present_memberships(*columns, Membership.number).join(Party, Party.id == Membership.party_id)
    former = former_names(session)
    rows = session.execute(query.order_by(Party.id)).yield_per(_BLOCK)
    return [Known._make((*facts, former.get(facts[0], ()), number)) for *facts, number in rows]


def follow_numbers(session: Session, drafts: Sequence[Draft]) -> None:
    """A line that bears the number of an absorbed record speaks of the one that was kept."""
    numbers = {plain_number(old): now for old, now in former_numbers(session).items()}
    for values in (each.values for each in drafts if each.values.get("number")) if numbers else ():
        values["number"] = numbers.get(plain_number(values["number"]), values["number"])


def merged_before(session: Session) -> dict[str, int]:
    """The members that lines of earlier lists were said to be, by the marks of those lines."""
    layouts = session.scalars(select(ImportMapping.fields).order_by(ImportMapping.id))
    return {mark: party_id for fields in layouts for mark, party_id in fields.get(MERGED, {}).items()}


def mark_of(draft: Draft) -> str:
    """What finds the same line in a later list, and tells nothing of whom it names."""
    told = (draft.match_key, *(str(draft.values.get(key, "")) for key in ("postcode", "born_on")))
    return hashlib.sha256("\n".join(told).encode()).hexdigest()[:20]


def recognise(
    drafts: Sequence[Draft], known: Sequence[Known], found: Matches, hands: Corrections, merged: Mapping[str, int]
) -> None:
    """The strongest sign first; each member is recognised by one line only."""
    lookup: dict[tuple[Any, ...], list[Known]] = defaultdict(list)
    for member in known:
        for row in _as_ever(member, hands):
            for key in filter(None, _signs(row.folded_name, row._asdict())):
                lookup[key].append(row)
    pending = found.open(drafts)
    for draft in (drafts[index] for index in pending if drafts[index].kind is PartyKind.PERSON):
        turned = bare(draft.values["last_name"] + draft.values["first_name"])
        if ("name", draft.match_key) not in lookup and ("name", turned) in lookup:
            draft.turn()
    signs = {index: _signs(drafts[index].match_key, drafts[index].values) for index in pending}
    taken: set[int] = set()
    for rank in range(len(_signs("", {}))):
        for index in [index for index in signs if signs[index][rank] in lookup]:
            sign = signs[index][rank] or ()
            only = _only([each for each in lookup[sign] if each.id not in taken], sign, drafts[index].values)
            namesakes = lookup.get(("name", drafts[index].match_key), ()) if sign[0] == "register" else ()
            if only is not None and namesakes and all(each.id != only.id for each in namesakes):
                reason = _("The name is that of one member, the SIRET or RIDET that of “{name}”.", name=only.name)
                found.doubts[index] = Doubt(twin=member_twin(namesakes[0], 90), reason=reason, is_repeat=True)
                for fact in telling(REGISTER):  # whoever the line is, it takes nobody else's
                    drafts[index].values.pop(fact, None)
                del signs[index]
            elif only is not None:
                found.known[index] = only.id
                taken.add(only.id)
                del signs[index]
    free = {row.id for row in known} - taken if merged else set()
    for index in list(signs) if merged else ():
        if (party_id := merged.get(mark_of(drafts[index]), 0)) in free:
            found.known[index] = party_id
            found.called_otherwise.add(index)
            free.remove(party_id)
            del signs[index]
    numbers = {plain_number(row.number): row for row in known if row.number}
    for index in signs:
        if (doubt := _doubt(drafts[index], numbers, lookup)) is not None:
            found.doubts[index] = doubt


def _as_ever(member: Known, hands: Corrections) -> Iterator[Known]:
    """A member as it is, under its former names, and as it was before somebody corrected it: lists go on saying so."""
    yield member
    for name in member.former_names:
        yield member._replace(folded_name=bare(name))
    replaced = {key: hand.replaced for key, hand in hands.get(member.id, {}).items() if key in Known._fields[3:-2]}
    for at in (0, -1) if replaced else ():
        before = {key: values[at] for key, values in replaced.items() if values[at]}
        if "born_on" in before:
            before["born_on"] = date.fromisoformat(before["born_on"])
        yield member._replace(**before)


def _signs(name: str, values: Mapping[str, Any]) -> tuple[tuple[Any, ...] | None, ...]:
    """What recognises somebody beside the name, then the entry of a register alone, then the name alone."""
    get = values.get
    register = get("siret") or get("ridet")
    beside = (
        ("number", plain_number(get("number") or "")),
        ("register", register),
        ("email", (get("email") or "").lower()),
        ("born_on", get("born_on")),
        ("phone", get("mobile")),
        ("phone", get("phone")),
        ("street", bare(get("street") or "")),
        ("postcode", get("postcode")),
    )
    return (
        *((sign, value, name) if value else None for sign, value in beside),
        ("register", register) if register else None,
        ("name", name),
    )


def _only(rows: Sequence[Known], key: tuple[Any, ...], values: Mapping[str, Any]) -> Known | None:
    """The member that a sign points to, unless something on the line tells a namesake, or it fits two who differ."""
    sign, is_alone = key[0], len(key) == 2
    is_own = sign in ("email", "born_on") or (sign == "phone" and key[1].startswith(MOBILES))

    def tells(row: Known) -> Sequence[str]:
        if is_alone:  # how a contact is reached tells nothing of the firm
            return [each for each in TELLING_ANYWHERE if each not in REACHED or not values.get("contacts")]
        return ("born_on",) if is_own else TELLING[row.kind]

    if sign not in ("number", "register"):
        rows = [row for row in rows if not conflict(values, row._asdict(), tells(row), by_register=not is_own)]
    rows = [row for row in rows if row.siret and row.siret[:9] == values.get("siren")] or rows
    others = [row for row in rows if row.id != rows[0].id]
    is_open = any(is_alone or conflict(rows[0]._asdict(), row._asdict(), TELLING_ANYWHERE) for row in others)
    return rows[0] if rows and not is_open else None


def _doubt(draft: Draft, numbers: Mapping[str, Known], lookup: Mapping[tuple[Any, ...], list[Known]]) -> Doubt | None:
    """Of a line that is nobody's for sure: who has its name, or its number."""
    values = draft.values
    is_registered = ("register", values.get("siret")) in lookup
    namesakes = lookup.get(("name", draft.match_key))
    row = numbers.get(plain_number(number)) if (number := values.get("number")) else None
    if row is not None and (not namesakes or row in namesakes):
        reason = _("The number {number} belongs to “{name}”.", number=number, name=row.name)
        return Doubt(twin=member_twin(row, 90), reason=reason, is_repeat=is_registered)
    if namesakes:
        row = next((row for row in namesakes if row.postcode == values.get("postcode", "")), namesakes[0])
        reason = _("Same name as “{name}”, but not the same particulars.", name=row.name)
        return Doubt(twin=member_twin(row, 95), reason=reason, is_repeat=is_registered)
    return None


def member_twin(row: Known, score: int) -> Twin:
    """The member that a line may be."""
    place = f"{row.postcode} {row.city}".strip()
    return Twin(name=row.name, place=place, number=row.number, party_id=row.id, score=score)
