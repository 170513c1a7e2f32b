"""Show the details of one imported line and let the user create, merge or skip it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtWidgets import QPushButton, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.features.members.importing.rows import ImportLine, LineStatus, MemberImportAction
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    KeyCap,
    ThemedIcon,
    clear_layout,
    column,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip

_MAX_EVIDENCE = 4


class ImportLineOption(NamedTuple):
    """Describe one way to handle a line. ``evidence`` lists ``(is_same, text)`` comparisons with a duplicate."""

    choice: MemberImportAction
    title: str
    detail: str = ""
    evidence: Sequence[tuple[bool, str]] = ()


def iter_line_options(line: ImportLine) -> Iterator[ImportLineOption]:
    """Yield the ways to handle an imported line, likeliest first. Keys 1, 2 and 3 follow this order."""
    duplicate, skip = line.twin, ImportLineOption(MemberImportAction.SKIP, _("Leave this line out"))
    if duplicate is not None and duplicate.party_id is not None:
        details = (_("No. {number}", number=duplicate.number) if duplicate.number else "", duplicate.place)
        evidence = sorted(duplicate.evidence, key=lambda item: item[0])[:_MAX_EVIDENCE]  # differences first
        yield ImportLineOption(MemberImportAction.MERGE, duplicate.name, " · ".join(filter(None, details)), evidence)
        yield from (ImportLineOption(MemberImportAction.CREATE, _("Somebody else"), _("A new member is made")), skip)
    elif duplicate is not None:
        yield from (skip, ImportLineOption(MemberImportAction.CREATE, _("Somebody else"), _("A new member is made")))
    elif line.may_be_member:
        yield ImportLineOption(MemberImportAction.CREATE, _("It is a member"), _("A new member is made"))
    elif line.is_held:
        yield ImportLineOption(MemberImportAction.CREATE, _("Keep what was typed"))
        yield from (ImportLineOption(MemberImportAction.MERGE, _("Take what the list says")), skip)
    elif line.is_written or line.choice is MemberImportAction.SKIP:
        yield from (ImportLineOption(MemberImportAction.CREATE, _("Import this line")), skip)


class ImportOptionCard(QPushButton):
    """Show one option for an imported line as a button, with its shortcut key."""

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("kind", "card")
        self.setCheckable(True)
        self.setAutoDefault(False)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self._content = column(spacing=4, margins=(12, 8, 12, 8))
        self.setLayout(self._content)

    def show_option(self, option: ImportLineOption, key: int, *, is_member: bool) -> None:
        """Show an option and its key number, with an avatar if it stands for an existing member."""
        clear_layout(self._content)
        labels = [
            ElidedLabel(text, role) for text, role in ((option.title, "strong"), (option.detail, "small")) if text
        ]
        initials = [Avatar(option.title, 32, square=True)] if is_member else []
        parts = [wrap_layout(row(*initials, (column(*labels, spacing=0), 1), KeyCap(str(key)), spacing=10))]
        for is_same, text in option.evidence:
            sign = ThemedIcon("check", "ok", 14) if is_same else ThemedIcon("alert", "warn", 14)
            parts.append(wrap_layout(row(sign, (ElidedLabel(text, "small"), 1))))
        for part in parts:
            part.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
            self._content.addWidget(part)
            part.show()
        self.setAccessibleName(f"{key} · {option.title}")
        self.setAccessibleDescription(", ".join((option.detail, *(text for _is_same, text in option.evidence))))
        self.updateGeometry()

    def sizeHint(self) -> QSize:
        return self._content.sizeHint()  # Qt measures a button by its text, and this one has none

    def minimumSizeHint(self) -> QSize:
        return QSize(0, self.sizeHint().height())

    def nextCheckState(self) -> None:
        """Do not toggle on click: the checked state is set from the line's choice."""


class ImportLinePanel(Panel):
    """Show an imported line's errors, options, warnings and field values."""

    chosen = Signal(object)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("surface", margins=(4, 0, 4, 0), spacing=8, parent=parent)
        self.name = label("", "sub", wrap=True)
        self.subtitle = label("", "small", wrap=True)
        self.reason = ResultStrip("bad")
        self.cards = [ImportOptionCard() for _choice in MemberImportAction]
        self.choices: list[MemberImportAction] = []
        for index, card in enumerate(self.cards):
            card.clicked.connect(lambda _checked=False, index=index: self.chosen.emit(self.choices[index]))
        self._texts = Panel("soft", margins=(14, 10, 14, 12), spacing=8)
        self._list = self._texts.content
        for heading in (self.name, self.subtitle):
            heading.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Minimum)
        self.add(self.name, self.subtitle, self.reason, *self.cards, self._texts, None)
        self.show_line(None)

    def card(self, choice: MemberImportAction) -> ImportOptionCard | None:
        """Return the card of a choice, or None if the current line does not offer that choice."""
        return self.cards[self.choices.index(choice)] if choice in self.choices else None

    def show_line(self, line: ImportLine | None) -> None:
        """Show an imported line, or a placeholder for None."""
        clear_layout(self._list)
        name = _("Choose a line") if line is None else line.name or _("Line {line}", line=line.line)
        self.name.setText(_("Who is {name}?", name=name) if line is not None and line.needs_choice else name)
        is_refused = line is not None and line.status is LineStatus.REFUSED
        subtitle_parts = () if line is None else line.reasons if line.twin is not None else (line.place,)
        self.subtitle.setText(" ".join(subtitle_parts))
        self.subtitle.setVisible(bool(self.subtitle.text()))
        reasons = " ".join(line.reasons) if line is not None and is_refused else ""
        self.reason.set_result("neutral" if line is not None and line.done else "bad", reasons)
        self._show_options(line)
        for text in line.warnings if line is not None else ():
            self._add_detail(_("To look at"), text)
        for difference in line.differences if line is not None else ():
            before = _("before: {value}", value=difference.before) if difference.before else ""
            self._add_detail(difference.label, difference.after or "—", before)
        self._texts.setVisible(self._list.count() > 0)

    def _show_options(self, line: ImportLine | None) -> None:
        options = list(iter_line_options(line)) if line is not None else []
        self.choices = [item.choice for item in options]
        for key, (card, option) in enumerate(zip(self.cards, options, strict=False), start=1):
            assert line is not None
            card.show_option(option, key, is_member=option.choice is MemberImportAction.MERGE and line.twin is not None)
            card.setChecked(line.choice is option.choice and not line.needs_choice and not line.may_be_member)
        for index, card in enumerate(self.cards):
            card.setVisible(index < len(options))

    def _add_detail(self, title: str, text: str, below: str = "") -> None:
        texts = ((title, "caption"), (text, ""), (below, "small"))
        labels = [label(content, role, wrap=True) for content, role in texts if content]
        self._list.addWidget(wrap_layout(column(*labels, spacing=2)))
