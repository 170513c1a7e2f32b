"""Write the sentences of the minutes on what interrupts a meeting: arrivals, departures, handovers and suspensions."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list, format_time
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.minutes.rules.meeting_facts import MovementFact, MovementFactKind, PauseFact
from secretariat.features.meetings.minutes.rules.paragraphs import add_reason
from secretariat.features.meetings.text.meeting_phrases import join_clauses
from secretariat.features.meetings.text.name_formatting import FormattedName, prefix_with_of

_ROLL_CHANGES = {
    MovementFactKind.ENROLLED: N_("{when}, {name} is added to the list of members."),
    MovementFactKind.ADMITTED: N_("{when}, {name} is given the right to vote."),
    MovementFactKind.BARRED: N_("{when}, {name} loses the right to vote."),
}


def format_roll_change(fact: MovementFact, when: str) -> str:
    """Format a correction of the roll with its reason; ``when`` opens the sentence."""
    return add_reason(_(_ROLL_CHANGES[fact.moved], when=when, name=fact.who.text), fact.reason)


def format_movement_sentences(movements: Iterable[MovementFact]) -> tuple[str, ...]:
    """Format one sentence of the minutes per arrival, departure or handover, in order."""
    return tuple(format_movement_sentence(movement) for movement in movements)


def format_movement_sentence(fact: MovementFact) -> str:
    """Format an arrival, departure or handover for the minutes, with its effects on proxies.

    Example: « M. X quitte la séance à 16 h 10 ; le pouvoir de Mme Y devient caduc. »
    """
    if fact.moved in _ROLL_CHANGES:
        return format_roll_change(fact, _("At {hour}", hour=format_time(fact.at)))

    main_clause = _format_main_clause(fact)
    if fact.brought:
        main_clause = ngettext(
            "{arrival}, with the proxy {of_names}",
            "{arrival}, with the proxies {of_names}",
            len(fact.brought),
            arrival=main_clause,
            of_names=format_proxy_givers(fact.brought),
        )

    clauses = [main_clause]
    if fact.fallen_holder is not None:
        clauses.append(_("the proxy given to {holder} ends", holder=fact.fallen_holder.text))
    clauses += _format_proxy_clauses(fact)
    return join_clauses(clauses) + "."


def _format_main_clause(fact: MovementFact) -> str:
    name = fact.who.text
    hour = format_time(fact.at)

    if fact.moved is MovementFactKind.JOINED:
        if fact.is_remote:
            return _("{name} joins the meeting remotely at {hour}", name=name, hour=hour)
        return _("{name} joins the meeting at {hour}", name=name, hour=hour)
    if fact.moved is MovementFactKind.CAME_BACK:
        if fact.is_remote:
            return _("{name} is back in the meeting, remotely, at {hour}", name=name, hour=hour)
        return _("{name} is back in the meeting at {hour}", name=name, hour=hour)
    if fact.moved is MovementFactKind.PASSED:
        if fact.is_remote:
            return _("{name} leaves the room and continues remotely at {hour}", name=name, hour=hour)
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
        return _("At {hour}, {name} takes the chair of the meeting", hour=hour, name=name)
    if fact.moved is MovementFactKind.TOOK_MINUTES:
        return _("At {hour}, {name} takes over the minutes of the meeting", hour=hour, name=name)

    # Only a departure remains.
    if fact.gives_to is not None:
        return _(
            "{name} leaves the meeting at {hour} and gives a proxy to {holder}",
            name=name,
            hour=hour,
            holder=fact.gives_to.text,
        )
    if fact.missed_vote:
        return _("{name} leaves the meeting at {hour} and took no part in the vote", name=name, hour=hour)
    return _("{name} leaves the meeting at {hour}", name=name, hour=hour)


def _format_proxy_clauses(fact: MovementFact) -> list[str]:
    parts = []
    if fact.lapsed:
        parts.append(
            ngettext(
                "the proxy {of_names} lapses",
                "the proxies {of_names} lapse",
                len(fact.lapsed),
                of_names=format_proxy_givers(fact.lapsed),
            )
        )

    if fact.suspended:
        parts.append(
            ngettext(
                "the proxy {of_names} is suspended",
                "the proxies {of_names} are suspended",
                len(fact.suspended),
                of_names=format_proxy_givers(fact.suspended),
            )
        )

    if fact.to_reassign:
        parts.append(
            ngettext(
                "the proxy {of_names} needs another holder",
                "the proxies {of_names} need another holder",
                len(fact.to_reassign),
                of_names=format_proxy_givers(fact.to_reassign),
            )
        )

    if fact.resumed:
        parts.append(
            ngettext(
                "the proxy {of_names} counts again",
                "the proxies {of_names} count again",
                len(fact.resumed),
                of_names=format_proxy_givers(fact.resumed),
            )
        )
    return parts


def format_proxy_givers(people: Sequence[FormattedName]) -> str:
    """Join names with the preposition « de »: « de Mme A et de M. B »."""
    return format_list([prefix_with_of(person.text) for person in people])


def format_suspension(pause: PauseFact) -> str:
    """Format the minutes' sentence on when the meeting was suspended and resumed."""
    if pause.to_at is None:
        return _("The meeting is suspended at {hour}.", hour=format_time(pause.from_at))
    return _(
        "The meeting, suspended at {hour}, resumes at {until}.",
        hour=format_time(pause.from_at),
        until=format_time(pause.to_at),
    )
