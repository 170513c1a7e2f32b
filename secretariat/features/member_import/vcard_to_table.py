"""Convert vCard contacts to a table, so that they are imported like any other list."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import chain

from secretariat.core.i18n import _, document_language
from secretariat.core.text_normalization import name_key
from secretariat.features.members.fields.export_headers import format_extra_header, get_export_header
from secretariat.features.members.fields.importable_fields import BY_KEY, MAX_CONTACTS
from secretariat.formats.table_reader import ParsedTable, Row
from secretariat.formats.vcards import VCard, VCardContactPoint

EXTRA_KEY_PREFIX = "extra."
"""Prefix of an extra field's title in the vCards that this program exports."""

# In those vCards, these keys repeat the details that belong to a relative.
RELATIVE_EMAIL_KEY = "relative.email"
RELATIVE_PHONE_KEY = "relative.phone"

_MOBILE = frozenset(("CELL", "MOBILE"))
_MACHINES = frozenset(("FAX", "PAGER"))


def build_vcard_table(cards: Sequence[VCard], *, has_only_persons: bool = False) -> ParsedTable:
    """Build a table with one row per person and per organisation, whose employees become its contacts.

    The headers are those of this program's exports. A row's line number is the position of its first card. With
    ``has_only_persons``, each card is a person, whose employer goes to the notes.
    """
    cards = [_drop_relative_details(card) for card in cards]
    if has_only_persons:
        cards = [_move_employer_to_notes(card) for card in cards]

    # The cards of one organisation go to the line of the first of them.
    groups: dict[int, list[VCard]] = {}
    organisation_lines: dict[tuple[str, str | None], int] = {}
    for rank, card in enumerate(cards, start=1):
        line = rank
        if card.organization:
            organisation = (name_key(card.organization), dict(card.custom_values).get("number"))
            line = organisation_lines.setdefault(organisation, rank)
        groups.setdefault(line, []).append(card)
    lines = {line: extract_vcard_cells(group) for line, group in groups.items()}

    used_keys = set(chain.from_iterable(lines.values()))
    keys = [key for key in BY_KEY if key in used_keys]
    keys += sorted(key for key in used_keys if key.startswith(EXTRA_KEY_PREFIX))
    return ParsedTable(
        headers=tuple(
            get_export_header(key) if key in BY_KEY else format_extra_header(key.removeprefix(EXTRA_KEY_PREFIX))
            for key in keys
        ),
        has_header=True,
        rows=[Row(line, tuple(cells.get(key, "") for key in keys)) for line, cells in lines.items()],
        encoding="",
        delimiter="",
        format="vcard",
        sheet="",
        sheets=(),
        preamble_count=0,
        warnings=(),
    )


def _drop_relative_details(card: VCard) -> VCard:
    exported = dict(card.custom_values)
    return replace(
        card,
        emails=tuple(email for email in card.emails if email.value != exported.get(RELATIVE_EMAIL_KEY)),
        telephones=tuple(phone for phone in card.telephones if phone.value != exported.get(RELATIVE_PHONE_KEY)),
    )


def _move_employer_to_notes(card: VCard) -> VCard:
    return replace(
        card,
        organization="",
        full_name=card.full_name or card.organization,
        note="\n".join(filter(None, (card.note, card.organization))),
    )


def extract_vcard_cells(cards: Sequence[VCard]) -> dict[str, str]:
    """Return the values in the vCards of one organisation or person, by import field key."""
    card = cards[0]
    notes = []
    for vcard in cards:
        notes += [note for note in (vcard.note, _format_leftovers(vcard)) if note]

    values = {"name": card.organization, "website": card.url, "notes": "\n".join(notes)}
    if card.addresses:
        address = card.addresses[0]
        values.update(
            building=address.extended,
            street=address.street,
            postcode=address.postcode,
            city=address.city,
            country=address.country,
            locality=address.box,
        )

    people = [vcard for vcard in cards if vcard.family_name or vcard.given_name] if card.organization else []
    if not people:
        values.update(_extract_person_cells(card))
        if not (card.organization or card.family_name or card.given_name):
            values["last_name"] = card.full_name
    for number, person in enumerate(people[:MAX_CONTACTS], start=1):
        values.update({f"contact.{number}.{name}": text for name, text in _extract_person_cells(person).items()})

    others = [
        f"{person.full_name} {_get_first_phone(person.telephones)} {_get_first_email(person)}".strip()
        for person in people[MAX_CONTACTS:]
    ]
    values["notes"] = "\n".join(filter(None, (values["notes"], *others)))
    return values | {key: text for vcard in cards for key, text in vcard.custom_values}


def _extract_person_cells(card: VCard) -> dict[str, str]:
    return {
        "civility": card.prefix,
        "first_name": card.given_name,
        "last_name": card.family_name,
        "function": card.title,
        "email": _get_first_email(card),
        "phone": _get_first_phone(card.telephones),
        "mobile": _get_first_phone(card.telephones, mobile=True),
        "born_on": card.born,
    }


@document_language()
def _format_leftovers(card: VCard) -> str:
    """Format as a note the vCard data for which members have no field."""
    taken = (_get_first_email(card), _get_first_phone(card.telephones), _get_first_phone(card.telephones, mobile=True))
    others = [
        f"{entry.value} (fax)" if "FAX" in entry.kinds else entry.value
        for entry in (*card.telephones, *card.emails)
        if entry.value not in taken
    ]
    others += [
        " ".join(filter(None, (address.street, address.postcode, address.city))) for address in card.addresses[1:]
    ]
    others += filter(None, (card.department, card.categories))
    return _("Also on the card: {values}", values=", ".join(others)) if others else ""


def _get_first_email(card: VCard) -> str:
    return card.emails[0].value if card.emails else ""


def _get_first_phone(telephones: tuple[VCardContactPoint, ...], *, mobile: bool = False) -> str:
    voice_phones = (phone for phone in telephones if not _MACHINES & set(phone.kinds))
    return next((phone.value for phone in voice_phones if bool(_MOBILE & set(phone.kinds)) is mobile), "")
