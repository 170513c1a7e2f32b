"""What follows a merge or a separation, line by line, and the choice between two calls of one year."""

from __future__ import annotations

from collections.abc import Collection

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel, QSizePolicy, QWidget

from secretariat.base.formats import money
from secretariat.base.i18n import _, ngettext
from secretariat.dues.rules import ZERO
from secretariat.lives.rows import Consequence, Double
from secretariat.ui.widgets.basics import Picture, button, column, label, row
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.panels import Panel

_MOST_ROWS = 30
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
    """Two calls for one year: which one stays, and what becomes of the other and of its money."""

    def __init__(self, double: Double, currency: str, chosen: Collection[int]) -> None:
        super().__init__("soft", margins=(12, 10, 12, 10), spacing=6)
        self._double, self._currency = double, currency
        one, other = (money(each.amount, currency) for each in double.calls)
        if one == other:
            title = _("Two calls of {amount} for {year}", amount=one, year=double.year)
        else:
            title = _("Two calls for {year}: {one} and {other}", one=one, other=other, year=double.year)
        self.calls = Segment([(str(each.id), each.reference) for each in double.calls], name=title, stretch=True)
        self.calls.choose(str(double.ordered(chosen)[0].id))
        self.calls.chosen.connect(self._say)
        self.said = wrapped("", "small")
        self.add(row((Picture("alert", "warn"), _TOP), (wrapped(title, "strong"), 1)), self.calls, self.said)
        self._say()

    @property
    def staying(self) -> int:
        """The id of the due that stays."""
        return int(self.calls.current())

    def _say(self, _key: str = "") -> None:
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
