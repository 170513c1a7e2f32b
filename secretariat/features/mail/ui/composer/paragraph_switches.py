"""Show above each conditional paragraph its condition, whom it concerns, and the checkbox that switches it off."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

from PySide6.QtCore import QObject, Qt
from PySide6.QtGui import QTextBlock, QTextBlockFormat, QTextCursor
from PySide6.QtWidgets import QCheckBox

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.mail.text.template_conditions import describe_condition, evaluate_condition
from secretariat.features.mail.text.template_document import CasePath, build_off_case
from secretariat.features.mail.ui.composer.template_edit import TemplateTextEdit, list_paragraph_cases, set_case_path
from secretariat.ui import theme
from secretariat.ui.widgets.rich_text_blocks import get_block_format

SWITCH_HEIGHT = 24
_GAP = 8
_INDICATOR_WIDTH = 40


class ParagraphSwitch(QCheckBox):
    """The checkbox of a paragraph, which ``anchor`` follows through the edits."""

    def __init__(self, editor: TemplateTextEdit, block: QTextBlock) -> None:
        super().__init__(editor.viewport())
        self.anchor = QTextCursor(block)
        self.cases: CasePath = ()
        self.share = ""
        self.setCursor(Qt.CursorShape.ArrowCursor)
        self.setFont(theme.current().font("small"))


class ParagraphSwitches(QObject):
    """The checkboxes of an editor's conditional paragraphs. ``people`` has the merge values of every recipient."""

    def __init__(self, editor: TemplateTextEdit) -> None:
        super().__init__(editor)
        self.people: Sequence[Mapping[str, Any]] = ()
        self.boxes: list[ParagraphSwitch] = []
        self._editor = editor
        self._changed_ranges: list[tuple[int, int]] = []
        editor.document().contentsChange.connect(self._note_change)
        editor.document().contentsChanged.connect(self._refresh)
        editor.document().documentLayout().documentSizeChanged.connect(self._place)
        editor.verticalScrollBar().valueChanged.connect(self._place)

    def _note_change(self, position: int, _removed: int, added: int) -> None:
        self._changed_ranges.append((position, position + added))

    def _refresh(self) -> None:
        """Give a checkbox, and room for it, to the conditional paragraphs among those that changed or had one."""
        old_boxes: dict[int, ParagraphSwitch] = {}
        for box in self.boxes:
            if old_boxes.setdefault(box.anchor.blockNumber(), box) is not box:
                box.hide()
                box.deleteLater()
        blocks = {number: box.anchor.block() for number, box in old_boxes.items()}
        for start, end in self._changed_ranges:
            blocks |= {block.blockNumber(): block for block in self._editor.iter_blocks(start, end)}
        self._changed_ranges.clear()

        self.boxes = []
        margins = []
        room = theme.current().px(SWITCH_HEIGHT + _GAP)
        for number, block in sorted(blocks.items()):
            cases = list_paragraph_cases(block)
            if cases:
                box = old_boxes.pop(number) if number in old_boxes else self._add_box(block)
                self.boxes.append(self._show_cases(box, cases))
            if (block.blockFormat().topMargin() == room) != bool(cases):
                usual = get_block_format(heading=block.blockFormat().headingLevel()).topMargin()
                margins.append((block, room if cases else usual))
        for box in old_boxes.values():
            box.hide()
            box.deleteLater()

        if margins and not self._editor.document().isRedoAvailable():  # a change would discard what was undone
            self._set_top_margins(margins)
        self._place()

    def _set_top_margins(self, margins: Sequence[tuple[QTextBlock, float]]) -> None:
        cursor = QTextCursor(self._editor.document())
        cursor.joinPreviousEditBlock()
        for block, margin in margins:
            block_format = QTextBlockFormat()
            block_format.setTopMargin(margin)
            QTextCursor(block).mergeBlockFormat(block_format)
        cursor.endEditBlock()

    def _add_box(self, block: QTextBlock) -> ParagraphSwitch:
        box = ParagraphSwitch(self._editor, block)
        box.clicked.connect(partial(self._switch, box))
        box.show()
        return box

    def _show_cases(self, box: ParagraphSwitch, cases: CasePath) -> ParagraphSwitch:
        box.setEnabled(not self._editor.isReadOnly())
        if cases == box.cases:
            return box

        box.cases = cases
        box.setChecked(not cases[0].node.is_off)
        condition = cases[-1].node.cases[0].condition
        description = describe_condition(condition)
        when = _("When {condition}", condition=description) if description else _("In some cases")
        box.setAccessibleName(_("Left out") if cases[-1].node.is_off else capitalise_first(when))
        box.share = self._format_share(condition)
        box.setToolTip(join_details(box.accessibleName(), box.share))
        return box

    def _format_share(self, condition: str) -> str:
        count = sum(evaluate_condition(condition, values) for values in self.people)
        if not self.people:
            return ""
        if count == len(self.people):
            return _("all")
        if count == 0:
            return _("no recipient concerned")
        return _("{count} of {total}", count=count, total=len(self.people))

    def _place(self, *_changed: object) -> None:
        px = theme.current().px
        left = round(self._editor.document().rootFrame().frameFormat().leftMargin())
        width = self._editor.viewport().width() - 2 * left
        for box in self.boxes:
            metrics = box.fontMetrics()
            room = width - px(_INDICATOR_WIDTH) - metrics.horizontalAdvance(f" · {box.share}")
            when = metrics.elidedText(box.accessibleName(), Qt.TextElideMode.ElideRight, room)
            box.setText(join_details(when, box.share))
            top = round(self._editor.get_block_rect(box.anchor.block()).top()) - px(SWITCH_HEIGHT)
            box.setGeometry(left, top, min(width, box.sizeHint().width()), px(SWITCH_HEIGHT))

    def _switch(self, box: ParagraphSwitch, *_checked: object) -> None:
        block = box.anchor.block()
        start = block.position()
        end = start + block.length() - 1
        box.anchor.beginEditBlock()
        if box.isChecked():
            for first, last, path in list(self._editor.iter_paths(start, end)):
                set_case_path(self._editor.select_range(first, last), path[1:])
        else:
            self._editor.enclose(start, end, (build_off_case(),))
        box.anchor.endEditBlock()
