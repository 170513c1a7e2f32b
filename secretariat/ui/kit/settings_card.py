"""Provide cards that each edit one record. Saving one card keeps the input of the others."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from itertools import pairwise
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QCheckBox, QPushButton, QWidget

from secretariat.core.i18n import _
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.widgets.basic_controls import Pill, button, column, icon_button, label, row
from secretariat.ui.widgets.draft_autosave_badge import DraftAutosavePill
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    from secretariat.application import Application


class RecordEditCard(CardPanel):
    """Edit ``record``, or a new one if it is None. Subclasses fill the form, then create ``draft``.

    A record has an ``id``, which is an integer or a text, a ``version``, a ``name`` and a ``position``.
    """

    draft: DraftAutosavePill

    def __init__(self, section: SettingsSection, record: Any | None, position: int, **options: Any) -> None:
        super().__init__(**options)
        self.section = section
        self.record = record
        self.position = position
        self.is_done = False
        self.form = FormWidget()
        self.form.submitted.connect(self.save)

    def add_footer(self, draft: str, usage_text: str, boxes: Mapping[str, QCheckBox]) -> QPushButton:
        """Add the card's footer once its fields hold the saved values, and return the remove button."""
        record = self.record
        self.draft = DraftAutosavePill(self.section.context.drafts, draft, self.form, boxes)
        save = button(_("Save"), "primary" if record is None else "secondary", on=self.save, compact=True)
        name = _("Remove “{name}”", name=record.name if record else "")
        remove = icon_button("trash", name, on=self.remove, compact=True)
        state = Pill(_("new") if record is None else usage_text, "neutral", small=True)
        self.add(self.form, row(*boxes.values(), None, self.draft, state, remove, save))
        return remove

    @abstractmethod
    def build_command(self, row_id: Any, version: int | None) -> Any:
        """Build the command that saves the card. Raises ``ValidationError``."""

    @abstractmethod
    def execute_command(self, app: Application, command: Any) -> Any:
        """Execute the save command, in the database thread."""

    @abstractmethod
    def delete_record(self, app: Application, row_id: Any) -> object:
        """Delete the card's record, in the database thread."""

    def save(self) -> None:
        """Save the card, or focus its first invalid field."""
        row_id = None if self.record is None else self.record.id
        version = None if self.record is None else self.record.version
        command = build_command_from_form(
            self.form,
            lambda _values: self.build_command(row_id, version),
            on_refused=partial(show_field_errors, self.form),
        )
        if command is not None:
            self.section.submit(self.form, command, self.execute_command, self._finish)

    def remove(self) -> None:
        """Delete the card's record, or discard an unsaved card."""
        record = self.record
        if record is None:
            self._finish()
            self.section.load()
        else:
            self.section.run_change(lambda app: self.delete_record(app, record.id), then=self._finish)

    def _finish(self, _result: object = None) -> None:
        self.is_done = True
        self.draft.discard()


class CardList(QWidget):
    """List a card per record, then the unsaved cards. Only saved or changed cards are rebuilt.

    ``make`` receives the record or None, its position, and the name of its draft.
    """

    def __init__(
        self,
        drafts: FormDrafts,
        kind: str,
        make: Callable[[Any | None, int, str], RecordEditCard],
        *,
        empty: str,
        spacing: int,
    ) -> None:
        super().__init__()
        self._drafts = drafts
        self._kind = kind
        self._new_prefix = f"{kind}:new:"  # the draft of a new record is named with this and its position
        self._make = make
        self.cards: list[RecordEditCard] = []
        self._empty = label(empty, "muted", wrap=True)
        self._column = column(self._empty, spacing=spacing)
        self.setLayout(self._column)

    def show_rows(self, rows: Sequence[Any]) -> None:
        """Show a card for each record and for each unsaved draft of a new one."""
        old_cards = {self._key(card): card for card in self.cards}

        self.cards = []
        for index, (key, (record, position)) in enumerate(self._list_entries(rows, old_cards).items()):
            card = old_cards.get(key)
            if card is None or card.is_done or card.record != record:
                card = self._make(record, position, key)
            self.cards.append(card)
            self._column.insertWidget(index, card)
            if key in old_cards and card is not old_cards[key]:
                _inherit_tab_order(old_cards[key], card)

        for card in old_cards.values():
            if card not in self.cards:
                self._column.removeWidget(card)
                card.hide()
                card.deleteLater()
        self._empty.setVisible(not self.cards)

    def _list_entries(
        self, rows: Sequence[Any], old_cards: Mapping[str, RecordEditCard]
    ) -> dict[str, tuple[Any | None, int]]:
        """Return the (record or None, position) of each card to show, by the name of its draft."""
        entries = {self._name_record_draft(row.id): (row, row.position) for row in rows}

        for key, card in old_cards.items():
            if card.record is None and not card.is_done:
                entries[key] = (None, card.position)

        # The draft of a new record may have no card yet.
        for name in self._drafts.names():
            if name.startswith(self._new_prefix):
                entries.setdefault(name, (None, int(name.removeprefix(self._new_prefix))))
        return entries

    def add(self) -> None:
        """Add and focus an empty card for a new record."""
        position = max((card.position for card in self.cards), default=0) + 1
        card = self._make(None, position, self._name_new_draft(position))
        self._column.insertWidget(len(self.cards), card)
        self.cards.append(card)
        self._empty.hide()
        card.form.focus(next(iter(card.form.fields)))

    def _key(self, card: RecordEditCard) -> str:
        return self._name_new_draft(card.position) if card.record is None else self._name_record_draft(card.record.id)

    def _name_record_draft(self, row_id: int | str) -> str:
        return f"{self._kind}:{row_id}"

    def _name_new_draft(self, position: int) -> str:
        return f"{self._new_prefix}{position}"


def _inherit_tab_order(old: RecordEditCard, new: RecordEditCard) -> None:
    """Give a card the tab order position of the card that it replaces."""
    stops: list[QWidget] = []
    for card in (old, new):
        stops += [child for child in card.findChildren(QWidget) if child.focusPolicy() & Qt.FocusPolicy.TabFocus]
    for before, after in pairwise(stops):
        QWidget.setTabOrder(before, after)
