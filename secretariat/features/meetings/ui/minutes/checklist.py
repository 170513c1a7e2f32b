"""List what the minutes still lack, and what may be added to them."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import partial

from PySide6.QtCore import QRectF, Qt, Signal
from PySide6.QtGui import QKeyEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import (
    QAbstractButton,
    QPushButton,
    QSizePolicy,
    QWidget,
)

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.roles import Permission
from secretariat.features.meetings.minutes.rules.completeness_checks import MinutesCheck, MinutesFixTarget
from secretariat.features.meetings.ui.minutes.background_painting import BADGE_SIZE, paint_badge
from secretariat.features.meetings.ui.minutes.suggestion_list import MinutesSuggestion, MinutesSuggestionList
from secretariat.ui import theme
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    ThemedIcon,
    button,
    clear_layout,
    column,
    label,
    row,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.rich_text_edit import ENTER

_MAX_PINNED_ADDITIONS = 6
_TOP = Qt.AlignmentFlag.AlignTop


class _Badge(QWidget):
    def __init__(self, number: int) -> None:
        super().__init__()
        self._number = number
        self.setFixedSize(theme.current().px(BADGE_SIZE), theme.current().px(BADGE_SIZE))

    def paintEvent(self, _event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        paint_badge(painter, QRectF(self.rect()).center(), self._number)
        painter.end()


class _MissingItemButton(QAbstractButton):
    """Show the number, description and location of a missing item."""

    def __init__(self, number: int, check: MinutesCheck) -> None:
        super().__init__()
        self.setAccessibleName(f"{number}. {check.text}, {check.hint}")
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        texts = column(label(check.text, "medium", wrap=True), ElidedLabel(check.hint, "small"), spacing=0)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self.setLayout(row(_Badge(number), (texts, 1), ThemedIcon("right"), spacing=10, margins=(2, 6, 2, 6)))

    def paintEvent(self, _event: QPaintEvent) -> None:
        painter = QPainter(self)
        look = theme.current()
        painter.fillRect(0, self.height() - 1, self.width(), 1, look.color("border"))
        if self.hasFocus():
            painter.setPen(QPen(look.color("focus"), 2))
            painter.drawRect(self.rect().adjusted(1, 1, -1, -1))
        painter.end()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in ENTER:
            self.click()
        else:
            super().keyPressEvent(event)


class MissingItemsPanel(Panel):
    """List the items missing from the minutes.

    ``item_selected`` emits the index of a clicked item, ``fix_requested`` the check to fix, and ``default_accepted``
    the check whose standard text or usual date the user accepts.
    """

    item_selected = Signal(int)
    fix_requested = Signal(object)
    default_accepted = Signal(object)

    def __init__(self) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self._shown: tuple[Sequence[MinutesCheck], int] | None = None
        self.title = label("", "sub", wrap=True)
        self.first_button: QPushButton | None = None
        self._met_texts: list[str] = []
        self._missing_layout = column(spacing=4)
        self._met_layout = column(spacing=4)

        go_hint = label(_("go to it"), "small")
        back_hint = label(_("go back"), "small")
        self._keys = wrap_layout(row(KeyCap("F4"), go_hint, 6, KeyCap("Alt+←"), back_hint, None, spacing=6))

        self._count = label("", "small")
        self.toggle_button = button(_("See"), "link", compact=True, on=self._toggle_met_checks)
        self._met_box = wrap_layout(self._met_layout)
        self._met_box.hide()

        self.additions = MinutesSuggestionList(_("Add here"))
        self._additions_box = wrap_layout(column(label(_("Add here"), "sub"), self.additions, spacing=4))

        content = Panel("surface", margins=(16, 12, 14, 12), spacing=6)
        counted = row(ThemedIcon("checkcircle", "ok"), (self._count, 1), self.toggle_button)
        self._scrolled_additions = column(self._additions_box)
        self._pinned_additions = column(margins=(16, 4, 14, 8))
        content.add(
            self.title, self._missing_layout, self._keys, counted, self._met_box, 4, self._scrolled_additions, None
        )
        self.add((ScrollColumn(content), 1), self._pinned_additions)

    def show_additions(self, suggestions: Sequence[MinutesSuggestion]) -> None:
        """List the additions that can be inserted at the cursor."""
        shown_texts = [suggestion.text for suggestion in self.additions.suggestions]
        if [suggestion.text for suggestion in suggestions] != shown_texts:
            self.additions.show_suggestions(suggestions)
            # A short list stays in one place. A long one would leave no room for the missing items.
            layout = self._pinned_additions if len(suggestions) <= _MAX_PINNED_ADDITIONS else self._scrolled_additions
            layout.addWidget(self._additions_box)
        self._additions_box.setVisible(bool(suggestions))

    def show_checks(self, checks: Sequence[MinutesCheck], expanded_index: int) -> None:
        """Show the failed and passed checks, expanding the failed one at ``expanded_index``."""
        if self._shown == (checks, expanded_index):
            return
        self._shown = (checks, expanded_index)
        self.first_button = None
        missing = [check for check in checks if not check.is_met]
        met = [check for check in checks if check.is_met]
        self.title.setText(format_missing_count(missing))

        clear_layout(self._missing_layout)
        for index, check in enumerate(missing):
            if index == expanded_index:
                self._missing_layout.addWidget(self._build_card(index + 1, check))
            else:
                item_button = _MissingItemButton(index + 1, check)
                self._missing_layout.addWidget(item_button)
                item_button.clicked.connect(partial(self._on_item_clicked, index))

        self._keys.setVisible(bool(missing))
        self._count.setText(ngettext("{count} detail is filled in", "{count} details are filled in", len(met)))
        self._met_texts = [check.text for check in met]
        self._show_met()

    def focus_fix_button(self) -> None:
        """Focus the first button of the expanded missing item."""
        if self.first_button is not None:
            show_added_widgets(self._missing_layout)
            self.first_button.setFocus(Qt.FocusReason.ShortcutFocusReason)
            scroll_into_view(self.first_button)

    def _on_item_clicked(self, index: int, _checked: bool = False) -> None:
        self.item_selected.emit(index)

    def _build_card(self, number: int, check: MinutesCheck) -> Panel:
        card = Panel("soft", margins=(12, 10, 12, 10), spacing=6)
        card.add(row((_Badge(number), _TOP), (label(check.text, "strong", wrap=True), 1)))
        is_date = isinstance(check.suggestion, date)
        hint = _("Proposed text: “{text}”", text=check.suggestion) if check.suggestion and not is_date else check.hint
        if hint:
            card.add(label(hint, "small", wrap=True))

        if check.goal is MinutesFixTarget.REWORDING:
            self.first_button = button(
                _("Keep my text"),
                compact=True,
                on=partial(self.default_accepted.emit, check),
                needs=Permission.SECRETARIAT,
            )
            restore = button(
                _("Restore the proposed text"),
                compact=True,
                on=partial(self.fix_requested.emit, check),
                needs=Permission.SECRETARIAT,
            )
            card.add(row(self.first_button, None), row(restore, None))
            return card

        fix = button(
            _get_fix_label(check),
            "quiet" if check.suggestion else "secondary",
            compact=True,
            on=partial(self.fix_requested.emit, check),
            needs=Permission.SECRETARIAT,
        )
        buttons = [fix]
        if check.suggestion:
            accept = button(
                _("Confirm") if is_date else _("Use this text"),
                icon="check",
                compact=True,
                on=partial(self.default_accepted.emit, check),
                needs=Permission.SECRETARIAT,
            )
            buttons = [accept, fix]

        card.add(row(*buttons, None, spacing=4))
        self.first_button = buttons[0]
        return card

    def _toggle_met_checks(self) -> None:
        self._met_box.setVisible(self._met_box.isHidden())
        self.toggle_button.setText(_("See") if self._met_box.isHidden() else _("Hide"))
        self._show_met()

    def _show_met(self) -> None:
        clear_layout(self._met_layout)
        if self._met_box.isHidden():
            return
        for text in self._met_texts:
            self._met_layout.addWidget(
                wrap_layout(row((ThemedIcon("check", "ok", 14), _TOP), (label(text, "small", wrap=True), 1)))
            )


def _get_fix_label(check: MinutesCheck) -> str:
    if check.goal is MinutesFixTarget.ALTERED_RESULT:
        return _("Restore the proposed text")
    if check.goal is MinutesFixTarget.NOTICE:
        return _("Edit")
    if not check.is_omission:
        return _("See")
    if check.goal in (MinutesFixTarget.TEXT, MinutesFixTarget.RESOLUTION):
        return pgettext("missing", "Write")
    if isinstance(check.suggestion, date):
        return _("Choose another date")
    return _("Complete")


def format_missing_count(checks: Sequence[MinutesCheck]) -> str:
    """Format the number of failed checks, which are called missing only if they all are omissions."""
    count = len(checks)
    if not all(check.is_omission for check in checks):
        return ngettext("{count} point to check", "{count} points to check", count)
    return ngettext("{count} item is missing", "{count} items are missing", count) if count else _("Nothing is missing")
