"""Offer the current and former members in a name picker."""

from collections.abc import Iterable

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.name_matching import NameChoice
from secretariat.features.members.rows import PayerRow
from secretariat.ui.widgets.name_picker import NamePicker


def format_payer_label(payer: PayerRow) -> str:
    """Format a member's name and number, such as « Nacelle · 0003 », noting if it has left."""
    left = pgettext("member", "has left") if payer.has_left else ""
    return join_details(payer.name, payer.number, left)


def describe_payer(payer: PayerRow) -> NameChoice[int]:
    label = format_payer_label(payer)
    return NameChoice(payer.party_id, payer.name, label, payer.number, payer.people, payer.search_key, payer.details)


def build_payer_picker(payers: Iterable[PayerRow] = ()) -> NamePicker[int]:
    """Build a picker whose value is a member's party id."""
    return NamePicker(map(describe_payer, payers), hint=_("Name or number"))
