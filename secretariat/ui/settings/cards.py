"""Cards that each record one row: what is typed in one stays there, whatever is recorded in another."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from itertools import pairwise
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QCheckBox, QPushButton, QWidget

from secretariat.base.i18n import _
from secretariat.ui.drafts import Drafts
from secretariat.ui.settings.section import Section
from secretariat.ui.widgets.basics import Pill, button, column, icon_button, label, row
from secretariat.ui.widgets.draft_pill import DraftPill
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.recording import point_at, recorded_command

if TYPE_CHECKING:
    from secretariat.application import Application


class RowCard(Card):
    """A form that records one row: ``shown``, or a new one. Subclasses fill the form, then make ``draft``."""

    draft: DraftPill

    def __init__(self, section: Section, shown: Any | None, position: int, **look: Any) -> None:
        super().__init__(**look)
        self.section, self.shown, self.position = section, shown, position
        self.is_done = False
        self.form = Form()
        self.form.submitted.connect(self.save)

    def foot(self, draft: str, used: str, boxes: Mapping[str, QCheckBox]) -> QPushButton:
        """End the card, once its fields show what is recorded; ``used`` says by how many. Gives the remove button."""
        shown = self.shown
        self.draft = DraftPill(self.section.context.drafts, draft, self.form, boxes)
        save = button(_("Save"), "primary" if shown is None else "secondary", on=self.save, compact=True)
        name = _("Remove “{name}”", name=shown.name if shown else "")
        remove = icon_button("trash", name, on=self.remove, compact=True)
        state = Pill(_("new") if shown is None else used, "neutral", small=True)
        self.add(self.form, row(*boxes.values(), None, self.draft, state, save, remove))
        return remove

    @abstractmethod
    def command(self, row_id: Any, version: int | None) -> Any:
        """The request that the card makes. Raises ``Invalid``."""

    @abstractmethod
    def perform(self, app: Application, command: Any) -> Any:
        """Grant the request (database lane)."""

    @abstractmethod
    def withdraw(self, app: Application, row_id: Any) -> Any:
        """Take the row away (database lane)."""

    def save(self) -> None:
        """Record the card, or go to its first error."""
        known = (None, None) if self.shown is None else (self.shown.id, self.shown.version)
        command = recorded_command(
            self.form, lambda _values: self.command(*known), on_refused=partial(point_at, self.form)
        )
        if command is not None:
            self.section.send(self.form, command, self.perform, self._finish)

    def remove(self) -> None:
        """Take the row away, or give the new one up."""
        shown = self.shown
        if shown is None:
            self._finish()
            self.section.load()
        else:
            self.section.change(lambda app: self.withdraw(app, shown.id), then=self._finish)

    def _finish(self, _result: object = None) -> None:
        self.is_done = True
        self.draft.forget()


class CardList(QWidget):
    """The cards of rows, then of those that are not recorded yet; only what was recorded is made anew.

    ``make`` receives the row or None, its position, and the name of its draft.
    """

    def __init__(
        self, drafts: Drafts, kind: str, make: Callable[[Any | None, int, str], RowCard], *, empty: str, spacing: int
    ) -> None:
        super().__init__()
        self._drafts, self._kind, self._make = drafts, kind, make
        self.cards: list[RowCard] = []
        self._empty = label(empty, "muted", wrap=True)
        self._column = column(self._empty, spacing=spacing)
        self.setLayout(self._column)

    def show_rows(self, rows: Sequence[Any]) -> None:
        """Show rows, and again the new ones that were typed and not recorded."""
        old = {self._key(card): card for card in self.cards}
        fresh = f"{self._kind}:new:"
        named = {f"{self._kind}:{row.id}": (row, row.position) for row in rows}
        named |= {key: (None, card.position) for key, card in old.items() if card.shown is None and not card.is_done}
        for name in self._drafts.names():
            if name.startswith(fresh):
                named.setdefault(name, (None, int(name.removeprefix(fresh))))
        self.cards = []
        for at, (key, (shown, position)) in enumerate(named.items()):
            card = old.get(key)
            if card is None or card.is_done or card.shown != shown:
                card = self._make(shown, position, key)
            self.cards.append(card)
            self._column.insertWidget(at, card)
            if key in old and card is not old[key]:
                _take_place(old[key], card)
        for card in old.values():
            if card not in self.cards:
                self._column.removeWidget(card)
                card.hide()
                card.deleteLater()
        self._empty.setVisible(not self.cards)

    def add(self) -> None:
        """A card for a new row."""
        position = max((card.position for card in self.cards), default=0) + 1
        card = self._make(None, position, f"{self._kind}:new:{position}")
        self._column.insertWidget(len(self.cards), card)
        self.cards.append(card)
        self._empty.hide()
        card.form.focus(next(iter(card.form.fields)))

    def _key(self, card: RowCard) -> str:
        return f"{self._kind}:new:{card.position}" if card.shown is None else f"{self._kind}:{card.shown.id}"


def _take_place(old: RowCard, new: RowCard) -> None:
    """The Tab key comes to a card where it came to the one that it replaces."""
    stops = [
        child
        for card in (old, new)
        for child in card.findChildren(QWidget)
        if child.focusPolicy() & Qt.FocusPolicy.TabFocus
    ]
    for before, after in pairwise(stops):
        QWidget.setTabOrder(before, after)
