"""« Ce passage s’adapte »: what a passage says in each case, side by side."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.base.i18n import _
from secretariat.mailing.phrases.passages import Case, Choice, Node, condition_text, truth
from secretariat.meetings.phrases import capitalised
from secretariat.ui.letters.paragraph_text import ParagraphText
from secretariat.ui.letters.popup import Popup
from secretariat.ui.widgets.basics import KeyCap, Pill, button, label, row

_STEPS = {Qt.Key.Key_Tab: 1, Qt.Key.Key_Backtab: -1, Qt.Key.Key_Return: 0, Qt.Key.Key_Enter: 0}


class CasesPopup(Popup):
    """``changed`` gives the path of a case and its text once the cursor leaves it; Échap leaves all as it was."""

    changed = Signal(str, str)
    left = Signal()  # the keyboard has to go elsewhere

    def __init__(self, nodes: Sequence[Node], path: str, values: Mapping[str, Any], parent: QWidget) -> None:
        super().__init__(_("This passage adapts"), parent)
        passage = _choice_at(nodes, path)
        before = path.rsplit(".", 1)[0]
        shown = next((at for at, case in enumerate(passage.cases) if truth(case.condition, values)), -1)
        self.fields: list[tuple[str, str, ParagraphText]] = []
        for at, case in enumerate(passage.cases):
            pill = Pill(_("This time"), "accent", "none", parent=self) if at == shown else None
            said = _case_text(passage.cases, case)
            self.content.addLayout(row(label(said, "field"), *((pill,) if pill else ()), None))
            field = ParagraphText(is_framed=True)
            field.setAccessibleName(said)
            field.show_nodes(case.body, values)
            field.installEventFilter(self)
            self.content.addWidget(field)
            self.fields.append((f"{before}.{at}", field.source(), field))
        done = button(_("Keep"), "primary", compact=True, on=self.close)
        self.content.addLayout(row((label(_("Esc leaves it as it was"), "small"), 1), done, KeyCap("Return")))
        self.first = self.fields[max(0, shown)][2]

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Tab goes round the cases. Entrée ends here, with Ctrl too: it keeps the passage, not the whole text."""
        if not isinstance(event, QKeyEvent) or event.key() not in _STEPS:
            return False
        event.accept()
        if event.type() == QEvent.Type.KeyPress and (step := _STEPS[Qt.Key(event.key())]):
            fields = [field for _path, _before, field in self.fields]
            at = next(at for at, field in enumerate(fields) if field is watched)
            fields[(at + step) % len(fields)].setFocus()
        elif event.type() == QEvent.Type.KeyPress:
            self.close()
        return True

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape:
            self.fields.clear()
        super().keyPressEvent(event)

    def closeEvent(self, event: Any) -> None:
        fields, self.fields = self.fields, []
        had_keyboard = self.isAncestorOf(QApplication.focusWidget() or self.window())
        for path, before, field in fields:
            if field.source() != before:
                self.changed.emit(path, field.source())
        if had_keyboard:
            self.left.emit()
        super().closeEvent(event)


def _case_text(cases: Sequence[Case], case: Case) -> str:
    if case.condition:
        return capitalised(condition_text(case.condition)) or _("In some cases")
    opposite = condition_text(f"not ({cases[0].condition})") if len(cases) == 2 else ""
    return capitalised(opposite) or _("Otherwise")


def _choice_at(nodes: Sequence[Node], path: str) -> Choice:
    """The passage that a path leads to."""
    found: Choice | None = None
    for step in path.split("/")[1:]:
        rank, at = map(int, step.split("."))
        passage = nodes[rank]
        assert isinstance(passage, Choice)
        found, nodes = passage, passage.cases[at].body
    assert found is not None
    return found


def by_channel(nodes: Sequence[Node], path: str) -> str:
    """The path of the passage around a place that is another by e-mail than on paper; empty where there is none."""
    steps = path.split("/")
    around = ("/".join(steps[:count]) for count in range(2, len(steps) + 1))
    return next((each for each in around if "by_email" in _choice_at(nodes, each).cases[0].condition), "")


def with_case(nodes: Sequence[Node], path: str, body: Sequence[Node]) -> tuple[Node, ...]:
    """The nodes with another text in one case; ``path`` is ``0/rank.case/rank.case``."""
    root, step, *rest = path.split("/")
    rank, at = map(int, step.split("."))
    passage = nodes[rank]
    assert isinstance(passage, Choice)
    case = passage.cases[at]
    inner = with_case(case.body, "/".join([root, *rest]), body) if rest else tuple(body)
    changed = Case(case.opening, case.condition, inner)
    cases = (*passage.cases[:at], changed, *passage.cases[at + 1 :])
    return (*nodes[:rank], Choice(cases, passage.closing), *nodes[rank + 1 :])
