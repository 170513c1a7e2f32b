"""Two records field by field: each fact that is declared of a member is a point, or part of one."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from sqlalchemy.orm import Session

from secretariat.base.formats import date_text, number
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.text import bare
from secretariat.lives.rows import Point
from secretariat.lives.rules import Value, is_better
from secretariat.members.records import Category, College, Headcount, Party
from secretariat.members.rows import MemberDetail
from secretariat.members.rules import AddressKind, PartyKind
from secretariat.members.rules.extra import extra_text, extra_title
from secretariat.members.rules.facts import ADDRESS_FACTS, ANSWERS, PARTY_FACTS, PartyFacts, telling
from secretariat.members.transfer.current import shown
from secretariat.members.transfer.fields import BILLING, BY_KEY, POSTAL
from secretariat.store.journal import history

NAME, ADDRESS, EXTRA = Party.name.key, "address", "extra."
HEADCOUNT, CATEGORY, COLLEGE = (kind.__tablename__ for kind in (Headcount, Category, College))

_TOGETHER = {
    NAME: tuple(each.key for each in (Party.name, Party.first_name, Party.last_name)),
    ADDRESS: (
        *(each for each in ADDRESS_FACTS if each in PARTY_FACTS and each != NAME),
        *(each.key for each in (Party.departement, Party.is_departement_manual)),
    ),
    Party.ape.key: (Party.ape.key, Party.ape_version.key),
}
_APART = {each for names in _TOGETHER.values() for each in names} | {Party.notes.key, Party.extra.key}
COLUMNS = _TOGETHER | {name: (name,) for name in PARTY_FACTS if name not in _APART}
"""By point, the columns of the party that are taken together. Notes are no point: both are kept."""

_TITLES = {ADDRESS: N_("Address"), AddressKind.POSTAL: POSTAL, AddressKind.BILLING: BILLING}
_CHANGES = 500


def points(session: Session, kept: MemberDetail, absorbed: MemberDetail) -> tuple[tuple[Point, ...], tuple[Point, ...]]:
    """The points on which two records differ, those where both say something first, and those that they hold alike."""
    ours, theirs = (dict(_values(session, *both)) for both in ((kept, absorbed), (absorbed, kept)))
    differing, same = [], []
    for key in ours | theirs:
        one, other = (values.get(key, Value(text="")) for values in (ours, theirs))
        source = absorbed if is_better(other, one) else kept
        point = Point(key=key, title=_title(key, kept.kind), kept=one, absorbed=other, source=source.id)
        if _compared(key, one) != _compared(key, other):
            differing.append(point)
        elif one.text:
            same.append(point)
    return tuple(sorted(differing, key=lambda each: not (each.kept.text and each.absorbed.text))), tuple(same)


def _compared(key: str, value: Value) -> str:
    """A comma makes no other address; a headcount is the same whatever its day."""
    return bare(value.text + value.note) if key in _TITLES else value.text


def _title(key: str, kind: PartyKind) -> str:
    if key == NAME:
        return _("Name") if kind is PartyKind.PERSON else _("Legal name")
    if key.startswith(EXTRA):
        return extra_title(key.removeprefix(EXTRA))
    return _(_TITLES[key]) if key in _TITLES else BY_KEY[key.removesuffix("_id")].label


def _values(session: Session, detail: MemberDetail, twin: MemberDetail) -> Iterator[tuple[str, Value]]:
    told = [
        each
        for each in history(session, table=Party.__tablename__, row_id=detail.id, limit=_CHANGES)
        if each.kind == "do" and not each.is_undone
    ]

    def age(*columns: str) -> int:
        """The entry of the journal that last wrote one of these columns, else the one that made the record."""
        return next((each.id for each in told if each.changed.keys() & {*columns}), told[-1].id if told else 0)

    for key, columns in COLUMNS.items():
        yield key, replace(_fact(key, detail, twin), age=age(*columns))
        if key == NAME:
            yield HEADCOUNT, _headcount(detail)
    for address in detail.addresses:
        yield address.kind.value, replace(_address(address, address.name, address.attention), age=age())
    if (membership := detail.membership) is not None:  # of no age: those of the kept record stay
        yield CATEGORY, Value(text=membership.category)
        yield COLLEGE, Value(text=membership.college)
    for name, value in detail.extra.items():
        if value is not None and value != "":
            yield f"{EXTRA}{name}", Value(text=extra_text(value), age=age(Party.extra.key))


def _fact(key: str, detail: MemberDetail, twin: MemberDetail) -> Value:
    if key == ADDRESS:
        return _address(detail)
    value = getattr(detail, key)
    if key == Party.parent_id.key:
        return Value(text="" if value == twin.id else detail.parent)
    text = detail.name if key == NAME else shown(key, value)
    if text and value == getattr(PartyFacts(), key):
        return Value(text=text, note=_("what a new record has"), is_weak=True)
    for contact in (*detail.contacts, *twin.contacts) if text and key in telling(ANSWERS) else ():
        if value.lower() in (getattr(contact, each).lower() for each in telling(ANSWERS)):
            return Value(text=text, note=_("belongs to {name}", name=contact.name), is_weak=True)
    return Value(text=text)


def _headcount(detail: MemberDetail) -> Value:
    if not detail.headcounts:
        return Value(text="")
    latest = detail.headcounts[0]
    note = _("counted on {date}", date=date_text(latest.counted_on))
    text = ngettext("{count} employee", "{count} employees", latest.count, shown=number(latest.count))
    return Value(text=text, note=note, age=latest.counted_on.toordinal())


def _address(held: Any, *before: str) -> Value:
    """An address without its street gives way to a whole one."""
    street = ", ".join(filter(None, (*before, held.building, held.street, held.locality)))
    town = " ".join(filter(None, (held.postcode, held.city, "" if held.country == "FR" else held.country)))
    return Value(text=street or town, note=town if street else "", is_weak=not (street and town))
