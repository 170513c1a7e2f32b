"""Format embargoes, key figures and coverage counts, and define the release template."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime, tzinfo
from zoneinfo import ZoneInfo

from secretariat.core.french_wording import drop_repeated_association
from secretariat.core.i18n import N_, _, document_language, ngettext
from secretariat.core.locale_formatting import (
    format_date,
    format_date_and_time,
    format_list,
    format_number,
    format_time,
)
from secretariat.core.text_normalization import name_key
from secretariat.features.mail.text.merge_fields import add_common_fields
from secretariat.features.mail.text.template_types import MergeField, MergeFieldOrigin, Placeholder, TemplateType
from secretariat.features.press.rows import CoverageRow, PressFigures, ReleaseRow

RELEASE_PLACEHOLDER = Placeholder(
    mark="[communiqué]", label=N_("The press release"), origin=N_("Taken from the press release")
)
_FIELDS = add_common_fields(
    {
        "release": MergeField(label=N_("Title of the release")),
        "embargo": MergeField(
            label=N_("End of the embargo"), if_so=N_("there is an embargo"), if_not=N_("there is no embargo")
        ),
    },
    MergeFieldOrigin.PRESS,
)
RELEASE = TemplateType(
    name="press_release", label=N_("Press release"), fields=_FIELDS, placeholders=(RELEASE_PLACEHOLDER,)
)
TEMPLATES = (RELEASE,)

_PARIS = "Europe/Paris"
_NOUMEA = "Pacific/Noumea"


def _get_zone_city(zone: tzinfo | str | None) -> str:
    """Return the city after which a time zone is named: « Paris » for ``Europe/Paris``."""
    if str(zone) == _NOUMEA:
        return "Nouméa"
    _region, _slash, city = str(zone).rpartition("/")
    return city.replace("_", " ")


def format_embargo(ends_at: datetime) -> str:
    """Format the end of an embargo: « mardi 9 mars 2027 à 6 h, heure de Paris ».

    In another time zone, Paris time is appended (NET-74).
    """
    text = _(
        "{moment}, {city} time",
        moment=format_date_and_time(ends_at.date(), ends_at.time()),
        city=_get_zone_city(ends_at.tzinfo),
    )
    return text if str(ends_at.tzinfo) == _PARIS else f"{text} ({format_time_in_zone(ends_at, _PARIS)})"


def format_time_in_zone(instant: datetime, zone: str) -> str:
    """Format a time in another zone (« 16 h à Nouméa »), with the date if it differs."""
    local = instant.astimezone(ZoneInfo(zone))
    if local.date() == instant.date():
        hour = format_time(local.time())
    else:
        hour = format_date_and_time(local.date(), local.time())
    return _("{hour} in {city}", hour=hour, city=_get_zone_city(zone))


def format_coverage_counts(rows: Collection[CoverageRow]) -> str:
    """Count press mentions and distinct agency dispatches: « 3 retombées · 1 dépêche »."""
    text = ngettext("{count} press mention", "{count} press mentions", len(rows))
    dispatches = len({name_key(row.dispatch) for row in rows if row.dispatch})
    if not dispatches:
        return text
    return " · ".join((text, ngettext("{count} agency story", "{count} agency stories", dispatches)))


@document_language()
def format_press_figures(name: str, figures: PressFigures, *, is_caledonian: bool, is_past: bool = False) -> str:
    """Describe the association's key figures in dated sentences (NET-3), omitting zero counts."""
    if is_past:
        template = _("On {date}, the association {name} represented {what}.")
    else:
        template = _("As of {date}, the association {name} represents {what}.")
    text = template.format(date=format_date(figures.on), name=name, what=_format_size(figures, is_caledonian))

    if figures.events:
        text += " " + ngettext(
            "It held {count} event in {year}.", "It held {count} events in {year}.", figures.events, year=figures.year
        )
    return drop_repeated_association(text)


def _format_size(figures: PressFigures, is_caledonian: bool) -> str:
    """Give the number of members, then those of jobs and of areas unless they are zero."""
    counts = [ngettext("{number} member", "{number} members", figures.members, number=format_number(figures.members))]
    if figures.jobs:
        counts.append(ngettext("{number} job", "{number} jobs", figures.jobs, number=format_number(figures.jobs)))
    if not figures.areas:
        return format_list(counts)

    if is_caledonian:
        areas = ngettext("in {count} province", "in {count} provinces", figures.areas)
    else:
        areas = ngettext("in {count} département", "in {count} départements", figures.areas)
    return f"{format_list(counts)} {areas}"


def format_quote_warning(release: ReleaseRow) -> str:
    """Return the warning that an unapproved quotation blocks sending (NET-72), or an empty string."""
    if release.is_quote_approved or not release.quote:
        return ""
    return _("The quotation is not approved yet. Ask its author, then tick “The quotation is approved”.")
