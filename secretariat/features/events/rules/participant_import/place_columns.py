"""Tell at which of an event's prices a column counts its places, from its title or from the user's answer."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from secretariat.core.i18n import _
from secretariat.core.text_normalization import split_words
from secretariat.features.events.rules.participant_import.fields import (
    COUNT_COLUMNS,
    PARTICIPANT_FIELDS,
    ParticipantColumn,
)
from secretariat.features.events.rules.tickets import EventPrices
from secretariat.importing.figure_columns import FigureMeaning

PRICE_SEPARATOR = ":"
"""In an answer such as « quantity:Enfant », what precedes the ticket type. That of the usual price is empty."""

_COUNT_WORDS = frozenset({"nombre", "nbre", "nbr", "nb", "de", "d", "place", "repa"})
_AGE_WORDS = frozenset({"an", "moin", "plu", "a", "et", "jusqu", "partir"})
_AGE_GROUPS = (frozenset({"adulte"}), frozenset({"enfant"}))


def _find_subject(title: str) -> frozenset[str]:
    return frozenset(word.removesuffix("s") for word in split_words(title)) - _COUNT_WORDS


def _remove_ages(subject: frozenset[str]) -> frozenset[str]:
    if "an" not in subject:
        return subject
    return frozenset(word for word in subject - _AGE_WORDS if not word.isdecimal())


# A title made of these words counts adults, or people of any kind.
_USUAL_PRICE_WORDS = _find_subject("adultes ad pers accompagné accompagnée e viendrez").union(
    *(_find_subject(header) for field in PARTICIPANT_FIELDS if field.key in COUNT_COLUMNS for header in field.headers)
)


def is_group_title(header: str, prices: EventPrices) -> bool:
    """Return whether a title names an age group or a ticket type, as « Enfants (-12 ans) » does."""
    types = [_find_subject(choice.name) for choice in prices.ticket_types]
    subject = _find_subject(header)
    return subject in types or _remove_ages(subject) in (*_AGE_GROUPS, *filter(None, map(_remove_ages, types)))


def find_titled_prices(headers: Mapping[int, str], prices: EventPrices) -> dict[int, str]:
    """Return by position the ticket type of the columns of places whose title tells it; empty for the usual price."""
    subjects = {position: _find_subject(header) for position, header in headers.items()}
    groups = list(map(_remove_ages, subjects.values()))
    types = {_find_subject(choice.name): choice.name for choice in prices.ticket_types}

    type_names = {}
    for position, subject in subjects.items():
        group = _remove_ages(subject)
        similar = [other for other in types if _remove_ages(other) == group]
        # Ages may be left out of one of the two names, unless they are what tells two columns or two types apart.
        is_only_match = len(similar) == 1 and groups.count(group) == 1 and group in (subject, *similar)
        if subject in types:
            type_names[position] = types[subject]
        elif group and is_only_match:
            type_names[position] = types[similar[0]]
        elif subject <= _USUAL_PRICE_WORDS:
            type_names[position] = ""
    return type_names


def find_answered_prices(answers: Mapping[int, str], prices: EventPrices) -> dict[int, str]:
    """Return by position the ticket types that answers name. One remembered from another event may name none here."""
    type_names = {}
    for position, key in answers.items():
        _role, separator, name = key.partition(PRICE_SEPARATOR)
        if ticket_type := prices.find_ticket_type(name):
            type_names[position] = ticket_type.name
        elif separator and not name:
            type_names[position] = ""
    return type_names


def build_count_key(role: ParticipantColumn, ticket_type: str, prices: EventPrices) -> str:
    """Return the answer that says that a column counts places of a ticket type."""
    return f"{role.value}{PRICE_SEPARATOR}{ticket_type}" if prices.ticket_types else role.value


def iter_count_meanings(prices: EventPrices) -> Iterator[FigureMeaning]:
    """Yield what a column of people can be: places or companions, at each of the event's prices."""
    for role in COUNT_COLUMNS:
        if not prices.ticket_types:
            yield FigureMeaning(role.value, role.label, is_count=True)
            continue
        for name in ("", *(choice.name for choice in prices.ticket_types)):
            yield FigureMeaning(build_count_key(role, name, prices), _format_count_title(role, name), is_count=True)


def _format_count_title(role: ParticipantColumn, ticket_type: str) -> str:
    if role is ParticipantColumn.QUANTITY:
        return _("Places at the price “{name}”", name=ticket_type) if ticket_type else _("Places at the usual price")
    if ticket_type:
        return _("Companions at the price “{name}”", name=ticket_type)
    return _("Companions at the usual price")
