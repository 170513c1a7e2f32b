"""Provide the dialog that prints membership cards, one per member or per contact."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from hashlib import sha256
from pathlib import Path
from typing import Any, BinaryIO, NamedTuple

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QWidget

from secretariat.application import Application
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.features.association.rows import LogoAndColour
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.members.card_content import CardSides, CardStyle
from secretariat.features.members.cards_service import build_card_issuer, build_membership_card, build_sample_card
from secretariat.features.members.membership_card_pdf import DEFAULT_CARD_SHEET, write_cards
from secretariat.features.members.rows import CardsDraft
from secretariat.features.members.ui.shared.label_printing_dialog_base import (
    MAX_PREVIEW_CELLS,
    LabelPlacement,
    LabelSheetDialog,
)
from secretariat.features.members_tab.member_display_status import MemberStatus
from secretariat.features.members_tab.ui.card_design_chooser import CardDesignChooser, render_samples
from secretariat.features.members_tab.ui.card_look_panel import CardLookPanel
from secretariat.pdf.label_sheet_geometry import LABEL_SHEETS
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.permissions import restrict
from secretariat.ui.widgets.basic_controls import column, label, row
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.layout_containers import ScrollColumn
from secretariat.ui.widgets.segmented_control import SegmentedControl
from secretariat.ui.widgets.validated_form_grid import FormWidget

_EXPIRY_WARNING_DELAY = timedelta(days=60)
_TWO_SIDED_KEY = "two_sided_cards"
_FIELD_CHOICES = ("first_field", "second_field")


class _LoadedCards(NamedTuple):
    draft: CardsDraft
    look: LogoAndColour
    late_ids: set[int]
    printed_ids: set[int]
    years: list[tuple[int | None, str]]


def _load_year_options(app: Application, draft: CardsDraft, chosen_year: int | None) -> list[tuple[int | None, str]]:
    """List the (starting year, label) of the seasons on offer. None stands for the running season."""
    current = app.association.period()
    years: list[tuple[int | None, str]] = [(None, current.label)]
    if draft.association.year_kind is not MembershipYearKind.ROLLING:
        coming = app.association.period(current.ends_on + timedelta(days=1))
        years.append((coming.year, coming.label))
    if chosen_year not in dict(years):
        years.append((chosen_year, draft.year_label))
    return years


def _build_printed_key(draft: CardsDraft) -> str:
    """Return the key of the setting that lists the cards printed for one association and season."""
    association_hash = sha256(draft.association.card_key.encode()).hexdigest()[:16]
    return f"printed_{association_hash}_{draft.year_label}"


class MembershipCardsDialog(LabelSheetDialog):
    """Print the cards of this year or the next, and show how many members get none.

    If ``are_ticked``, each member of ``party_ids`` gets a card; otherwise only those enrolled, if anybody is.
    ``year`` is the starting year of the season that is chosen at first.
    """

    help_page = "cartes"
    file_name = N_("Membership cards {date}")
    dialog_size = QSize(1080, 700)

    def __init__(
        self,
        window: QWidget | None,
        context: UiContext,
        party_ids: Sequence[int] | None = None,
        *,
        are_ticked: bool = True,
        year: int | None = None,
    ) -> None:
        super().__init__(
            window,
            context,
            title=_("Membership cards"),
            default_format=DEFAULT_CARD_SHEET,
            is_cards=True,
        )

        self._party_ids = None if party_ids is None else tuple(party_ids)
        self._first_year = year
        self._are_ticked = are_ticked
        self.draft: CardsDraft | None = None
        # Copies of what the widgets show, for the thread that writes the sheets.
        self._style = CardStyle()
        self._sides = CardSides.FRONTS

        if self._get_or_create_settings().get(_TWO_SIDED_KEY):
            self.form.set_values({"sides": CardSides.BOTH})
        for signal in (self.finished, self.print_button.clicked, self.save.clicked):
            signal.connect(self.look.save_texts)

    def arrange_columns(self, options: QWidget) -> QHBoxLayout:
        """Put the look of cards on a tab behind the options, and the designs above the preview."""
        self.look = CardLookPanel(self.context)
        self._look_column = ScrollColumn(self.look)
        self._look_column.setFixedWidth(options.maximumWidth())
        self._look_column.hide()
        self._options_column = options
        self.tabs = SegmentedControl([("print", _("Printing")), ("look", _("Logo, colour, texts"))], name=_("Options"))
        self.tabs.chosen.connect(self._show_tab)

        self.designs = CardDesignChooser()
        restrict(Permission.COMMON, self.designs)
        self.designs.chosen.connect(self.look.choose_design)
        self.designs.back_tile.clicked.connect(self._show_look_tab)
        self.look.refused.connect(self._show_look_tab)
        self.look.saved.connect(self.load)
        self.look.typed.connect(lambda: self.on_option_changed("look"))

        left = column(self.tabs, (options, 1), (self._look_column, 1))
        return row(left, (column(self.designs, (self.preview, 1)), 1))

    def _show_tab(self, key: str) -> None:
        self._options_column.setVisible(key == "print")
        self._look_column.setVisible(key == "look")
        self.look.save_texts()

    def _show_look_tab(self) -> None:
        self.tabs.choose("look")

    def add_options(self, form: FormWidget) -> None:
        """Add the options for the sides, the year, the holders, the members to leave out and the printed fields."""
        form.add_enum("sides", _("Sides to print"), CardSides.FRONTS)
        form.fields["sides"].hide()
        self.turning_hint = label(
            _(
                "Put the sheets back in the printer in the same order, sheet 1 first. Turn each one over like the page "
                "of a book, so that its top still goes in first."
            ),
            "small",
            wrap=True,
        )
        form.add_widget(self.turning_hint)
        self.turning_hint.hide()

        form.add("year", _("Year"), ComboField([(None, "")]), 12).hide()
        if self.context.member_kind.has_organisations:
            form.add_checkbox("with_contacts", _("For whom"), text=_("One card per contact"), span=12)
        form.add("no_late", _("Late with their dues"), QCheckBox(), 12).hide()
        form.add("no_printed", _("Already printed on this computer"), QCheckBox(), 12).hide()
        for key, title in zip(_FIELD_CHOICES, (_("Add to the card"), _("Also add")), strict=True):
            choice = ComboField([(None, "")])
            form.add(key, title, choice, 6).hide()
            restrict(Permission.COMMON, choice)

    def on_option_changed(self, key: str) -> None:
        """Reload the cards when the year, the holders or the printed fields change."""
        if key in ("year", "with_contacts", "no_late", "no_printed"):
            self.load()
        elif key in _FIELD_CHOICES:
            cards = self._app.cards
            keys = [value for value in map(self.form.value, _FIELD_CHOICES) if value]
            act(
                self.context, lambda _progress: cards.choose_fields(keys), on_done=lambda _none: self.load(), owner=self
            )
        else:
            super().on_option_changed(key)

    @property
    def _app(self) -> Application:
        return self.context.opened

    def load(self) -> None:
        """Load the cards that match the chosen options, in the background."""
        app = self._app
        listed_ids = self._party_ids
        ticked_ids = listed_ids if self._are_ticked else None
        year = self._first_year if self.draft is None else self.form.value("year")
        with_contacts = bool(self.form.values().get("with_contacts"))
        no_late = bool(self.form.value("no_late"))
        no_printed = bool(self.form.value("no_printed"))
        saved = dict(self._get_or_create_settings())

        def read(_progress: Progress) -> _LoadedCards:
            draft = app.cards.draft(year=year, party_ids=ticked_ids, listed_ids=listed_ids, with_contacts=with_contacts)
            late_ids = {member.id for member in app.overview.rows() if member.status is MemberStatus.LATE}
            late_ids &= {card.party_id for card in draft.cards}
            printed_numbers = set(saved.get(_build_printed_key(draft), ()))
            printed_ids = {card.party_id for card in draft.cards if card.number in printed_numbers}

            cards = [card for card in draft.cards if not (no_late and card.party_id in late_ids)]
            cards = [card for card in cards if not (no_printed and card.number in printed_numbers)]
            years = _load_year_options(app, draft, year)
            look = app.association.logo_and_colour()
            return _LoadedCards(replace(draft, cards=tuple(cards)), look, late_ids, printed_ids, years)

        act(self.context, read, on_done=self._on_loaded, owner=self)

    def _on_loaded(self, loaded: _LoadedCards) -> None:
        draft = loaded.draft
        if self.draft is None:
            self._set_options("year", loaded.years)
            self.form.set_values({"year": self._first_year})
            for key in _FIELD_CHOICES:
                self._set_options(key, [(None, _("Nothing")), *draft.field_titles.items()])
            self.form.set_values(dict(zip(_FIELD_CHOICES, draft.field_keys, strict=False)))
        self.draft = draft
        self.look.show_look(loaded.look, draft.style)
        self._update_checkbox("no_late", len(loaded.late_ids))
        self._update_checkbox("no_printed", len(loaded.printed_ids))

        holder_ids = {card.party_id for card in draft.cards} | loaded.late_ids | loaded.printed_ids
        excluded_count = len(set(self._party_ids or ()) - holder_ids)
        self.set_ready(
            [(card.number, card.year_label) for card in draft.cards],
            today=draft.year_label,
            season=draft.year_label,
            summary=self._format_summary(draft),
            left_out=self._format_excluded(excluded_count, draft.year_label),
            missing=("",) * excluded_count,
        )
        if not draft.cards:  # the look can be prepared before anybody is enrolled
            self.show_preview()

    def build_placement(self) -> LabelPlacement | None:
        """Read the look and the sides too, as they are when the sheets are asked for."""
        if self.draft is not None:
            self._style = self.look.build_style()
        self._sides = self.form.value("sides")

        placement = super().build_placement()
        if placement is None and self.focusWidget() in (self.save, self.print_button):
            self.tabs.choose("print")
        return placement

    def show_preview(self) -> None:
        """Render the first sheets, and the first card in each design."""
        super().show_preview()
        draft = self.draft
        if draft is None:
            return

        has_back = bool(self._style.back_text)
        self.form.fields["sides"].setVisible(has_back)
        self.turning_hint.setVisible(has_back and self._sides is CardSides.BACKS)
        self.designs.show_style(self._style)

        issuer = replace(build_card_issuer(draft), style=self._style)
        card = build_sample_card(draft)
        sheet = LABEL_SHEETS[self.form.value("sheet")]
        act(
            self.context,
            lambda progress: render_samples(issuer, card, sheet, progress),
            lane="files",
            on_done=self.designs.show_samples,
        )

    def count_pages_per_sheet(self) -> int:
        return 2 if self._style.back_text and self._sides is CardSides.BOTH else 1

    @property
    def _is_first_pass(self) -> bool:
        return bool(self._style.back_text) and self._sides is CardSides.FRONTS

    def start_next_pass(self) -> bool:
        """Offer the backs once the fronts are printed."""
        if not self._is_first_pass:
            return False
        self.form.set_values({"sides": CardSides.BACKS})
        self.tabs.choose("print")
        self.show_preview()
        return True

    def _format_summary(self, draft: CardsDraft) -> str:
        summary = ngettext(
            "{count} card, valid for {year}", "{count} cards, valid for {year}", len(draft.cards), year=draft.year_label
        )
        if draft.cards:
            valid_until = max(card.valid_until for card in draft.cards)
            if valid_until - self.context.today() < _EXPIRY_WARNING_DELAY:
                summary += ". " + _("They expire on {date}.", date=format_date(valid_until))
        return summary

    def _format_excluded(self, count: int, year_label: str) -> str:
        if self._are_ticked:
            return ngettext(
                "{count} selected member gets no card, because the membership is not active.",
                "{count} selected members get no card, because their membership is not active.",
                count,
            )
        return ngettext(
            "{count} member of the list gets no card, not being active or enrolled for {year}.",
            "{count} members of the list get no card, not being active or enrolled for {year}.",
            count,
            year=year_label,
        )

    def _update_checkbox(self, key: str, count: int) -> None:
        field = self.form.fields[key]
        field.setVisible(count > 0)
        assert isinstance(field.control, QCheckBox)
        field.control.setText(ngettext("No card for {count} member", "No card for {count} members", count))

    def remember_printed(self, saved: dict[str, Any]) -> None:
        """Add the numbers of these cards to those printed for their season, and note the kind of printer."""
        assert self.draft is not None
        saved[_TWO_SIDED_KEY] = self._sides is CardSides.BOTH
        if self._is_first_pass:  # left out as already printed, these cards could not get their backs
            return
        key = _build_printed_key(self.draft)
        saved[key] = sorted({*saved.get(key, ()), *(card.number for card in self.draft.cards)})

    def _set_options(self, key: str, options: Sequence[tuple[object, str]]) -> None:
        """Fill a drop-down list, and show it only if it offers a choice."""
        field = self.form.fields[key]
        field.setVisible(len(options) > 1)
        assert isinstance(field.control, ComboField)
        field.control.set_options(options)

    def write_sheets(
        self, target: Path | BinaryIO, placement: LabelPlacement, progress: Progress | None, *, is_preview: bool
    ) -> int:
        """Write the membership cards as a PDF, only the first ones for a preview."""
        draft = self.draft
        assert draft is not None
        rows = draft.cards[:MAX_PREVIEW_CELLS] if is_preview else draft.cards
        return write_cards(
            target,
            replace(build_card_issuer(draft), style=self._style),
            [build_membership_card(draft, card) for card in rows],
            sheet=placement.sheet,
            start_cell=placement.start_cell,
            offset_mm=placement.offset_mm,
            outlines=placement.outlines,
            sides=self._sides,
            progress=progress,
        )
