"""Write the minutes' sentences on arrivals, departures and their effects on proxies (TV-AG-03)."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list, format_time
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.minutes.rules.meeting_facts import MovementFact, MovementFactKind
from secretariat.features.meetings.minutes.rules.name_formatting import FormattedName, prefix_with_of
from secretariat.features.meetings.text import join_clauses


def format_movement_sentences(movements: Iterable[MovementFact]) -> tuple[str, ...]:
    """Format one sentence of the minutes per arrival, departure or handover, in order."""
    return tuple(format_movement_sentence(movement) for movement in movements)


def format_movement_sentence(fact: MovementFact) -> str:
    """Format an arrival, departure or handover for the minutes, with its effects on proxies.

    Example: « M. X quitte la séance à 16 h 10 ; le pouvoir de Mme Y devient caduc. »
    """
    parts = [_format_main_clause(fact)]
    if fact.brought:
        parts[0] = ngettext(
            "{arrival}, with the proxy {of_names}",
            "{arrival}, with the proxies {of_names}",
            len(fact.brought),
            arrival=parts[0],
            of_names=_format_givers(fact.brought),
        )
    if fact.fallen_holder is not None:
        parts.append(_("the proxy given to {holder} falls", holder=fact.fallen_holder.text))
    parts += _format_proxy_clauses(fact)
    return join_clauses(parts) + "."


def _format_main_clause(fact: MovementFact) -> str:
    name, hour = fact.who.text, format_time(fact.at)
    if fact.moved is MovementFactKind.JOINED:
        if fact.is_remote:
            return _("{name} joins the sitting remotely at {hour}", name=name, hour=hour)
        return _("{name} joins the sitting at {hour}", name=name, hour=hour)
    if fact.moved is MovementFactKind.CAME_BACK:
        if fact.is_remote:
            return _("{name} is back in the sitting, remotely, at {hour}", name=name, hour=hour)
        return _("{name} is back in the sitting at {hour}", name=name, hour=hour)
    if fact.moved is MovementFactKind.PASSED:
        if fact.is_remote:
            return _("{name} leaves the room and goes on remotely at {hour}", name=name, hour=hour)
        return _("{name}, who was remote, comes into the room at {hour}", name=name, hour=hour)
    if fact.moved is MovementFactKind.GAVE and fact.gives_to is not None:
        return _("{name} gives a proxy to {holder} at {hour}", name=name, holder=fact.gives_to.text, hour=hour)
    if fact.moved is MovementFactKind.RECEIVED and fact.gives_to is not None:
        clause = _(
            "the proxy {of_name} is handed to {holder} at {hour}",
            of_name=prefix_with_of(name),
            holder=fact.gives_to.text,
            hour=hour,
        )
        return capitalise_first(clause)
    if fact.moved is MovementFactKind.TOOK_CHAIR:
        return _("At {hour}, {name} takes the chair of the sitting", hour=hour, name=name)
    if fact.moved is MovementFactKind.TOOK_MINUTES:
        return _("At {hour}, {name} takes over the minutes of the sitting", hour=hour, name=name)
    if fact.gives_to is not None:
        return _(
            "{name} leaves the sitting at {hour} and gives a proxy to {holder}",
            name=name,
            hour=hour,
            holder=fact.gives_to.text,
        )
    if fact.missed_vote:
        return _("{name} leaves the sitting at {hour} and took no part in the vote", name=name, hour=hour)
    return _("{name} leaves the sitting at {hour}", name=name, hour=hour)


def _format_proxy_clauses(fact: MovementFact) -> list[str]:
    parts = []
    if fact.lapsed:
        parts.append(
            ngettext(
                "the proxy {of_names} lapses",
                "the proxies {of_names} lapse",
                len(fact.lapsed),
                of_names=_format_givers(fact.lapsed),
            )
        )
    if fact.suspended:
        parts.append(
            ngettext(
                "the proxy {of_names} is suspended",
                "the proxies {of_names} are suspended",
                len(fact.suspended),
                of_names=_format_givers(fact.suspended),
            )
        )
    if fact.to_reassign:
        parts.append(
            ngettext(
                "the proxy {of_names} waits for another holder",
                "the proxies {of_names} wait for another holder",
                len(fact.to_reassign),
                of_names=_format_givers(fact.to_reassign),
            )
        )
    if fact.resumed:
        parts.append(
            ngettext(
                "the proxy {of_names} counts again",
                "the proxies {of_names} count again",
                len(fact.resumed),
                of_names=_format_givers(fact.resumed),
            )
        )
    return parts


def _format_givers(people: Sequence[FormattedName]) -> str:
    """Join names with the preposition « de »: « de Mme A et de M. B »."""
    return format_list([prefix_with_of(person.text) for person in people])
