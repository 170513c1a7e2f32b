"""The sentence that is proposed under each card: the first that applies, only what is counted, never a cause."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from fractions import Fraction

from secretariat.base import formats
from secretariat.base.formats import number
from secretariat.base.i18n import _, language, ngettext
from secretariat.reports.phrases import asides, basis_text, kind_in_sentence, value_text
from secretariat.reports.rows import Figure, Report
from secretariat.reports.rules import SHARED_OUT, Card

_NO_PLACE = (":guests", ":outside", ":unknown")
_NUMBER = re.compile(r"\d+(?:[ ,.]\d+)*(?: h(?: \d\d)?\b)?")
_MOST_PRESENT, _MOST_LEVEL = 10, 3


def proposed(report: Report, card: Card) -> str:
    """It names nobody; empty where there is nothing to say."""
    figures = report.of(card)
    if card is Card.HEAD or not any(figure.value for figure in figures):
        return ""
    said = _OWN.get(card, _largest)(report, figures)
    return said[:1].upper() + said[1:]


def is_outdated(report: Report, card: Card) -> bool:
    """Whether a draft's typed sentence has the words of a proposed one, and other numbers than it has today."""
    said = report.sentences.get(card)
    if said is None or not said.is_typed or report.frozen_on is not None:
        return False
    typed, fresh = (" ".join(text.split()) for text in (said.text, proposed(report, card)))
    return any(
        _NUMBER.sub("#", part) in _NUMBER.sub("#", typed) and part not in typed
        for part in fresh.rstrip(".").split(". ")
    )


def _gain(figure: Figure) -> int:
    return 0 if figure.before is None else figure.value - figure.before


def _participations(count: int) -> str:
    return ngettext("{count} participation", "{count} participations", count, shown=number(count))


def _members(count: int) -> str:
    return ngettext("{count} member", "{count} members", count, shown=number(count))


def _in_sentence(figure: Figure) -> str:
    """A month has no capital in French."""
    return figure.name.lower() if figure.indicator.card is Card.MONTHS and language() == "fr" else figure.name


def _largest(report: Report, figures: Sequence[Figure]) -> str:
    card, top = figures[0].indicator.card, max(figure.value for figure in figures)
    firsts = [figure for figure in figures if figure.value == top]
    said = value_text(report, firsts[0])
    if card in SHARED_OUT:
        said = f"{_members(top)}, {asides(card, tuple(figures))[figures.index(firsts[0])]}"
    elif card is Card.DOMAINS:
        said = _members(top)
    elif card in (Card.AREAS, Card.MONTHS):
        said = _participations(top)
    elif card is Card.JOBS:
        said = ngettext("{count} job represented", "{count} jobs represented", top, shown=number(top))
    names = ", ".join(_in_sentence(figure) for figure in firsts)
    if len(firsts) > _MOST_LEVEL:
        return ""
    if len(firsts) > 1:
        return _("Level in first place: {names} ({figure}).", names=names, figure=said)
    return _("In first place: {name} ({figure}).", name=names, figure=said)


def _kinds(report: Report, figures: Sequence[Figure]) -> str:
    up, down = max(figures, key=_gain), min(figures, key=_gain)
    parts = []
    if _gain(up) > 0:
        parts.append(
            _("{kinds} gain {participations}", kinds=kind_in_sentence(up), participations=_participations(_gain(up)))
        )
    if _gain(down) < 0:
        said = _(
            "{kinds} lose {participations}", kinds=kind_in_sentence(down), participations=_participations(-_gain(down))
        )
        if (fewer := (down.before_aside or 0) - (down.aside or 0)) > 0:
            said += " " + ngettext("for one event fewer", "for {count} events fewer", fewer)
        parts.append(said)
    if len(parts) == 2:
        return _("{one}; {other}.", one=parts[0], other=parts[1])
    return (
        f"{parts[0]}."
        if parts
        else _(
            "{kinds} gather most: {participations}.",
            kinds=kind_in_sentence(figures[0]),
            participations=_participations(figures[0].value),
        )
    )


def _areas(report: Report, figures: Sequence[Figure]) -> str:
    places = [figure for figure in figures if not figure.key.endswith(_NO_PLACE)]
    if places and _gain(up := max(places, key=_gain)) > 0:
        return _(
            "Largest rise: {place}, with {participations} more than in {year}.",
            place=up.name,
            participations=_participations(_gain(up)),
            year=report.compared_label,
        )
    return _largest(report, figures)


def _firms(report: Report, figures: Sequence[Figure]) -> str:
    if sum(figure.value > 0 for figure in figures) <= _MOST_PRESENT:
        return _(
            "The members count {participations} in all.",
            participations=_participations(sum(figure.value for figure in figures)),
        )
    share = Fraction(sum(figure.value for figure in figures[:_MOST_PRESENT]), report.value("participations"))
    return _("The ten members who come most make {share} of the participations.", share=formats.percent(share))


def _comers(report: Report, figures: Sequence[Figure]) -> str:
    never = figures[0]
    said = _("Every member came once at least")
    if never.value:
        said = ngettext("{count} member never came", "{count} members never came", never.value)
    if not never.before:
        return f"{said}."
    if never.value:
        before = ngettext(
            "there was {count} in {year}", "there were {count} in {year}", never.before, year=report.compared_label
        )
    else:
        before = ngettext(
            "{count} had not come in {year}", "{count} had not come in {year}", never.before, year=report.compared_label
        )
    return _("{one}; {other}.", one=said, other=before)


def _network(report: Report, _figures: Sequence[Figure]) -> str:
    """« En 2026, le réseau a réuni 184 adhérents, 8 de plus qu'en 2025. Ils emploient… »"""
    members, jobs = report.get("members"), report.get("jobs")
    assert members is not None
    said = _("In {year}, the network gathered {members}", year=report.label, members=_members(members.value))
    if (gain := _gain(members)) > 0:
        said += ", " + _("{count} more than in {year}", count=number(gain), year=report.compared_label)
    elif gain:
        said += ", " + _("{count} fewer than in {year}", count=number(-gain), year=report.compared_label)
    if jobs is None or not jobs.value:
        return f"{said}."
    if jobs.aside == members.value:
        return f"{said}. " + ngettext(
            "They employ {count} person (on {day}).",
            "They employ {count} people (on {day}).",
            jobs.value,
            shown=number(jobs.value),
            day=formats.date_text(report.span.last_on),
        )
    return f"{said}. " + ngettext(
        "They employ {count} person ({basis}, on {day}).",
        "They employ {count} people ({basis}, on {day}).",
        jobs.value,
        shown=number(jobs.value),
        basis=basis_text(report, jobs),
        day=formats.date_text(report.span.last_on),
    )


def _years(_report: Report, figures: Sequence[Figure]) -> str:
    return _(
        "From {first} in {since} to {last} in {year}.",
        first=_members(figures[0].value),
        since=figures[0].name,
        last=number(figures[-1].value),
        year=figures[-1].name,
    )


def _audience(report: Report, _figures: Sequence[Figure]) -> str:
    if not (people := report.value("people")):
        return ""
    return ngettext(
        "{count} person came once at least.",
        "{count} different people came once at least.",
        people,
        shown=number(people),
    )


def _done(report: Report, _figures: Sequence[Figure]) -> str:
    hours = report.get("hours")
    return _("Time given without pay: {hours}.", hours=value_text(report, hours)) if hours and hours.value else ""


def _bodies(report: Report, _figures: Sequence[Figure]) -> str:
    sittings, adopted = report.value("sittings"), report.value("resolutions")
    said = ngettext("The bodies held {count} sitting", "The bodies held {count} sittings", sittings)
    if adopted:
        said += " " + ngettext("and adopted {count} resolution", "and adopted {count} resolutions", adopted)
    return f"{said}."


def _money(report: Report, _figures: Sequence[Figure]) -> str:
    rate = report.get("collection")
    if rate is None or not rate.whole:
        return ""
    return _(
        "{share} of the dues that were called had come in on {day}.",
        share=value_text(report, rate),
        day=formats.date_text(report.span.last_on),
    )


_OWN: dict[Card, Callable[[Report, Sequence[Figure]], str]] = {
    Card.KINDS: _kinds,
    Card.AREAS: _areas,
    Card.FIRMS: _firms,
    Card.COMERS: _comers,
    Card.MEMBERS: _network,
    Card.YEARS: _years,
    Card.AUDIENCE: _audience,
    Card.NETWORK: _done,
    Card.BODIES: _bodies,
    Card.MONEY: _money,
}
