"""Offer the dates of signatures as filters of the list of members."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from secretariat.core.i18n import _
from secretariat.features.charters.rows import (
    CharterRow,
)
from secretariat.features.charters.rules import CharterKind
from secretariat.hookspecs.members_tab import MemberDateField


def build_date_fields(charters: Iterable[tuple[CharterRow, dict[int, date]]]) -> list[MemberDateField]:
    """Offer to member lists the latest signature of any charter, manifestos aside, then the signature of each text."""
    latest: dict[int, date] = {}
    fields = [MemberDateField("charter", _("Charter signed on"), latest)]
    for charter, dates in charters:
        fields.append(MemberDateField(f"charter.{charter.id}", _("Signature of “{title}”", title=charter.title), dates))
        if charter.kind is CharterKind.CHARTER:
            latest |= {party_id: max(day, latest.get(party_id, day)) for party_id, day in dates.items()}
    return fields
