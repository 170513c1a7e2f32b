"""Select and print membership cards."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from pathlib import Path

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.progress import Progress
from secretariat.core.signed_qr_codes import build_card_code
from secretariat.core.structs import Struct
from secretariat.db.attachments import store_attachment
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.models import Association
from secretariat.features.association.rows import AssociationDetail, CardDesign
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.association.service import build_image_attachment
from secretariat.features.members.card_content import CardIssuer, CardSides, MembershipCard
from secretariat.features.members.commands import ChangeCardStyle
from secretariat.features.members.membership_card_pdf import DEFAULT_CARD_SHEET, write_cards
from secretariat.features.members.queries.card_fields import MAX_CARD_FIELDS
from secretariat.features.members.queries.membership_cards import load_cards_draft, load_default_card_ids
from secretariat.features.members.rows import CardRow, CardsDraft
from secretariat.features.members.rules.members import get_category_title
from secretariat.pdf.image_reduction import CARD_PICTURE_LIMITS


@document_language()
def build_card_issuer(draft: CardsDraft) -> CardIssuer:
    """Build the association details printed on membership cards."""
    association = draft.association
    return copy_fields(CardIssuer, association, logo=draft.logo, accent=association.colour, style=draft.style)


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


@document_language()
def build_sample_card(draft: CardsDraft) -> MembershipCard:
    """Build the card that shows the designs: the first one, or an example if there is none."""
    if draft.cards:
        return build_membership_card(draft, draft.cards[0])
    return MembershipCard(
        name=_("Member’s name"),
        holder="",
        number="0001",
        group_label="",
        group="",
        year_label=draft.year_label,
        valid_until_text="",
        token=draft.year_label,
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

    def change_style(self, command: ChangeCardStyle) -> None:
        """Change the design or the texts of all cards. Raises ``UserError`` for the design of a missing picture."""
        with self._store.write(N_("Look of the cards changed")) as unit:
            association = association_queries.load_association(unit.session)
            if command.design is CardDesign.PICTURE and association.card_picture_digest is None:
                raise UserError(N_("Choose the background picture first."))

            if command.design is not None:
                association.card_design = command.design
            if command.line is not None:
                association.card_line = command.line
            if command.back_text is not None:
                association.card_back_text = command.back_text
            if command.has_code is not None:
                association.card_has_code = command.has_code

    def set_picture(self, image: bytes | None) -> None:
        """Give cards a picture as their background, or remove it if ``image`` is None. Raises ``InvalidImageError``."""
        attachment = build_image_attachment("card", image, CARD_PICTURE_LIMITS)
        with self._store.write(N_("Look of the cards changed")) as unit:
            association = association_queries.load_association(unit.session)
            if attachment is not None:
                association.card_picture_digest = store_attachment(unit.session, **attachment)
                association.card_design = CardDesign.PICTURE
                return

            association.card_picture_digest = None
            if association.card_design is CardDesign.PICTURE:
                association.card_design = CardDesign.PLAIN

    @document_language()
    def print_cards(
        self,
        draft: CardsDraft,
        target: Path,
        *,
        sheet: str = DEFAULT_CARD_SHEET,
        start_cell: int = 1,
        offset_mm: tuple[float, float] = (0.0, 0.0),
        sides: CardSides = CardSides.BOTH,
        progress: Progress | None = None,
    ) -> PrintedCards:
        """Write the membership cards to a PDF, and return the card and page counts.

        Raises the same errors as ``write_cards``, and ``UserError`` for the backs of cards that have none.

        Args:
            sheet: Product code of the pre-cut card sheet.
            start_cell: First cell to use on the first sheet, from 1.
            offset_mm: Printer alignment correction.
        """
        if sides is CardSides.BACKS and not draft.style.back_text:
            raise UserError(N_("The cards have no back. Type its text in the window of cards."))

        cards = [build_membership_card(draft, row) for row in draft.cards]
        pages = write_cards(
            target,
            build_card_issuer(draft),
            cards,
            sheet=sheet,
            start_cell=start_cell,
            offset_mm=offset_mm,
            sides=sides,
            progress=progress,
        )
        return PrintedCards(cards=len(cards), pages=pages)


def _compute_season_start(association: AssociationDetail, year: int) -> date:
    month = association.year_start_month if association.year_kind is MembershipYearKind.FIXED else 1
    return date(year, month, 1)
