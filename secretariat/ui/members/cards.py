"""Membership cards for chosen members, or one per contact, on the sheet that is in the printer."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import BinaryIO

from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.application import Application
from secretariat.association.rules import Period
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.progress import Progress
from secretariat.directory.rules import Status
from secretariat.documents.membership_card import write_cards
from secretariat.members.printing import card_document, card_issuer
from secretariat.members.rows import CardsDraft
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.members.sheets_dialog import PREVIEWED, Placing, SheetsDialog
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form

_USUAL = "C32011"

_SOON = timedelta(days=60)


class CardsDialog(SheetsDialog):
    """Only active members get a card; the dialog says how many of those chosen do not.

    The cards of the coming year are offered too; once its dues are called, for those who have paid them.
    """

    file_name = N_("Membership cards {date}")

    def __init__(self, window: QWidget | None, context: UiContext, party_ids: Sequence[int] | None = None) -> None:
        super().__init__(window, context, title=_("Membership cards"), usual=_USUAL, is_cards=True)
        self._party_ids = None if party_ids is None else tuple(party_ids)
        self.draft: CardsDraft | None = None

    def add_options(self, form: Form) -> None:
        form.add("year", _("Year"), ComboField([(None, "")]), 12).hide()
        form.add("with_contacts", _("For whom"), QCheckBox(_("One card per contact")), 12)
        form.add("no_late", _("Late with their dues"), QCheckBox(), 12).hide()

    def changed(self, key: str) -> None:
        if key in ("year", "with_contacts", "no_late"):
            self.load()
        else:
            super().changed(key)

    @property
    def _app(self) -> Application:
        return self.context.opened

    def load(self) -> None:
        app, chosen, year = self._app, self._party_ids, self.form.value("year")
        with_contacts, no_late = bool(self.form.value("with_contacts")), bool(self.form.value("no_late"))

        def read(
            _progress: Progress,
        ) -> tuple[CardsDraft, set[int], str, tuple[Period, frozenset[int] | None] | None]:
            ahead = app.paid_ahead()
            ids: Collection[int] | None = chosen
            if year is not None and ahead is not None and ahead[1] is not None:
                ids = ahead[1] if chosen is None else ahead[1] & set(chosen)
            draft = app.cards.draft(year=year, party_ids=ids, with_contacts=with_contacts)
            late = {row.id for row in app.directory.rows() if row.status is Status.LATE}
            late &= {card.party_id for card in draft.cards}
            if no_late:
                draft = replace(draft, cards=tuple(card for card in draft.cards if card.party_id not in late))
            return draft, late, app.association.period().label, ahead

        act(self.context, read, on_done=lambda found: self._loaded(*found), owner=self)

    def _loaded(
        self, draft: CardsDraft, late: set[int], present: str, ahead: tuple[Period, frozenset[int] | None] | None
    ) -> None:
        self.draft = draft
        self._offer_years(present, ahead)
        self._offer_late(len(late))
        count = len(draft.cards)
        given = {card.party_id for card in draft.cards} | late
        left = 0 if self._party_ids is None else len(set(self._party_ids) - given)
        left_out = (
            ngettext(
                "{count} of the chosen members gets no card: only active members do.",
                "{count} of the chosen members get no card: only active members do.",
                left,
            )
            if self.form.value("year") is None or ahead is None or ahead[1] is None
            else ngettext(
                "{count} of the chosen members gets no card yet: the dues of {year} are not paid.",
                "{count} of the chosen members get no card yet: the dues of {year} are not paid.",
                left,
                year=draft.year_label,
            )
        )
        said = ngettext(
            "{count} card, valid for {year}", "{count} cards, valid for {year}", count, year=draft.year_label
        )
        if draft.cards and (until := draft.cards[0].valid_until) - self.context.today() < _SOON:
            said += ". " + _("They expire on {date}: no door takes them after that day.", date=date_text(until))
        self.ready(count, today=draft.year_label, said=said, left_out=left_out, missing=("",) * left)

    def _offer_late(self, count: int) -> None:
        field = self.form.fields["no_late"]
        field.setVisible(count > 0)
        assert isinstance(field.control, QCheckBox)
        field.control.setText(ngettext("No card for {count} member", "No card for {count} members", count))

    def _offer_years(self, present: str, ahead: tuple[Period, frozenset[int] | None] | None) -> None:
        field = self.form.fields["year"]
        field.setVisible(ahead is not None)
        assert isinstance(field.control, ComboField)
        if ahead is not None and field.control.count() < 2:
            coming, paid = ahead
            said = coming.label if paid is None else _("{year}, for those who have paid its dues", year=coming.label)
            field.control.set_options([(None, present), (coming.year, said)])

    def write_sheets(
        self, target: Path | BinaryIO, placing: Placing, progress: Progress | None, *, is_preview: bool
    ) -> int:
        draft = self.draft
        assert draft is not None
        rows = draft.cards[:PREVIEWED] if is_preview else draft.cards
        return write_cards(
            target,
            card_issuer(draft),
            [card_document(draft, row) for row in rows],
            sheet=placing.sheet,
            start_cell=placing.start_cell,
            offset_mm=placing.offset_mm,
            outlines=placing.outlines,
            progress=progress,
        )
