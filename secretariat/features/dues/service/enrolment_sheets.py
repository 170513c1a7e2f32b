"""Prepare the paper enrolment sheets, and remember their custom fields and the association's own text."""

from __future__ import annotations

from collections.abc import Collection

from secretariat.core.i18n import N_
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import load_association
from secretariat.features.dues.documents.enrolment_sheets import BLANK_ORGANISATION, BLANK_PERSON
from secretariat.features.dues.queries.enrolment_sheets import (
    load_season_party_ids,
    load_sheet_members,
    load_sheet_offer,
)
from secretariat.features.dues.queries.season_periods import find_open_next_season, load_period
from secretariat.features.dues.rows.enrolment_sheets import SheetAudience, SheetMember, SheetsDraft
from secretariat.features.members.models import CustomField
from secretariat.features.members.rules.extra_fields import SheetUse


class EnrolmentSheetService(BaseService):
    """The service of « Fiche d'inscription »."""

    def draft(self, year: int | None = None, chosen_ids: Collection[int] = ()) -> SheetsDraft:
        """Load the sheets of the season that starts in ``year``; by default the next one if it is open, or this one.

        The draft lists only the audiences that have a sheet.
        """
        with self._store.read() as unit:
            session = unit.session
            today = self._today(unit)
            seasons = filter(None, (load_period(session, today), find_open_next_season(session, today)))
            labels = {season.year: season.label for season in seasons}
            offer = load_sheet_offer(session, today, year or max(labels))

            member_ids, to_renew_ids = load_season_party_ids(session, today, offer.season.year)
            members = load_sheet_members(session, today, offer.season, {*member_ids, *chosen_ids})

        def keep(party_ids: Collection[int]) -> tuple[SheetMember, ...]:
            return tuple(member for party_id, member in members.items() if party_id in party_ids)

        kind = offer.association.member_kind
        audiences = {
            SheetAudience.CHOSEN: keep(set(chosen_ids)),
            SheetAudience.TO_RENEW: keep(to_renew_ids),
            SheetAudience.EVERYBODY: keep(member_ids),
            SheetAudience.BLANK_ORGANISATION: (BLANK_ORGANISATION,) if kind.has_organisations else (),
            SheetAudience.BLANK_PERSON: (BLANK_PERSON,) if kind.has_persons else (),
        }
        return SheetsDraft(
            offer=offer,
            season_labels=labels,
            members={audience: sheets for audience, sheets in audiences.items() if sheets},
        )

    def use_field(self, field_id: int, use: SheetUse | None) -> None:
        """Choose what all sheets do with a custom field; None leaves it out."""
        with self._store.write(N_("Fields of the enrolment sheet changed")) as unit:
            unit.get(CustomField, field_id).sheet_use = use

    def save_own_text(self, text: str) -> None:
        """Save the text that all sheets print above the signature; an empty one removes it."""
        with self._store.write(N_("Text of the enrolment sheet changed")) as unit:
            load_association(unit.session).sheet_text = text.strip()
