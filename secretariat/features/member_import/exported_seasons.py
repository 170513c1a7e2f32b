"""Recognise what our own export wrote about a season, which must not replace the choices made for another."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from sqlalchemy.orm import Session

from secretariat.core.i18n import document_language
from secretariat.features.association.queries import load_currency, load_year_starting_in
from secretariat.features.members.fields.export_headers import get_season_headers
from secretariat.features.members.queries.dues_options import load_activity_names, load_rate_names
from secretariat.features.members.queries.season_members import load_season_members
from secretariat.features.members.text import format_discount


class ExportedCells(NamedTuple):
    rate: str = ""
    activities: str = ""
    discount: str = ""


@document_language()
def load_exported_cells(
    session: Session, headers: Sequence[str], lines: Mapping[int, Sequence[str]], named_year: int | None
) -> dict[int, ExportedCells]:
    """Load what an export writes for the season of each line; both mappings are by party id.

    The result is empty for another kind of file, or if the user imports it for another season. ``named_year`` is the
    starting year of the season that she named.
    """
    if not set(get_season_headers()) <= set(headers):
        return {}

    position = headers.index(get_season_headers()[0])
    ids_by_year: dict[int, list[int]] = {}
    for party_id, cells in lines.items():
        start = cells[position][:4]
        if start.isdecimal() and start.startswith("20") and named_year in (None, int(start)):
            ids_by_year.setdefault(int(start), []).append(party_id)

    rates = load_rate_names(session)
    activities = load_activity_names(session)
    currency = load_currency(session)
    exported = {}
    for year, party_ids in ids_by_year.items():
        season = load_year_starting_in(session, year)
        for party_id, member in load_season_members(session, year, party_ids).items():
            exported[party_id] = ExportedCells(
                rate=rates[member.category_id],
                activities=", ".join(member.name_activities(activities).values()),
                discount=" ".join(format_discount(member.discount, currency, season).split()),
            )
    return exported
