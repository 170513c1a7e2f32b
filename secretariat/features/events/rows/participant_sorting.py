"""Sort the participants of an event for printed lists."""

from __future__ import annotations

from secretariat.core.text_normalization import normalize
from secretariat.features.events.rows import RegistrationRow
from secretariat.features.members.rules.name_parsing import split_full_name


def last_name_sort_key(row: RegistrationRow) -> tuple[str, str]:
    """Return the key that sorts registrations by last name."""
    is_organisation = row.person_id is None and row.organisation_id is not None and not row.organisation_name
    if row.sort_key or is_organisation:
        return row.sort_key or normalize(row.name), row.search_key
    name = split_full_name(row.name)
    return normalize(f"{name.last_name} {name.first_name}"), row.search_key
