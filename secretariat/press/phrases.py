"""What is said to the press and of it."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from zoneinfo import ZoneInfo

from secretariat.base.formats import date_and_time, date_text, enumeration, number, time_text
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.text import bare, said_once
from secretariat.mailing.phrases.fields import with_common
from secretariat.mailing.phrases.wordings import MergeField, Origin, Place, WordingKind
from secretariat.press.rows import CoverageRow, Figures, ReleaseRow

TEXT = Place(mark="[communiqué]", label=N_("The press release"), origin=N_("Taken from the press release"))
_FIELDS = with_common(
    {
        "release": MergeField(label=N_("Title of the release")),
        "embargo": MergeField(
            label=N_("End of the embargo"), if_so=N_("there is an embargo"), if_not=N_("there is no embargo")
        ),
    },
    Origin.PRESS,
)
RELEASE = WordingKind(name="press_release", label=N_("Press release"), fields=_FIELDS, places=(TEXT,))
WORDINGS = (RELEASE,)
_PARIS, _NOUMEA = "Europe/Paris", "Pacific/Noumea"


def _city(zone: object) -> str:
    return "Nouméa" if str(zone) == _NOUMEA else str(zone).rpartition("/")[2].replace("_", " ")


def embargo_words(at: datetime) -> str:
    """« mardi 9 mars 2027 à 6 h, heure de Paris »; from elsewhere the hour of Paris is added (NET-74)."""
    said = _("{moment}, {city} time", moment=date_and_time(at.date(), at.time()), city=_city(at.tzinfo))
    return said if str(at.tzinfo) == _PARIS else f"{said} ({elsewhere(at, _PARIS)})"


def elsewhere(at: datetime, zone: str) -> str:
    """« 16 h à Nouméa », with the day where that is another one (TV-NET-12)."""
    there = at.astimezone(ZoneInfo(zone))
    hour = time_text(there.time()) if there.date() == at.date() else date_and_time(there.date(), there.time())
    return _("{hour} in {city}", hour=hour, city=_city(zone))


def coverage_words(rows: Collection[CoverageRow]) -> str:
    """« 3 retombées · 1 dépêche »."""
    said = ngettext("{count} press mention", "{count} press mentions", len(rows))
    dispatches = len({bare(each.dispatch) for each in rows if each.dispatch})
    return " · ".join((said, ngettext("{count} dispatch", "{count} dispatches", dispatches))) if dispatches else said


def figures_words(name: str, figures: Figures, *, is_caledonian: bool, is_past: bool = False) -> str:
    """The association on a day in one sentence or two, which always name that day (NET-3); nothing of what is 0."""
    members = ngettext("{number} member", "{number} members", figures.members, number=number(figures.members))
    areas = (
        ngettext("in {count} province", "in {count} provinces", figures.areas)
        if is_caledonian
        else ngettext("in {count} département", "in {count} départements", figures.areas)
    )
    jobs = ngettext("{number} job", "{number} jobs", figures.jobs, number=number(figures.jobs))
    gathered = " ".join(
        filter(None, (enumeration([members, *[jobs] * bool(figures.jobs)]), areas * bool(figures.areas)))
    )
    said = (
        _("On {date}, the association {name} stood for {what}.")
        if is_past
        else _("On {date}, the association {name} stands for {what}.")
    )
    said = said.format(date=date_text(figures.on), name=name, what=gathered)
    events = ngettext(
        "It held {count} event in {year}.", "It held {count} events in {year}.", figures.events, year=figures.year
    )
    return said_once(f"{said} {events}" if figures.events else said)


def unapproved_words(release: ReleaseRow) -> str:
    """What keeps a release from leaving (NET-72); nothing when it may."""
    if release.is_quote_approved or not release.quote:
        return ""
    return _("The quotation is not approved yet: ask its author, then tick that in the release.")
