"""Contact cards (vCard) as a table, so that they are imported like any list."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain

from secretariat.base.i18n import _
from secretariat.base.text import bare
from secretariat.interchange.tables import Row, Table
from secretariat.interchange.vcards import Reached, VCard
from secretariat.members.transfer.fields import BY_KEY, CONTACTS, extra_header, header_of

EXTRA = "extra."
"""Before the title of what a record keeps beside its columns, on a card of ours."""

_MOBILE = frozenset(("CELL", "MOBILE"))
_MACHINES = frozenset(("FAX", "PAGER"))


def cards_table(cards: Sequence[VCard]) -> Table:
    """One row per person and one per organisation, with those who work there as its contacts, under our own headers.

    The line is the rank of the first card.
    """
    groups: dict[object, list[VCard]] = {}
    first: dict[object, int] = {}
    for rank, card in enumerate(cards, start=1):
        key: object = (bare(card.organization), dict(card.own).get("number")) if card.organization else rank
        groups.setdefault(key, []).append(card)
        first.setdefault(key, rank)
    lines = {key: cells_of(group) for key, group in groups.items()}
    found = set(chain.from_iterable(lines.values()))
    keys = [key for key in BY_KEY if key in found] + sorted(key for key in found if key.startswith(EXTRA))
    return Table(
        headers=tuple(header_of(key) if key in BY_KEY else extra_header(key.removeprefix(EXTRA)) for key in keys),
        has_header=True,
        rows=[Row(first[key], tuple(line.get(each, "") for each in keys)) for key, line in lines.items()],
        encoding="",
        delimiter="",
        format="vcard",
        sheet="",
        sheets=(),
        preamble_count=0,
        warnings=(),
    )


def cells_of(cards: Sequence[VCard]) -> dict[str, str]:
    """What the cards of an organisation, or of one person, say: by field."""
    card = cards[0]
    notes = [note for each in cards for note in (each.note, _more(each)) if note]
    values = {"name": card.organization, "website": card.url, "notes": "\n".join(notes)}
    for address in card.addresses[:1]:
        values.update(
            building=address.extended,
            street=address.street,
            postcode=address.postcode,
            city=address.city,
            country=address.country,
            locality=address.box,
        )
    people = [each for each in cards if each.family_name or each.given_name] if card.organization else []
    if not people:
        values.update(_person(card))
        if not (card.organization or card.family_name or card.given_name):
            values["last_name"] = card.full_name
    for number, each in enumerate(people[:CONTACTS], start=1):
        values.update({f"contact.{number}.{name}": text for name, text in _person(each).items()})
    others = [f"{each.full_name} {_first(each.telephones)} {_reached(each)}".strip() for each in people[CONTACTS:]]
    values["notes"] = "\n".join(filter(None, (values["notes"], *others)))
    return values | {key: text for each in cards for key, text in each.own}


def _person(card: VCard) -> dict[str, str]:
    return {
        "civility": card.prefix,
        "first_name": card.given_name,
        "last_name": card.family_name,
        "function": card.title,
        "email": _reached(card),
        "phone": _first(card.telephones),
        "mobile": _first(card.telephones, mobile=True),
        "born_on": card.born,
    }


def _more(card: VCard) -> str:
    """What a card says and a member has no field for."""
    taken = (_reached(card), _first(card.telephones), _first(card.telephones, mobile=True))
    others = [
        f"{each.value} (fax)" if "FAX" in each.kinds else each.value
        for each in (*card.telephones, *card.emails)
        if each.value not in taken
    ]
    others += [" ".join(filter(None, (each.street, each.postcode, each.city))) for each in card.addresses[1:]]
    others += filter(None, (card.department, card.categories))
    return _("Also on the card: {values}", values=", ".join(others)) if others else ""


def _reached(card: VCard) -> str:
    return card.emails[0].value if card.emails else ""


def _first(telephones: tuple[Reached, ...], *, mobile: bool = False) -> str:
    spoken = (each for each in telephones if not _MACHINES & set(each.kinds))
    return next((each.value for each in spoken if bool(_MOBILE & set(each.kinds)) is mobile), "")
