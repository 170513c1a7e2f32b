"""Show one line of an import beside the list, with the ways to handle it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtWidgets import QPushButton, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.features.member_import.rows import (
    ImportLine,
    LineStatus,
    MemberImportAction,
)
from secretariat.ui.design_tokens import LabelRole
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
from secretariat.ui.widgets.result_strip import ResultStrip

_MAX_EVIDENCE = 4


class ImportLineOption(NamedTuple):
    """Describe one way to handle a line. ``evidence`` lists ``(is_same, text)`` comparisons with a duplicate."""

    choice: MemberImportAction
    title: str
    detail: str = ""
    evidence: Sequence[tuple[bool, str]] = ()


def iter_line_options(line: ImportLine) -> Iterator[ImportLineOption]:
    """Yield the ways to handle an imported line, likeliest first. Keys 1, 2 and 3 follow this order."""
    duplicate = line.duplicate
    skip = ImportLineOption(MemberImportAction.SKIP, _("Skip this line"))
    somebody_else = ImportLineOption(MemberImportAction.CREATE, _("Somebody else"), _("A new record will be created"))

    if duplicate is not None and duplicate.party_id is not None:
        number = _("No. {number}", number=duplicate.number) if duplicate.number else ""
        differences = [(is_same, text) for is_same, text in duplicate.evidence if not is_same]
        likenesses = [(is_same, text) for is_same, text in duplicate.evidence if is_same]
        evidence = (differences + likenesses)[:_MAX_EVIDENCE]
        yield ImportLineOption(
            MemberImportAction.MERGE, duplicate.name, join_details(number, duplicate.place), evidence
        )
        yield somebody_else
        yield skip
    elif duplicate is not None:
        yield skip
        yield somebody_else
    elif line.may_be_member:
        yield ImportLineOption(MemberImportAction.CREATE, _("It is a member"), _("A new record will be created"))
    elif line.is_held:
        yield ImportLineOption(MemberImportAction.CREATE, _("Keep the current record"))
        yield ImportLineOption(MemberImportAction.MERGE, _("Use the values from the file"))
        yield skip
    elif (line.is_written or line.choice is MemberImportAction.SKIP) and not line.is_further:
        yield ImportLineOption(MemberImportAction.CREATE, _("Import this line"))
        yield skip


def is_already_chosen(line: ImportLine, choice: MemberImportAction) -> bool:
    """Return whether a choice is the one in force for a line, as opposed to a default that awaits a decision."""
    return line.choice is choice and not line.needs_choice and not line.may_be_member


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

        lines: tuple[tuple[str, LabelRole], ...] = ((option.title, "strong"), (option.detail, "small"))
        labels = [ElidedLabel(text, role) for text, role in lines if text]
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
        if line is None:
            self._show_heading(_("Choose a line"), "")
            self.reason.set_result("bad", "")
            self._show_options(None)
            self._texts.setVisible(False)
            return

        name = line.name or _("Line {line}", line=line.line)
        title = _("Who is {name}?", name=name) if line.needs_choice else name
        self._show_heading(title, line.place if line.duplicate is None else " ".join(line.reasons))
        reasons = " ".join(line.reasons) if line.status is LineStatus.REFUSED else ""
        self.reason.set_result("neutral" if line.handling else "bad", reasons)
        self._show_options(line)

        for text in line.warnings:
            self._add_detail(_("Detail") if line.handling else _("To check"), text)
        differences = line.compare() if line.needs_choice else line.differences
        for difference in differences:
            before = _("before: {value}", value=difference.before) if difference.before else ""
            self._add_detail(difference.label, difference.after or "—", before)
        self._texts.setVisible(self._list.count() > 0)

    def _show_heading(self, title: str, subtitle: str) -> None:
        self.name.setText(title)
        self.subtitle.setText(subtitle)
        self.subtitle.setVisible(bool(subtitle))

    def _show_options(self, line: ImportLine | None) -> None:
        options = list(iter_line_options(line)) if line is not None else []
        self.choices = [item.choice for item in options]
        for key, (card, option) in enumerate(zip(self.cards, options, strict=False), start=1):
            assert line is not None
            card.show_option(
                option, key, is_member=option.choice is MemberImportAction.MERGE and line.duplicate is not None
            )
            card.setChecked(is_already_chosen(line, option.choice))
        for index, card in enumerate(self.cards):
            card.setVisible(index < len(options))

    def _add_detail(self, title: str, text: str, below: str = "") -> None:
        texts: tuple[tuple[str, LabelRole], ...] = ((title, "caption"), (text, ""), (below, "small"))
        labels = [label(content, role, wrap=True) for content, role in texts if content]
        self._list.addWidget(wrap_layout(column(*labels, spacing=2)))
