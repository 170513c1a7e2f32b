"""Who is left out, always in sight below the readers: by name while they are few, else by reason."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _, ngettext
from secretariat.meetings.phrases import capitalised
from secretariat.ui.mailing.desk_readers import LeftOut
from secretariat.ui.widgets.basics import boxed, button, clear, column, label, row, set_shown
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Panel

_FEW, _MOST_REASONS = 3, 4


class Aside(Panel):
    """``remedy_asked`` gives the one who is left out, ``reason_asked`` all those of one reason, to be listed.

    Where there is little room it is one line, whose link gives everybody.
    """

    remedy_asked = Signal(object)
    reason_asked = Signal(object)

    def __init__(self) -> None:
        super().__init__("window", margins=(16, 10, 12, 10), spacing=4)
        self._left_out: Sequence[LeftOut] = ()
        self._is_low = False
        self.title = label("", "strong")
        self.all = button(_("See"), "link", compact=True, on=lambda: self.reason_asked.emit(self._left_out))
        self._lines = column(spacing=4)
        self.add(row(self.title, None, self.all), self._lines)
        set_shown(self, False)

    def show_left_out(self, left_out: Sequence[LeftOut], total: int) -> None:
        """Say how many of all get nothing, and why."""
        self._left_out = left_out
        self.title.setText(
            ngettext("{count} left out of {total}", "{count} left out of {total}", len(left_out), total=total)
        )
        set_shown(self, bool(left_out))
        self._fill()

    def set_low(self, is_low: bool) -> None:
        """Keep to one line, or say all."""
        if is_low != self._is_low:
            self._is_low = is_low
            self._fill()

    def _fill(self) -> None:
        clear(self._lines)
        set_shown(self.all, self._is_low)
        if self._is_low:
            return
        if len(self._left_out) <= _FEW:
            for each in self._left_out:
                self._lines.addWidget(self._person(each))
            return
        by_reason: defaultdict[str, list[LeftOut]] = defaultdict(list)
        for each in self._left_out:
            by_reason[reason_text(each)].append(each)
        set_shown(self.all, len(by_reason) > _MOST_REASONS)
        for reason, found in sorted(by_reason.items(), key=lambda each: -len(each[1]))[:_MOST_REASONS]:
            self._lines.addWidget(self._reason(reason, found))

    def _person(self, left_out: LeftOut) -> QWidget:
        name = left_out.reader.addressee.name
        said = column(ElidedLabel(name, "medium"), ElidedLabel(reason_text(left_out), "small"), spacing=0)
        remedy = button(_(left_out.remedy.label), "link", compact=True, on=lambda: self.remedy_asked.emit(left_out))
        return boxed(row((said, 1), remedy))

    def _reason(self, reason: str, found: Sequence[LeftOut]) -> QWidget:
        see = button(_("See"), "link", compact=True, on=lambda: self.reason_asked.emit(found))
        return boxed(row((ElidedLabel(reason, "small"), 1), label(str(len(found)), "strong"), see))


def reason_text(left_out: LeftOut) -> str:
    """Why somebody is left out, in one line."""
    message, values = left_out.reason
    return capitalised(_(message, **values))
