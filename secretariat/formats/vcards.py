"""Read contact cards in vCard 2.1, 3.0 and 4.0, and write them in 3.0."""

from __future__ import annotations

import quopri
import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from secretariat.core.atomic_write import write_atomically
from secretariat.core.i18n import N_
from secretariat.core.progress import Progress
from secretariat.core.structs import Struct
from secretariat.formats.table_types import UnreadableFileError
from secretariat.formats.text_decoding import decode_text
from secretariat.formats.vcard_lines import (
    escape_value,
    fold_content_line,
    partition_content_line,
    split_unescaped,
    unescape_value,
    unfold_content_lines,
)

_PREFIXED = re.compile(r"(?:[A-Za-z0-9-]+\.)?(?P<name>[A-Za-z0-9-]+)$")
_CODINGS = {"QUOTED-PRINTABLE", "BASE64", "B", "8BIT", "7BIT"}
_CUSTOM_PROPERTY = "X-SECRETARIAT"
_HIDDEN_KINDS = {"PREF", "VOICE", "INTERNET"}
_CARDS_PER_STEP = 200  # written between two updates of the progress


class VCardAddress(Struct, frozen=True, kw_only=True):
    """Hold a postal address. ``extended`` comes before the street (building, floor); ``box`` is the post office box."""

    box: str = ""
    extended: str = ""
    street: str = ""
    city: str = ""
    region: str = ""
    postcode: str = ""
    country: str = ""
    kinds: tuple[str, ...] = ()


class VCardContactPoint(Struct, frozen=True, kw_only=True):
    """Hold a telephone number or an e-mail with its kinds in capitals: ``WORK``, ``HOME``, ``CELL``, ``FAX``…"""

    value: str
    kinds: tuple[str, ...] = ()


class VCard(Struct, frozen=True, kw_only=True):
    """Hold the contact card of a person or organisation; preferred numbers and addresses come first."""

    full_name: str = ""
    family_name: str = ""
    given_name: str = ""
    prefix: str = ""
    organization: str = ""
    department: str = ""
    title: str = ""
    emails: tuple[VCardContactPoint, ...] = ()
    telephones: tuple[VCardContactPoint, ...] = ()
    addresses: tuple[VCardAddress, ...] = ()
    url: str = ""
    note: str = ""
    uid: str = ""
    born: str = ""
    categories: str = ""
    custom_values: tuple[tuple[str, str], ...] = ()
    """(name, value) pairs that have no standard property; other programs ignore them."""


class _Property(Struct):
    name: str
    kinds: tuple[str, ...]
    is_preferred: bool
    value: str
    version: str


def vcard_from_dict(plain: dict[str, Any]) -> VCard:
    """Rebuild a ``VCard`` from the output of ``dataclasses.asdict``."""
    kinds = {"emails": VCardContactPoint, "telephones": VCardContactPoint, "addresses": VCardAddress}
    nested = {
        name: tuple(kind(**{**part, "kinds": tuple(part["kinds"])}) for part in plain[name])
        for name, kind in kinds.items()
    }
    return VCard(**{**plain, **nested, "custom_values": tuple(map(tuple, plain["custom_values"]))})


def read_vcards(data: bytes, encoding: str | None = None) -> list[VCard]:
    """Parse the cards of a ``.vcf`` file in order, skipping pictures and keys.

    Raises ``UnreadableFileError`` if there is no card or the last is unterminated.
    """
    text, encoding = decode_text(data, encoding)
    cards: list[VCard] = []
    properties: list[_Property] | None = None
    version = "2.1"
    start = 0

    for line, content in unfold_content_lines(text):
        mark = content.strip().upper()
        if mark == "BEGIN:VCARD":
            properties = []
            version = "2.1"
            start = line
        elif mark == "END:VCARD":
            if properties is not None:
                cards.append(_build_card(properties))
            properties = None
        elif properties is not None:
            parsed = _parse_property(content, version, encoding)
            if parsed is not None:
                if parsed.name == "VERSION":
                    version = parsed.value.strip()
                properties.append(parsed)

    if properties is not None:
        raise UnreadableFileError(
            N_("The card that begins on line {line} has no end: the file is cut off. Export it again."), line=start
        )
    if not cards:
        raise UnreadableFileError(
            N_("This file holds no contact card: export your contacts as vCard (.vcf) or as CSV.")
        )
    return cards


def write_vcards(target: Path, cards: Iterable[VCard], *, progress: Progress | None = None) -> None:
    """Write cards to a vCard 3.0 file atomically."""
    with write_atomically(target) as partial, partial.open("wb") as file:
        for done, card in enumerate(cards):
            if progress and done % _CARDS_PER_STEP == 0:
                progress.update(done, 0)
            file.write(build_vcard_bytes(card))


def build_vcard_bytes(card: VCard) -> bytes:
    """Serialise one card as vCard 3.0, with CRLF and lines folded at 75 bytes."""
    return b"".join(fold_content_line(content) for content in _iter_content_lines(card))


def _parse_property(content: str, version: str, encoding: str) -> _Property | None:
    head, colon, value = partition_content_line(content)
    if not colon:
        return None
    name, *parameters = split_unescaped(head, ";", quotes=True)
    matched = _PREFIXED.match(name.strip())
    if matched is None:
        return None

    kinds: list[str] = []
    charset = ""
    coding = ""
    preferred = False
    for parameter in parameters:
        key, equals, parameter_value = parameter.partition("=")
        key = key.strip().upper()
        parameter_value = parameter_value.strip().strip('"')
        if not equals:
            parameter_value = key
            key = "ENCODING" if key in _CODINGS else "TYPE"
        if key == "ENCODING":
            coding = parameter_value.upper()
        elif key == "CHARSET":
            charset = parameter_value
        elif key == "PREF":
            preferred = True
        elif key == "TYPE":
            kinds.extend(kind.strip().upper() for kind in parameter_value.split(","))

    if coding in ("BASE64", "B") or value[:5].lower() == "data:":
        return None
    if coding == "QUOTED-PRINTABLE":
        value = _decode_quoted_printable(value, charset or "utf-8", encoding)
    return _Property(
        name=matched["name"].upper(),
        kinds=tuple(kind for kind in kinds if kind),
        is_preferred=preferred or "PREF" in kinds,
        value=value,
        version=version,
    )


def _decode_quoted_printable(value: str, charset: str, fallback: str) -> str:
    # Some programs leave raw accents among the =C3=A9 escapes: re-encode them with the file's encoding.
    raw = quopri.decodestring(value.encode(fallback.removesuffix("-sig"), "replace"))
    for codec in (charset, "utf-8", fallback, "cp1252"):
        try:
            return raw.decode(codec)
        except (LookupError, UnicodeDecodeError):
            continue
    return raw.decode("latin-1")


def _split_components(text: str, count: int) -> list[str]:
    parts = [unescape_value(part) for part in split_unescaped(text, ";")]
    return (parts + [""] * count)[:count]


def _build_card(properties: list[_Property]) -> VCard:
    single: dict[str, str] = {}
    for item in properties:
        if item.value.strip():
            single.setdefault(item.name, item.value)
    notes = [unescape_value(item.value) for item in properties if item.name == "NOTE"]

    family, given, middle, prefix, suffix = _split_components(single.get("N", ""), 5)
    organization, department = _split_components(single.get("ORG", ""), 2)
    full = unescape_value(single.get("FN", "")) or " ".join(filter(None, (prefix, given, middle, family, suffix)))

    return VCard(
        full_name=full or organization,
        family_name=family,
        given_name=" ".join(filter(None, (given, middle))),
        prefix=prefix,
        organization=organization,
        department=department,
        title=unescape_value(single.get("TITLE", "")),
        emails=_collect_contact_points(properties, "EMAIL", "mailto:"),
        telephones=_collect_contact_points(properties, "TEL", "tel:"),
        addresses=_collect_addresses(properties),
        url=unescape_value(single.get("URL", "")),
        note="\n".join(filter(None, notes)),
        uid=unescape_value(single.get("UID", "")),
        born=unescape_value(single.get("BDAY", "")),
        categories=unescape_value(single.get("CATEGORIES", "")),
        custom_values=_collect_custom_values(properties),
    )


def _collect_custom_values(properties: list[_Property]) -> tuple[tuple[str, str], ...]:
    pairs = (_split_components(item.value, 2) for item in properties if item.name == _CUSTOM_PROPERTY)
    return tuple((name, value) for name, value in pairs)


def _sort_preferred_first(properties: list[_Property], name: str) -> list[_Property]:
    return sorted((item for item in properties if item.name == name), key=lambda item: not item.is_preferred)


def _collect_contact_points(properties: list[_Property], name: str, scheme: str) -> tuple[VCardContactPoint, ...]:
    by_value: dict[str, VCardContactPoint] = {}
    for item in _sort_preferred_first(properties, name):
        value = unescape_value(item.value)
        if value[: len(scheme)].lower() == scheme:
            value = value[len(scheme) :]
        if value:
            by_value.setdefault(value, VCardContactPoint(value=value, kinds=_filter_kinds(item.kinds)))
    return tuple(by_value.values())


def _collect_addresses(properties: list[_Property]) -> tuple[VCardAddress, ...]:
    addresses = []
    for item in _sort_preferred_first(properties, "ADR"):
        box, extended, street, city, region, postcode, country = _split_components(item.value, 7)
        if any((box, extended, street, city, region, postcode, country)):
            addresses.append(
                VCardAddress(
                    box=box,
                    extended=extended,
                    street=street,
                    city=city,
                    region=region,
                    postcode=postcode,
                    country=country,
                    kinds=_filter_kinds(item.kinds),
                )
            )
    return tuple(addresses)


def _filter_kinds(kinds: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(kind for kind in kinds if kind not in _HIDDEN_KINDS))


def _iter_content_lines(card: VCard) -> Iterator[str]:
    yield "BEGIN:VCARD"
    yield "VERSION:3.0"
    name = card.full_name or " ".join(filter(None, (card.given_name, card.family_name))) or card.organization
    yield f"FN:{escape_value(name)}"
    yield f"N:{escape_value(card.family_name)};{escape_value(card.given_name)};;{escape_value(card.prefix)};"

    if card.department:
        yield f"ORG:{escape_value(card.organization)};{escape_value(card.department)}"
    elif card.organization:
        yield f"ORG:{escape_value(card.organization)}"
    for label, text in (("TITLE", card.title), ("NOTE", card.note), ("UID", card.uid), ("BDAY", card.born)):
        if text:
            yield f"{label}:{escape_value(text)}"
    if card.categories:
        yield "CATEGORIES:" + ",".join(escape_value(category) for category in card.categories.split(","))
    if card.url:
        yield f"URL:{''.join(card.url.split())}"

    for email in card.emails:
        yield f"EMAIL;TYPE=INTERNET{_format_types(email.kinds)}:{escape_value(email.value)}"
    for telephone in card.telephones:
        yield f"TEL{_format_types(telephone.kinds)}:{escape_value(telephone.value)}"
    for address in card.addresses:
        locality = (address.city, address.region, address.postcode, address.country)
        parts = (address.box, address.extended, address.street, *locality)
        yield f"ADR{_format_types(address.kinds)}:" + ";".join(escape_value(part) for part in parts)

    for key, text in card.custom_values:
        yield f"{_CUSTOM_PROPERTY}:{escape_value(key)};{escape_value(text)}"
    yield "END:VCARD"


def _format_types(kinds: Iterable[str]) -> str:
    return "".join(f";TYPE={kind}" for kind in kinds)
