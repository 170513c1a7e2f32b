"""The order of the people of an event on paper."""

from __future__ import annotations

from secretariat.base.text import fold
from secretariat.events.rows import RegistrationRow
from secretariat.members.rules.names import split_full_name


def family_first(row: RegistrationRow) -> tuple[str, str]:
    """The key that puts people in the order of their family names."""
    is_organisation = row.person_id is None and row.organisation_id is not None and not row.organisation_name
    if row.sort_key or is_organisation:
        return row.sort_key or fold(row.name), row.search_key
    name = split_full_name(row.name)
    return fold(f"{name.last_name} {name.first_name}"), row.search_key
