"""Provide the dialog that prints membership cards, one per member or per contact."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import BinaryIO

from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.application import Application
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.core.progress import Progress
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.prepaid_members import load_prepaid_members
from secretariat.features.member_directory.member_display_status import MemberStatus
from secretariat.features.members.cards_service import build_card_issuer, build_membership_card
from secretariat.features.members.membership_card_pdf import write_cards
from secretariat.features.members.rows import CardsDraft
from secretariat.features.members.ui.shared.label_printing_dialog_base import (
    MAX_PREVIEW_CELLS,
    LabelPlacement,
    LabelSheetDialog,
)
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.validated_form_grid import FormWidget

_DEFAULT_CARD_SHEET = "C32011"

_EXPIRY_WARNING_DELAY = timedelta(days=60)


class MembershipCardsDialog(LabelSheetDialog):
    """Print cards for the active members of a selection, and show how many members get none.

    Cards can also be printed for the coming year. Once its dues are called, only members who have paid get one.
    """

    help_page = "cartes"
    file_name = N_("Membership cards {date}")

    def __init__(self, window: QWidget | None, context: UiContext, party_ids: Sequence[int] | None = None) -> None:
        super().__init__(
            window, context, title=_("Membership cards"), default_format=_DEFAULT_CARD_SHEET, is_cards=True
        )
        self._party_ids = None if party_ids is None else tuple(party_ids)
        self.draft: CardsDraft | None = None

    def add_options(self, form: FormWidget) -> None:
        """Add the options for the year, one card per contact and members with late dues."""
        form.add("year", _("Year"), ComboField([(None, "")]), 12).hide()
        if self.context.member_kind.has_organisations:
            form.add_checkbox("with_contacts", _("For whom"), text=_("One card per contact"), span=12)
        form.add("no_late", _("Late with their dues"), QCheckBox(), 12).hide()

    def on_option_changed(self, key: str) -> None:
        """Reload the cards when the year or the choice of holders changes."""
        if key in ("year", "with_contacts", "no_late"):
            self.load()
        else:
            super().on_option_changed(key)

    @property
    def _app(self) -> Application:
        return self.context.opened

    def load(self) -> None:
        """Load the cards that match the chosen options, in the background."""
        app, selected_ids, year = self._app, self._party_ids, self.form.value("year")
        with_contacts, no_late = bool(self.form.values().get("with_contacts")), bool(self.form.value("no_late"))

        def read(
            _progress: Progress,
        ) -> tuple[CardsDraft, set[int], str, tuple[MembershipPeriod, frozenset[int] | None] | None]:
            next_year = load_prepaid_members(app)
            ids: Collection[int] | None = selected_ids
            if year is not None and next_year is not None and next_year[1] is not None:
                ids = next_year[1] if selected_ids is None else next_year[1] & set(selected_ids)
            draft = app.cards.draft(year=year, party_ids=ids, with_contacts=with_contacts)
            late = {row.id for row in app.overview.rows() if row.status is MemberStatus.LATE}
            late &= {card.party_id for card in draft.cards}
            if no_late:
                draft = replace(draft, cards=tuple(card for card in draft.cards if card.party_id not in late))
            return draft, late, app.association.period().label, next_year

        act(self.context, read, on_done=lambda result: self._on_loaded(*result), owner=self)

    def _on_loaded(
        self,
        draft: CardsDraft,
        late: set[int],
        current_label: str,
        next_year: tuple[MembershipPeriod, frozenset[int] | None] | None,
    ) -> None:
        self.draft = draft
        self._update_year_options(current_label, next_year)
        self._update_late_checkbox(len(late))
        count = len(draft.cards)
        eligible_ids = {card.party_id for card in draft.cards} | late
        excluded_count = 0 if self._party_ids is None else len(set(self._party_ids) - eligible_ids)
        left_out = (
            ngettext(
                "{count} selected member gets no card, because the membership is not active.",
                "{count} selected members get no card, because their membership is not active.",
                excluded_count,
            )
            if self.form.value("year") is None or next_year is None or next_year[1] is None
            else ngettext(
                "{count} selected member gets no card, because the {year} dues are unpaid.",
                "{count} selected members get no card, because their {year} dues are unpaid.",
                excluded_count,
                year=draft.year_label,
            )
        )
        summary = ngettext(
            "{count} card, valid for {year}", "{count} cards, valid for {year}", count, year=draft.year_label
        )
        if draft.cards and (until := draft.cards[0].valid_until) - self.context.today() < _EXPIRY_WARNING_DELAY:
            summary += ". " + _("They expire on {date}.", date=format_date(until))
        self.set_ready(
            count, today=draft.year_label, summary=summary, left_out=left_out, missing=("",) * excluded_count
        )

    def _update_late_checkbox(self, count: int) -> None:
        field = self.form.fields["no_late"]
        field.setVisible(count > 0)
        assert isinstance(field.control, QCheckBox)
        field.control.setText(ngettext("No card for {count} member", "No card for {count} members", count))

    def _update_year_options(
        self, current_label: str, next_year: tuple[MembershipPeriod, frozenset[int] | None] | None
    ) -> None:
        field = self.form.fields["year"]
        field.setVisible(next_year is not None)
        assert isinstance(field.control, ComboField)
        if next_year is not None and field.control.count() < 2:
            coming, paid = next_year
            option_text = coming.label if paid is None else _("{year} (paid dues only)", year=coming.label)
            field.control.set_options([(None, current_label), (coming.year, option_text)])

    def write_sheets(
        self, target: Path | BinaryIO, placement: LabelPlacement, progress: Progress | None, *, is_preview: bool
    ) -> int:
        """Write the membership cards as a PDF, only the first ones for a preview."""
        draft = self.draft
        assert draft is not None
        rows = draft.cards[:MAX_PREVIEW_CELLS] if is_preview else draft.cards
        return write_cards(
            target,
            build_card_issuer(draft),
            [build_membership_card(draft, row) for row in rows],
            sheet=placement.sheet,
            start_cell=placement.start_cell,
            offset_mm=placement.offset_mm,
            outlines=placement.outlines,
            progress=progress,
        )
