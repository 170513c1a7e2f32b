"""Who gets a membership card, and for which period."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date
from pathlib import Path

from secretariat.association import reads as association_reads
from secretariat.association.actions import Actions
from secretariat.association.rows import AssociationSheet
from secretariat.association.rules import YearKind
from secretariat.base.progress import Progress
from secretariat.documents.membership_card import write_cards
from secretariat.members.printing import card_document, card_issuer
from secretariat.members.reads.cards import cards_draft
from secretariat.members.rows import CardsDraft


@dataclass(frozen=True, slots=True, kw_only=True)
class PrintedCards:
    """How many cards on how many pages."""

    cards: int
    pages: int


class CardsService(Actions):
    """Makes the membership cards of a file; printing them changes nothing."""

    def draft(
        self,
        *,
        year: int | None = None,
        party_ids: Collection[int] | None = None,
        with_contacts: bool = False,
    ) -> CardsDraft:
        """One card per active member in the order of names, or one per contact of theirs when asked.

        ``year`` is the membership year (the present one); ``party_ids`` restricts to some members.
        """
        with self._store.read() as unit:
            association = association_reads.association_sheet(unit.session)
            today = self._store.clock.today(association.time_zone)
            day = today if year is None else _day_in(association, year)
            return cards_draft(unit.session, day, party_ids, with_contacts=with_contacts)

    def print_cards(
        self,
        draft: CardsDraft,
        target: Path,
        *,
        sheet: str = "C32011",
        start_cell: int = 1,
        offset_mm: tuple[float, float] = (0.0, 0.0),
        progress: Progress | None = None,
    ) -> PrintedCards:
        """Write the sheets of cards; raises what :func:`write_cards` raises."""
        cards = [card_document(draft, row) for row in draft.cards]
        pages = write_cards(
            target,
            card_issuer(draft),
            cards,
            sheet=sheet,
            start_cell=start_cell,
            offset_mm=offset_mm,
            progress=progress,
        )
        return PrintedCards(cards=len(cards), pages=pages)


def _day_in(association: AssociationSheet, year: int) -> date:
    month = association.year_start_month if association.year_kind is YearKind.FIXED else 1
    return date(year, month, 1)
