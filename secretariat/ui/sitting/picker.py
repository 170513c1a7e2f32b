"""The field that finds a voter in a few keys, with its answers below it."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import replace

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import (
    QLineEdit,
    QWidget,
)

from secretariat.association.rules.codes import CodeStanding, begins_code, is_code
from secretariat.base.i18n import _
from secretariat.meetings.sitting.rules import Elector
from secretariat.ui import theme
from secretariat.ui.icons import icon
from secretariat.ui.scans import read_codes
from secretariat.ui.sitting.boxes import CAPS
from secretariat.ui.sitting.finder import SHOWN, Finder
from secretariat.ui.sitting.people import ENTER, PeopleList, PersonLine
from secretariat.ui.widgets.basics import column, label

COUNTING = tuple(CAPS.lower())


class PersonField(QLineEdit):
    """Where one types or scans; tells what it cannot do itself."""

    entered = Signal(bool)  # with Ctrl
    left_down = Signal()
    left_out = Signal()
    digit = Signal(int)

    def __init__(self, hint: str, *, large: bool = False, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setPlaceholderText(hint)
        self.setAccessibleName(hint)
        read_codes(self)
        self.takes_digit: Callable[[int], bool] = lambda _digit: False
        if large:
            self.setProperty("large", True)
            self._scan = self.addAction(icon("scan", "text2", 18), QLineEdit.ActionPosition.LeadingPosition)
            theme.current().changed.connect(self._recolour)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        key, text = event.key(), event.text()
        if key in ENTER:
            self.entered.emit(bool(event.modifiers() & Qt.KeyboardModifier.ControlModifier))
        elif key == Qt.Key.Key_Down:
            self.left_down.emit()
        elif key == Qt.Key.Key_Escape:
            if self.text():
                self.clear()
            else:
                self.left_out.emit()
        elif text and text in "123456789" and self.takes_digit(int(text)):
            self.digit.emit(int(text))
        else:
            super().keyPressEvent(event)

    def _recolour(self) -> None:
        self._scan.setIcon(icon("scan", "text2", 18))


class PersonPicker(QWidget):
    """A field and the answers below it, painted at each key; ``picked`` gives the party and whether Ctrl was held.

    ``takes_forms``: a scanned pouvoir names its giver, who is away; elsewhere it names nobody.
    ``keep`` limits who may be picked, ``last`` are listed after the others, ``describe`` writes a line. ``nobody``
    gives the sentence that says why a text means nobody; :meth:`say` shows it here, where no strip is near.
    """

    picked = Signal(int, bool)
    nobody = Signal(str)
    emptied = Signal()

    def __init__(self, hint: str, name: str, *, large: bool = False, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.finder = Finder(())
        self.most_lines = 5
        self.takes_forms = False
        self.has_keys = True  # a digit picks an answer, and initials find one: not in what was begun over a vote
        self.keep: Callable[[int], bool] | None = None
        self.last: Callable[[], Collection[int]] = frozenset
        self.describe: Callable[[Elector], PersonLine] = plain_line
        self.field = PersonField(hint, large=large)
        self.answers = PeopleList(name)
        self.answers.hide()
        self.said = label("", "small", tone="warn", wrap=True)
        self.said.hide()
        self.setLayout(column(self.field, self.said, (self.answers, 1), spacing=4))
        self.field.takes_digit = self._takes
        self.field.textEdited.connect(lambda _text: self.look())
        self.field.textChanged.connect(self._changed)
        self.field.entered.connect(self._enter)
        self.field.digit.connect(self._pick_digit)
        self.field.left_down.connect(self._go_down)
        self.answers.chosen.connect(lambda party_id: self._pick(party_id, with_control=False))
        self.answers.left_up.connect(self.field.setFocus)

    def found(self) -> tuple[Elector, ...]:
        """The answers to what is typed."""
        if self.form_of(self.field.text()) is not None:
            return ()
        return self.finder.find(self.field.text(), last=self.last(), keep=self.keep, by_initials=self.has_keys)

    def look(self) -> None:
        """Show who the text means."""
        found = self.found()
        lines = [self.describe(each) for each in found]
        keyed = [
            line if at >= SHOWN or not self._is_keyed else replace(line, key=str(at + 1) if len(lines) > 1 else "")
            for at, line in enumerate(lines)
        ]
        self.answers.show_lines(keyed)
        self.answers.setVisible(bool(keyed))
        if keyed:
            self.answers.setFixedHeight(min(len(keyed), self.most_lines) * self.answers.sizeHintForRow(0) + 1)
            self.answers.choose_line(-1 if self.finder.is_shared(self.field.text(), found) else 0)

    def say(self, text: str) -> None:
        """Say something of what is typed, until it changes."""
        self.said.setText(text)
        self.said.show()

    def enter(self, code: str) -> None:
        """Take a whole code that was scanned elsewhere."""
        self.field.setText(code)
        self._enter(with_control=False)
        if self.field.text() == code:
            self.clear()

    def clear(self) -> None:
        """Nothing is typed any more."""
        self.field.clear()

    def _changed(self, text: str) -> None:
        self.said.hide()
        if not text:
            self.answers.hide()
            self.answers.show_lines(())
            self.emptied.emit()

    @property
    def _is_keyed(self) -> bool:
        """Whether a digit picks an answer: never behind a letter that counts, for « C 2 » is two votes against."""
        return self.has_keys and self.field.text().strip().lower() not in COUNTING

    def _takes(self, digit: int) -> bool:
        text = self.field.text()
        typed = f"{text}{digit}"
        if not text or not self._is_keyed or begins_code(typed):
            return False
        return not self.finder.is_number_so_far(typed) and digit <= len(self.answers.lines())

    def _pick_digit(self, digit: int) -> None:
        lines = self.answers.lines()
        if digit <= len(lines):
            self._pick(lines[digit - 1].id, with_control=False)

    def _enter(self, with_control: bool) -> None:
        text = self.field.text().strip()
        if not text:
            self.picked.emit(0, with_control)
            return
        found = self.found()
        if found:
            current = self.answers.current_id()
            is_among = current is not None and any(each.party_id == current for each in found)
            if not is_among and self.finder.is_shared(text, found):
                self.say(_("Several answer to “{name}”: choose with ↓, then Enter.", name=text))
                return
            wanted = current if is_among and not is_code(text) else found[0].party_id
            self._pick(wanted or found[0].party_id, with_control=with_control)
        else:
            said, code = self._nobody_text(text), self.finder.codes.read(text)
            if code is not None and code.standing is CodeStanding.EXPIRED and (bearer := self.finder.by_code(code)):
                self.field.setText(bearer.name)  # the roll tells who votes: one Entrée finds the name on it
                said = _("{refusal} It is that of {name}.", refusal=said, name=bearer.name)
            self.field.selectAll()  # the next card, or the name mended, is typed over it
            self.nobody.emit(said)

    def form_of(self, text: str) -> str | None:
        """Whose pouvoir was scanned where none is taken."""
        code = None if self.takes_forms else self.finder.codes.read(text)
        if code is None or code.refusal is not None or not code.meeting:
            return None
        giver = self.finder.by_code(code)
        return giver.name if giver is not None else code.number

    def _nobody_text(self, text: str) -> str:
        giver, code = self.form_of(text), self.finder.codes.read(text)
        if giver is not None:
            return _(
                "This is the proxy form of {name}: record it under “Proxies”. Scan a card or type a name here.",
                name=giver,
            )
        if code is not None:
            if code.refusal is not None:
                return str(code.refusal)
            named = self.finder.by_code(code)
            text = named.name if named is not None else _("No. {number}", number=code.member_numbers[-1])
        if self.keep is not None:
            return _("Nobody present answers to “{text}”.", text=text)
        return _("Nobody on the roll answers to “{text}”.", text=text)

    def _pick(self, party_id: int, *, with_control: bool) -> None:
        self.picked.emit(party_id, with_control)

    def _go_down(self) -> None:
        if self.answers.lines():
            self.answers.setFocus()
            self.answers.step(1)


def plain_line(elector: Elector) -> PersonLine:
    """A voter with number and who represents it."""
    detail = " · ".join(part for part in (elector.number, elector.representative) if part)
    return PersonLine(id=elector.party_id, icon="user", token="text2", text=elector.name, detail=detail)
