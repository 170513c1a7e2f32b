"""Select and print membership cards."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from pathlib import Path

from sqlalchemy import select

from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.progress import Progress
from secretariat.core.signed_qr_codes import build_card_code
from secretariat.core.structs import Struct
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.models import Association
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.members.membership_card_pdf import DEFAULT_CARD_SHEET, CardIssuer, MembershipCard, write_cards
from secretariat.features.members.queries.card_fields import MAX_CARD_FIELDS
from secretariat.features.members.queries.membership_cards import load_cards_draft, load_default_card_ids
from secretariat.features.members.rows import CardRow, CardsDraft
from secretariat.features.members.rules.members import get_category_title


@document_language()
def build_card_issuer(draft: CardsDraft) -> CardIssuer:
    """Build the association details printed on membership cards."""
    association = draft.association
    return copy_fields(CardIssuer, association, logo=draft.logo, accent=association.colour)


@document_language()
def build_membership_card(draft: CardsDraft, row: CardRow) -> MembershipCard:
    """Build one membership card, with the code that is scanned at check-in (CARD-2)."""
    member_kind = draft.association.member_kind
    college = row.college if member_kind.has_organisations else ""
    return copy_fields(
        MembershipCard,
        row,
        group_label=_("College") if college else get_category_title(member_kind),
        group=college or row.category,
        valid_until_text=_("Valid until {date}", date=format_short_date(row.valid_until)),
        token=build_card_code(draft.association.card_key, row.number, row.valid_until),
    )


class PrintedCards(Struct, frozen=True, kw_only=True):
    """Hold the number of cards and pages printed."""

    cards: int
    pages: int


class CardsService(BaseService):
    """Produce membership cards. Printing does not change any data."""

    def draft(
        self,
        *,
        year: int | None = None,
        party_ids: Collection[int] | None = None,
        listed_ids: Collection[int] | None = None,
        with_contacts: bool = False,
    ) -> CardsDraft:
        """Load one card per member, sorted by name, or one per contact if ``with_contacts``.

        ``year`` is the season's starting year (default: the current season). Without ``party_ids``, the cards are for
        those enrolled in that season, or for all current members if nobody is; ``listed_ids`` narrows that default.
        """
        with self._store.read() as unit:
            association = association_queries.load_association_detail(unit.session)
            today = self._store.clock.today(association.time_zone)
            day = today if year is None else _compute_season_start(association, year)

            if party_ids is None:
                default_ids = load_default_card_ids(unit.session, day)
                party_ids = default_ids if listed_ids is None else default_ids.intersection(listed_ids)
            return load_cards_draft(unit.session, day, party_ids, with_contacts=with_contacts)

    def choose_fields(self, keys: Sequence[str]) -> None:
        """Choose the fields printed on all cards: the first two distinct keys, from ``CardsDraft.field_titles``."""
        with self._store.write(N_("Fields of the membership card changed")) as unit:
            association = unit.session.scalars(select(Association)).one()
            association.card_fields = list(dict.fromkeys(keys))[:MAX_CARD_FIELDS]

    @document_language()
    def print_cards(
        self,
        draft: CardsDraft,
        target: Path,
        *,
        sheet: str = DEFAULT_CARD_SHEET,
        start_cell: int = 1,
        offset_mm: tuple[float, float] = (0.0, 0.0),
        progress: Progress | None = None,
    ) -> PrintedCards:
        """Write the membership cards to a PDF, and return the card and page counts.

        Raises the same errors as ``write_cards``.

        Args:
            sheet: Product code of the pre-cut card sheet.
            start_cell: First cell to use on the first sheet, from 1.
            offset_mm: Printer alignment correction.
        """
        cards = [build_membership_card(draft, row) for row in draft.cards]
        pages = write_cards(
            target,
            build_card_issuer(draft),
            cards,
            sheet=sheet,
            start_cell=start_cell,
            offset_mm=offset_mm,
            progress=progress,
        )
        return PrintedCards(cards=len(cards), pages=pages)


def _compute_season_start(association: AssociationDetail, year: int) -> date:
    month = association.year_start_month if association.year_kind is MembershipYearKind.FIXED else 1
    return date(year, month, 1)
