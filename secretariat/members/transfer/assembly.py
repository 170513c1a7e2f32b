"""Makes one member out of the values of a line: organisation or person, its contacts, addresses, telephones."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import Any

from secretariat.base.errors import Refusal
from secretariat.base.formats import siret as siret_text
from secretariat.base.geography import Territory, town_name
from secretariat.base.i18n import _
from secretariat.base.identifiers import check_phone, check_siret, plain_phone
from secretariat.base.text import bare, fold
from secretariat.members.commands import NewAddress, NewContact
from secretariat.members.rules import AddressKind, PartyKind, Role, State, said_of
from secretariat.members.rules.facts import ADDRESS_FACTS, ANSWERS, telling
from secretariat.members.rules.names import (
    FullName,
    bears_name,
    is_addressed,
    is_civility,
    is_of_firm,
    is_of_person,
    split_full_name,
)
from secretariat.members.transfer.drafts import NO_NAMES, Draft
from secretariat.members.transfer.fields import BY_KEY
from secretariat.members.transfer.places import FRENCH, is_spelled, settle
from secretariat.members.transfer.shapes import BUILDING, STREET
from secretariat.members.transfer.words import state_remarked

_SEVERAL_PHONES = re.compile(r":::|[;|\n]| / | ou |(?<=\d\d)\s?[,/-] ?(?=0\d(?:\W?\d\d){4}$)")
_DIALLED = re.compile(r"\+?\d[\d\s./()-]{4,}\d")
_REMARK = re.compile(r"(.{1,80}?) ?\((.+)\)")
MOBILES = ("+336", "+337")
_FRENCH_MOBILE = re.compile(r"0[67](?:\W?\d\d){4}$")
WHOLE_NAMES = ("listed_name", "full_name")
REACHED = telling(ANSWERS)
_IN_PERSON = frozenset(
    (
        "a titre individuel",
        "a titre personnel",
        "independant",
        "independante",
        "individuel",
        "individuelle",
        "particulier",
        "personne physique",
        "retraite",
        "retraitee",
    )
)
_OF_A_PERSON = ("born_on", "nationality")
_OF_PERSON = frozenset((*FullName._fields, *_OF_A_PERSON, "profession", *WHOLE_NAMES))


@dataclass(frozen=True, slots=True, kw_only=True)
class Shape:
    """What the columns of a file can hold: what none of them holds is not looked for in each line."""

    has_siren: bool
    has_kind: bool
    has_postcode: bool
    has_country: bool
    has_end: bool
    has_order: bool
    has_order_day: bool
    phones: tuple[str, ...]
    has_people: bool
    has_addresses: bool
    has_roles: frozenset[str]
    family_first: frozenset[str]
    ending: State
    reaches_contacts: bool
    is_mixed: bool = False
    """Whether its only column of names holds people and firms alike."""

    @classmethod
    def of(cls, keys: Iterable[str], family_first: Iterable[str] = (), ending: State = State.RESIGNED) -> Shape:
        """``family_first`` are the columns of whole names that begin with the family's."""
        found = frozenset(keys)
        return cls(
            has_siren=bool(found & {"siren", "nic"}),
            has_kind="kind" in found,
            has_postcode="postcode" in found,
            has_country="country" in found,
            has_end="left_on" in found,
            has_order="order_status" in found,
            has_order_day="ordered_on" in found,
            phones=tuple(key for key in ("phone", "mobile") if key in found),
            has_people=any(key.startswith("contact.") or key in _OF_PERSON for key in found),
            has_addresses=any(key.startswith(("postal.", "billing.")) for key in found),
            has_roles=frozenset(key for key in found if key.endswith(".roles")),
            family_first=frozenset(family_first),
            ending=ending,
            reaches_contacts=reaches_contacts(found),
        )


def reaches_contacts(keys: Iterable[str]) -> bool:
    """Whether a list tells the e-mails and telephones of contacts apart from those of their organisations."""
    return any(key.startswith("contact.") and key.endswith(REACHED) for key in keys)


def assemble(draft: Draft, territory: Territory, today: date, shape: Shape) -> None:
    """Turn the values of a draft into fields of a new member; its name follows, the keys of which are left to
    :func:`~.drafts.call_all`.
    """
    values = draft.values
    if shape.has_order and values.pop("order_status", ""):
        draft.refuse(_("The order is cancelled, refunded or not paid yet. If its payment was recorded, cancel it."))
    if shape.has_order_day and (ordered := values.pop("ordered_on", None)) and "joined_on" not in values:
        values["joined_on"], draft.is_ordered = ordered, True
    if shape.has_siren:
        _identifiers(draft)
    if shape.is_mixed and "siret" not in values and is_of_person(values.get("name", "")):
        values["kind"] = PartyKind.PERSON
        draft.tell(_("Read as a person. If it is a firm, its record can make it one."))
        _who(draft, shape)
    elif not shape.has_people and not shape.has_kind and "name" in values and not is_addressed(values["name"]):
        draft.name = values["name"]
    else:
        remark = _family_names(draft)
        _who(draft, shape)
        if remark and draft.kind is PartyKind.PERSON and (said := draft.come_in_as(state_remarked(remark))):
            draft.tell(_("“{remark}”: a new member comes in as “{state}”.", remark=remark, state=said))
    if shape.has_country or not is_spelled(values.get("postcode", ""), territory):
        settle(draft, "", territory, splits=not shape.has_postcode)
    if "building" in values and STREET.fullmatch(values["building"]) and _is_no_street(values.get("street", "")):
        values["building"], values["street"] = values["street"], values["building"]
    if city := values.get("city"):
        values["city"] = town_name(city, values.get("postcode", ""))
    is_french = values.get("country", "") in FRENCH
    for key in shape.phones:
        if is_french and (plain := plain_phone(values.get(key, ""))):
            values[key] = plain
        elif key in values:
            _phone(draft, values, key, territory)
    if shape.has_people:
        _contacts(draft, territory, shape)
    if shape.has_addresses:
        _addresses(draft, territory)
    if shape.has_end and (left := values.get("left_on")):
        _end(draft, left, today, shape.ending)
    if state := values.get("state"):
        values["state"] = said_of(draft.kind, state)
    if draft.kept:
        kept = "\n".join(draft.kept)
        values["notes"] = f"{values['notes']}\n{kept}" if values.get("notes") else kept
    if draft.name in NO_NAMES and not draft.reasons:
        draft.refuse(_("This line has no name: fill in the name of the organisation or of the person."))
        draft.may_be_member = bool(values.get("contacts"))


def _is_no_street(text: str) -> bool:
    """« Résidence Les Pins » or « chez M. Roy », where a list has the lines of an address as they are written."""
    return bool(BUILDING(text) or text.lower().startswith("chez ")) and not STREET.fullmatch(text)


def _end(draft: Draft, left: date, today: date, ending: State) -> None:
    joined = draft.values.get("joined_on")
    if joined and left < joined:
        draft.refuse(_("The member leaves before having joined: check the two dates."))
    if left <= today and "state" not in draft.values:
        draft.values["state"], draft.has_left = ending, True


def _identifiers(draft: Draft) -> None:
    values = draft.values
    siren, nic = values.pop("siren", ""), values.pop("nic", "")
    if "siret" in values or not siren:
        return
    digits = "".join(filter(str.isdecimal, siren)).zfill(9)
    number = "".join(filter(str.isdecimal, nic))
    if number:
        try:
            values["siret"] = check_siret(digits + number.zfill(5))
        except Refusal as refusal:
            draft.warn("siren", f"{siren} {nic}", refusal)
    else:
        if digits.strip("0"):
            values["siren"] = digits  # no field of a member: it only tells namesakes apart
        draft.keep("siren", siren)


def _family_names(draft: Draft) -> str:
    """« Mme PETIT », « FABRE (décédé) »: the civility goes to its field, and the remark, given back, to the notes."""
    values, remark = draft.values, ""
    for prefix in ("contact.1.", ""):
        key = f"{prefix}last_name"
        if (called := values.get(f"{prefix}first_name", "")).startswith("M") and _are_civilities(called):
            values.setdefault(f"{prefix}civility", called)
            values[f"{prefix}first_name"] = ""
        if (name := values.get(key)) and (values.get(f"{prefix}first_name") or values.get("name")):
            if name[-1] == ")" and (found := _REMARK.fullmatch(name)):
                draft.keep(key, name)
                name, remark = found.groups()
            first, _space, rest = name.partition(" ")
            if rest and is_civility(first) and not is_civility(rest.split()[-2:][0]):  # not of a couple
                name = rest
                values.setdefault(f"{prefix}civility", first)
            values[key] = name
    return remark


def _are_civilities(text: str) -> bool:
    """« M. et Mme »."""
    return " " in text and all(is_civility(word) or word in ("et", "ou", "&") for word in text.split())


def _who(draft: Draft, shape: Shape) -> None:
    """An organisation with its first contact, or a person: told by the kind when there is one, else by the names."""
    values = draft.values
    kind = values.pop("kind", None)
    _split_whole_names(values, shape, kind)
    name = values.get("name", "")
    first, last = values.get("first_name", ""), values.get("last_name", "")
    if kind is None and name and (first or last) and _is_full_name(name, first, last):
        kind = PartyKind.PERSON if first else PartyKind.ORGANISATION
        if not first:  # the last name only repeats the name of the organisation
            del values["last_name"]
            last = ""
    if kind is None and not (name or first or values.get("civility")) and _is_firm(last, values):
        name, last = values.pop("last_name"), ""
    draft.kind = _guess_party_kind(values, name, first, last) if kind is None else kind
    if draft.kind is PartyKind.PERSON:
        _fill_person_names(draft, name, first, last)
    else:
        _fill_organisation_names(draft, name, first, last)


def _split_whole_names(values: dict[str, Any], shape: Shape, kind: PartyKind | None) -> None:
    """Replace the full-name fields of ``values`` by an organisation's name, or by the parts of a person's name."""
    for key in WHOLE_NAMES:
        whole = values.pop(key, "")
        if whole and not values.get("name") and kind is not PartyKind.PERSON and is_of_firm(whole):
            values["name"] = whole
        elif whole and bare(whole) != bare(values.get("name", "")):
            _take_apart(whole, values, family_first=key in shape.family_first, organisation=values.get("name", ""))


def _is_full_name(name: str, first: str, last: str) -> bool:
    """Return whether ``name`` consists of the first and the last name, in either order."""
    return bare(name) in (bare(first + last), bare(last + first))


def _guess_party_kind(values: dict[str, Any], name: str, first: str, last: str) -> PartyKind:
    """Guess whether a line is a person or an organisation from its organisation name, first name and last name."""
    if last and fold(name) in _IN_PERSON:
        return PartyKind.PERSON
    if not (first or last or "siret" in values) and is_addressed(name):
        return PartyKind.ORGANISATION if any(key.startswith("contact.") for key in values) else PartyKind.PERSON
    return PartyKind.ORGANISATION if name or not (first or last) else PartyKind.PERSON


def _fill_person_names(draft: Draft, name: str, first: str, last: str) -> None:
    """Set the names of a person; keep an organisation name and a function as extra fields."""
    values = draft.values
    values.pop("name", None)
    if not (first or last):
        civility, first, last, suffix = split_full_name(name)
        name = ""
        for key, value in (("civility", civility), ("function", suffix)):
            if value:
                values.setdefault(key, value)
    elif not last:
        first, last = "", first
    values["first_name"], values["last_name"] = first, last
    draft.name = f"{first} {last}".strip()
    if name and not _is_full_name(name, first, last):
        values.setdefault("extra", {})[BY_KEY["name"].label] = name
    if function := values.pop("function", ""):
        values.setdefault("extra", {})[BY_KEY["function"].label] = function


def _fill_organisation_names(draft: Draft, name: str, first: str, last: str) -> None:
    """Set the name of an organisation, and move the personal fields of the line to its first contact."""
    values = draft.values
    if not name and (first or last):
        name = f"{first} {last}".strip()
    elif not name and "siret" in values:
        name = _("Establishment {siret}", siret=siret_text(values["siret"]))
    values["name"] = draft.name = name
    for key in (*FullName._fields, *(_OF_A_PERSON if first or last else ())):
        if value := values.pop(key, ""):
            values.setdefault(f"contact.1.{key}", value)
    if profession := values.pop("profession", ""):
        _profession(values, profession)


def _is_firm(name: str, values: dict[str, Any]) -> bool:
    """Whether what stands alone under « Nom » is an organisation: by its words, or by a number that firms have."""
    is_registered = ("vat_number" in values or "siret" in values) and not is_of_person(name)
    return " " in name and (is_of_firm(name) or is_registered)


def _take_apart(whole: str, values: dict[str, Any], **known: Any) -> None:
    """Put the parts of a whole name in their fields, where nothing stands yet."""
    for part, value in split_full_name(whole, **known)._asdict().items():
        if value:
            values.setdefault(part, value)


def _profession(values: dict[str, Any], profession: str) -> None:
    """An organisation has none: it is that of its first contact, and says what this one does there."""
    if any(key.startswith("contact.1.") and key.endswith("name") and value for key, value in values.items()):
        values.setdefault("contact.1.profession", profession)
        values.setdefault("contact.1.function", profession)
    else:
        values.setdefault("extra", {})[BY_KEY["profession"].label] = profession


def _phone(draft: Draft, held: dict[str, Any], key: str, territory: Territory, prefix: str = "") -> None:
    """The telephone of a cell in its international form; a mobile behind it has its own field, the rest is noted."""
    for typed in filter(None, map(str.strip, _SEVERAL_PHONES.split(held.pop(key)))):
        try:
            number = _number(typed, territory, draft.values)
        except Refusal as refusal:
            draft.warn(prefix + key, typed, refusal)
            continue
        if key not in held:
            held[key] = number
        elif number.startswith(MOBILES):
            held.setdefault("mobile", number)
        says_more = any(map(str.isalpha, typed)) or sum(map(str.isdecimal, typed)) > len(number) + 3
        if number not in (held[key], held.get("mobile")) or says_more:
            draft.keep(prefix + key, typed)


def _number(typed: str, territory: Territory, values: dict[str, Any]) -> str:
    """The number of « 05 46 00 00 01 (juin-sept.) », in France or where the member is. Raises ``WrongIdentifier``."""
    if not _FRENCH_MOBILE.match(typed) and (found := _foreign_phone(typed, values.get("country", ""))):
        return found
    try:
        return check_phone(typed, territory, values.get("postcode", ""))
    except Refusal:
        inside = _DIALLED.search(typed)
        if inside is None or inside[0] == typed:
            raise
        return _number(inside[0], territory, values)


def _foreign_phone(typed: str, country: str) -> str:
    if len(country) != 2 or country in FRENCH:
        return ""
    import phonenumbers

    try:
        parsed = phonenumbers.parse(typed, country)
    except phonenumbers.NumberParseException:
        return ""
    if not phonenumbers.is_valid_number(parsed):
        return ""
    return str(phonenumbers.format_number(parsed, phonenumbers.PhoneNumberFormat.E164))


def _contacts(draft: Draft, territory: Territory, shape: Shape) -> None:
    values = draft.values
    if not any(key.startswith("contact.") for key in values):
        return
    people: dict[int, dict[str, Any]] = {}
    for key in tuple(values):
        if key.startswith("contact."):
            _contact, rank, name = key.split(".")
            people.setdefault(int(rank), {})[name] = values.pop(key)
    found = []
    for number, given in sorted(people.items()):
        prefix = f"contact.{number}."
        if "name" in given:
            is_listed = f"{prefix}name" in shape.family_first
            _take_apart(given.pop("name"), given, family_first=is_listed, organisation=draft.name)
        if not given.get("last_name"):
            given["last_name"] = given.pop("first_name", "")
        for key in ("phone", "mobile"):
            if given.get(key):
                _phone(draft, given, key, territory, prefix)
        if not any(map(str.isalpha, given["last_name"])):
            for key, value in given.items():
                if value and key in REACHED and not values.get(key):
                    values[key] = value
                elif value and value != values.get(key):
                    draft.keep(f"{prefix}{key}", str(value))
            continue
        if draft.kind is PartyKind.PERSON:  # a parent, or whom to call: nobody who speaks for a firm
            draft.keep(f"{prefix}name", " ".join(map(str, filter(None, given.values()))))
            continue
        if number == 1 and f"{prefix}roles" not in shape.has_roles:
            given["roles"] = (Role.REPRESENTATIVE,)
        if not shape.reaches_contacts and bears_name(values.get("email", ""), given["last_name"]):
            given["email"] = values["email"]
        found.append(NewContact(**given))
    if found:
        values["contacts"] = tuple(found)


def _addresses(draft: Draft, territory: Territory) -> None:
    values = draft.values
    found = []
    for kind in AddressKind:
        prefix = f"{kind.value}."
        settle(draft, prefix, territory)
        given = {name: values.pop(f"{prefix}{name}") for name in ADDRESS_FACTS if f"{prefix}{name}" in values}
        if given:
            found.append(NewAddress(kind=kind, **given))
    if found:
        values["addresses"] = tuple(found)
