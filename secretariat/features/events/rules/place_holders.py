"""Say how a place names the person who holds it, whether a form or a list registers her."""

from typing import Any

from secretariat.core.text_normalization import capitalize_name, collapse_spaces, name_key


def build_holder_values(name: str, organisation_name: str, email: str, note: str = "") -> dict[str, Any]:
    """Build the column values of a registration that name its holder."""
    name = capitalize_name(collapse_spaces(name))
    # An organisation without a contact registers under its own name: do not repeat that name.
    is_own_name = name_key(organisation_name) == name_key(name)
    return {
        "name": name,
        "folded_name": name_key(name),
        "organisation_name": "" if is_own_name else collapse_spaces(organisation_name),
        "email": collapse_spaces(email),
        "note": collapse_spaces(note),
    }
