"""What follows a merge or a separation, line by line, and the choice between two calls of one year."""

from __future__ import annotations

from collections.abc import Collection

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel, QRadioButton, QSizePolicy, QWidget

from secretariat.base.formats import money
from secretariat.base.i18n import _, ngettext
from secretariat.dues.rules import ZERO
from secretariat.lives.rows import Comparison, Consequence, Double
from secretariat.ui import theme
from secretariat.ui.widgets.basics import Picture, button, column, label, row
from secretariat.ui.widgets.panels import Panel

_MOST_ROWS = 30
_NAME, _INDENT = 140, 26  # pixels for the name beside an amount; those of a round button
_TOP = Qt.AlignmentFlag.AlignTop


def wrapped(text: str, role: str) -> QLabel:
    """A text on as many lines as it needs, and no more."""
    made = label(text, role, wrap=True)
    made.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
    made.setWordWrap(True)
    return made


class ConsequenceLine(QWidget):
    """One sentence; the rows that it speaks of unfold below it."""

    def __init__(self, said: Consequence) -> None:
        super().__init__()
        detail = [wrapped(said.detail, "small")] if said.detail else []
        words = column(wrapped(said.title, "medium"), *detail, spacing=0)
        line = row((Picture(said.icon, "warn" if said.icon == "alert" else "text2"), _TOP), (words, 1), spacing=10)
        self.setLayout(line)
        if said.rows:
            left = len(said.rows) - _MOST_ROWS
            more = [ngettext("and {count} more", "and {count} more", left)] if left > 0 else []
            self.rows = wrapped("\n".join((*said.rows[:_MOST_ROWS], *more)), "small")
            self.rows.setContentsMargins(0, 4, 0, 0)
            self.rows.hide()
            words.addWidget(self.rows)
            self.unfold = button(_("See"), "link", compact=True, on=self._unfold)
            self.unfold.setAccessibleDescription(said.title)
            line.addWidget(self.unfold, 0, _TOP)

    def _unfold(self) -> None:
        self.rows.setVisible(self.rows.isHidden())
        self.unfold.setText(_("See") if self.rows.isHidden() else _("Hide"))


class DoubleBox(Panel):
    """Two calls for one year: which one stays, and what becomes of the other and of its money.

    ``is_chosen`` once somebody has said which; until then it is the proposal, which follows the kept record.
    """

    def __init__(self, double: Double, seen: Comparison, chosen: Collection[int]) -> None:
        super().__init__("soft", margins=(12, 10, 12, 10), spacing=6)
        self._double, self._currency = double, seen.currency
        self.is_chosen = any(each.id in chosen for each in double.calls)
        one, other = (money(each.amount, seen.currency) for each in double.calls)
        if one == other:
            title = _("Two calls of {amount} for {year}", amount=one, year=double.year)
        else:
            title = _("Two calls for {year}: {one} and {other}", one=one, other=other, year=double.year)
        self.add(row((Picture("alert", "warn"), _TOP), (wrapped(title, "strong"), 1)))
        self.choices: dict[int, QRadioButton] = {}
        for call, amount, card in zip(double.calls, (one, other), (seen.kept, seen.absorbed), strict=True):
            name = self.fontMetrics().elidedText(card.name, Qt.TextElideMode.ElideMiddle, theme.current().px(_NAME))
            whose = " · ".join(filter(None, (card.number and _("No. {number}", number=card.number), call.reference)))
            choice = self.choices[call.id] = QRadioButton(f"{amount} · {name}".replace("&", "&&"), self)
            choice.setAccessibleName(f"{amount} · {card.name} · {whose}")
            choice.setChecked(call is double.ordered(chosen)[0])
            below = label(whose, "small")
            below.setIndent(theme.current().px(_INDENT))
            self.add(column(choice, below, spacing=0))
        self.said = wrapped("", "small")
        self.add(self.said)
        for choice in self.choices.values():
            choice.clicked.connect(self._choose)
            choice.toggled.connect(lambda is_on: self._choose() if is_on else None)  # by the arrows
        self._say()

    @property
    def staying(self) -> int:
        """The id of the due that stays."""
        return next(id_ for id_, each in self.choices.items() if each.isChecked())

    def _choose(self) -> None:
        self.is_chosen = True
        self._say()

    def _say(self) -> None:
        staying, other = self._double.ordered({self.staying})
        if other.invoice:
            parts = [_("The other is cancelled, its invoice {number} by a credit note.", number=other.invoice)]
        else:
            parts = [_("This one stays; the other is cancelled, not erased.")]
        moved = min(other.paid, max(staying.amount - staying.paid, ZERO))
        if moved:
            parts.append(_("{amount} received for it go to this one.", amount=money(moved, self._currency)))
        if credit := other.paid - moved:
            parts.append(_("{amount} paid twice are kept as credit.", amount=money(credit, self._currency)))
        self.said.setText(" ".join(parts))
