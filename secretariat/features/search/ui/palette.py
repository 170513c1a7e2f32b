"""Show the Ctrl+K palette: a search field that keeps the focus, grouped results and a preview."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from PySide6.QtCore import QEvent, QObject, QPoint, QRect, Qt, QTimer
from PySide6.QtGui import QGuiApplication, QKeyEvent, QKeySequence, QMouseEvent, QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QApplication, QLabel, QLineEdit, QSizePolicy, QWidget
from shiboken6 import isValid

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.routes import LogCallRoute
from secretariat.features.search.rows import SearchResult
from secretariat.features.search.ui.key_hints import PaletteKeyHints, build_key_hint
from secretariat.features.search.ui.palette_actions import PaletteAction
from secretariat.features.search.ui.palette_controller import PaletteController, PaletteResults
from secretariat.features.search.ui.palette_items import PaletteItem
from secretariat.features.search.ui.preview_panel import PREVIEW_WIDTH, SearchPreviewPanel
from secretariat.features.search.ui.results_layout import NO_ROW, PaletteResultsLayout
from secretariat.features.search.ui.results_view import PaletteResultsView
from secretariat.hookspecs.search import SearchGroup
from secretariat.hookspecs.window import SearchHost
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.help_request import request_help
from secretariat.ui.screen_reader import announce
from secretariat.ui.widgets.basic_controls import ThemedIcon, column, divider_line, label, row, wrap_layout
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import Panel

_MAX_WIDTH = 1_040
_MIN_HEIGHT = 320
_MAX_HEIGHT = 660
_TOP = 36
_EDGE = 24
_MIN_WIDTH_WITH_PREVIEW = 1_100
_TAB_HINT_WIDTH = 120
_QUERY_LIFETIME_MS = 60_000
_PREVIEW_DELAY_MS = 90  # the preview waits for a pause in typing
_ALL = "all"  # key of the chip that filters nothing
_TEXT_KEYS = frozenset(range(0x100)) - {Qt.Key.Key_C, Qt.Key.Key_K}  # passed straight to the field
_STEPS = {Qt.Key.Key_Down: 1, Qt.Key.Key_Up: -1, Qt.Key.Key_PageDown: 8, Qt.Key.Key_PageUp: -8}


def _build_search_field() -> QLineEdit:
    field = QLineEdit()  # its border is a separate widget, so typing does not repaint it
    field.setPlaceholderText(_("Search for a name, a number, a document or an action"))
    field.setAccessibleName(field.placeholderText())
    field.setProperty("asking", True)
    field.setMaxLength(200)
    return field


def _build_group_chips() -> ChipBar:
    """Build the filter: a chip for all results, and a hidden one for each group."""
    short_labels = {
        SearchGroup.PHONES: _("Telephones"),
        SearchGroup.PEOPLE: _("Members"),
        SearchGroup.MINUTES: pgettext("step", "Minutes"),
        SearchGroup.OCCASIONS: pgettext("events", "Gatherings"),
        SearchGroup.WORKS: _("Activities"),
    }

    chips = ChipBar()
    chips.add_state(_ALL, _("All"))
    for group in SearchGroup:
        chips.add_state(group, short_labels.get(group) or _(group.label)).hide()
    for key in (_ALL, *SearchGroup):
        chips.chip(key).setFocusPolicy(Qt.FocusPolicy.NoFocus)
    return chips


def _build_message_label() -> QLabel:
    message = label("", "muted", wrap=True)
    message.setContentsMargins(20, 12, 20, 4)
    message.setSizePolicy(message.sizePolicy().horizontalPolicy(), QSizePolicy.Policy.Preferred)
    message.setWordWrap(True)
    message.hide()
    return message


class SearchPalette(QWidget):
    """Cover and dim the main window. It is a child widget so that no key typed after Ctrl+K is lost."""

    _window: Any = None  # Qt still sends events while Python collects the window

    def __init__(self, context: UiContext, host: SearchHost) -> None:
        super().__init__(host.window)
        self._host = host
        self.hide()
        self._context = context
        self._previous_focus: QWidget | None = None
        self._results = PaletteResults(PaletteResultsLayout(()))
        self._displayed_counts: dict[SearchGroup, int] = {}
        self._group: SearchGroup | None = None  # the active filter
        self._is_user_selection = False
        self._is_preview_only = False
        self._pending_action: Callable[[], object] | None = None  # for a key pressed before any result arrived
        self._announced: tuple[str, ...] = ()
        self.controller = PaletteController(context, self, host.list_menu_commands)

        self.field = _build_search_field()
        self.chips = _build_group_chips()
        self._tab_hint = build_key_hint("Tab", pgettext("key", "filter"))
        self.message = _build_message_label()
        self.results_view = PaletteResultsView(context.today)
        self.preview = SearchPreviewPanel(context)
        self.keys = PaletteKeyHints()
        self._build_frame()

        self._preview_timer = make_debounce_timer(self, _PREVIEW_DELAY_MS, self._update_preview)
        self._clear_timer = make_debounce_timer(self, _QUERY_LIFETIME_MS, self.field.clear)
        self._window = host.window
        self._connect()

    def _build_frame(self) -> None:
        self._list = wrap_layout(column(self.message, (self.results_view, 1), spacing=0))
        self._separator = divider_line(vertical=True)

        field_frame = Panel("asking", margins=(7, 0))
        field_frame.add(row(ThemedIcon("search"), (self.field, 1), spacing=12))
        self._head = wrap_layout(
            column(field_frame, row(self.chips, None, self._tab_hint), spacing=10, margins=(16, 16, 16, 12))
        )

        self.frame = Panel("dialog", margins=(0,), spacing=0, parent=self)
        self.frame.setAccessibleName(_("Search everywhere"))
        middle = row((self._list, 1), self._separator, self.preview, spacing=0)
        self.frame.add(self._head, divider_line(), (middle, 1), divider_line(), self.keys)

    def _is_narrow(self) -> bool:
        """Return whether the window is too narrow to show the preview beside the results."""
        return self.width() < _MIN_WIDTH_WITH_PREVIEW

    def _connect(self) -> None:
        self.field.textChanged.connect(self._on_text_changed)
        self.chips.chosen.connect(self._filter)
        self.controller.changed.connect(self._refresh)
        self.results_view.chosen.connect(self._on_row_selected)
        self.results_view.all_requested.connect(self.chips.choose)
        self.results_view.opened.connect(self.open_selected)
        self.preview.open_requested.connect(self.open_selected)
        self.preview.copy_requested.connect(self.copy)
        self.preview.note_requested.connect(self.note_call)
        self.preview.follow_up_requested.connect(self._open_follow_up)
        self.preview.height_changed.connect(self._update_layout)
        self._host.pages.currentChanged.connect(self.dismiss)
        self._window.installEventFilter(self)

    def open(self, text: str = "") -> None:
        """Open the palette with a text or, without one, with the query of the last minute."""
        if self.isHidden():
            self._previous_focus = QApplication.focusWidget()
            self._clear_timer.stop()
            self._show_all()
            self.controller.update_index()
            self.controller.set_current_record(self._host.get_current_page().build_current_record_menu())
            self.setGeometry(self._window.rect())
            self.show()
            self.raise_()

        # Avoid repainting the dimmed page at each key. A theme change resets this attribute.
        self.field.setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)
        self.field.setFocus(Qt.FocusReason.ShortcutFocusReason)
        self.field.selectAll()
        # Installing the filter again makes it run before the one that the window installs on the focused field.
        self.field.installEventFilter(self)

        if text and text != self.field.text():
            self.field.setText(text)
        else:
            self._search()
        self._update_preview()

    def dismiss(self) -> None:
        """Hide the palette and restore the previous focus."""
        if self.isHidden():
            return

        self._pending_action = None
        self._announced = ()
        self.hide()
        self._preview_timer.stop()
        self._clear_timer.start()

        before = self._previous_focus
        self._previous_focus = None
        if before is not None and isValid(before) and before.isVisible() and before is not self._host.field:
            before.setFocus()
        else:
            self._host.get_current_page().setFocus()
            self._host.get_current_page().activate()

    # Searching

    def _on_text_changed(self, text: str) -> None:
        self._pending_action = None
        if not text:
            self._show_all()
        if not self.isHidden():
            self._search()

    def _show_all(self) -> None:
        self._group = None
        self.chips.chip(_ALL).setChecked(True)

    def _filter(self, chip: str) -> None:
        self._group = None if chip == _ALL else SearchGroup(chip)
        self._search()

    def _search(self) -> None:
        self._is_user_selection = False
        self._set_preview_only(False)
        self._show_results(None)

    def _refresh(self) -> None:
        """Search again after the index changed, keeping the user's selection in position."""
        if self.isHidden():
            return
        self._show_results(self.results_view.current if self._is_user_selection else None)

        can_act = self.results_view.current is not None or not self.controller.is_indexing
        if self._pending_action is not None and can_act:
            action = self._pending_action
            self._pending_action = None
            if not self._results.message:  # do not act on a correction that the user has not seen
                action()

    def _show_results(self, selected: PaletteItem | None) -> None:
        old_message = self._results.message
        old_height = self.results_view.content_height
        results = self.controller.build_results(self.field.text(), self._group)
        self._results = results
        if self._group is not None and self._group not in results.counts:
            self._show_all()
        self._show_counts()

        if results.message != old_message:
            self.message.setText(results.message)
            self.message.setVisible(bool(results.message))

        same_index = _find_item_index(results.listing.hits, selected)
        if same_index is not None:
            index = same_index
        elif results.has_no_match:
            index = NO_ROW
        else:
            index = 0
        self.results_view.show_listing(results.listing, index=index, keeps_position=same_index is not None)
        self.keys.status.setText(self.controller.status_text)

        if self.results_view.content_height > max(old_height, self.results_view.height()):
            self._update_layout()
        self._preview_timer.start()

    def _show_counts(self) -> None:
        if (counts := self._results.counts) == self._displayed_counts:
            return
        self._displayed_counts = counts
        self.chips.chip(_ALL).set_count(sum(counts.values()) or None)
        for group in SearchGroup:
            self.chips.chip(group).setVisible(group in counts)
            if group in counts:
                self.chips.chip(group).set_count(counts[group])

    def _on_row_selected(self) -> None:
        self._is_user_selection = True
        self._update_preview()

    def _update_preview(self) -> None:
        """Update the preview and the key hints for the selected row."""
        self._preview_timer.stop()
        hit = self.results_view.current
        self.preview.show_hit(hit)
        self.keys.show_keys(self._list_key_hints(hit))

        description = ", ".join(filter(None, (hit.title.text, hit.detail.text))) if hit is not None else ""
        self.field.setAccessibleDescription(" ".join(filter(None, (self._results.message, description))))
        self._announce_results(description)
        self._update_layout()

    def _list_key_hints(self, hit: PaletteItem | None) -> list[str]:
        """Return the names of the hints that apply while this row is selected."""
        names = ["clear" if self.field.text() else "close"]
        if self.results_view.hits:
            names.append("choose")
        if self._is_preview_only:
            names.append("back")
        if hit is None:
            return names

        is_person = hit.member is not None
        names.append("record" if is_person else "open")
        if hit.accepts_call_note:
            names.append("call")
        if hit.result is not None and not is_person:
            names.append("copy")
        if hit.result is not None and self._is_narrow() and not self._is_preview_only:
            names.append("summary" if is_person else "read")
        return names

    def _announce_results(self, description: str) -> None:
        """Say the number of results and the selected one, since the focus stays in the field."""
        count = sum(self._results.counts.values())
        total = ngettext("{count} result", "{count} results", count) if count else ""
        sentences = (description,) if self._is_user_selection else (self._results.message, total, description)
        if sentences != self._announced:
            self._announced = sentences
            announce(self.field, *sentences)

    def _set_preview_only(self, is_preview_only: bool) -> None:
        """Show the preview instead of the results in a narrow window, or switch back."""
        if is_preview_only != self._is_preview_only:
            self._is_preview_only = is_preview_only
            self._update_layout()
            self._update_preview()

    def _update_layout(self) -> None:
        look = theme.current()
        is_narrow = self._is_narrow()
        is_preview_only = is_narrow and self._is_preview_only
        has_panel = is_preview_only or not (is_narrow or self._results.has_no_match)
        width = min(look.px(_MAX_WIDTH), self.width() - 2 * _EDGE)

        self._list.setVisible(not is_preview_only)
        self.results_view.opens_on_single_click = not has_panel
        self._separator.setVisible(has_panel and not is_preview_only)
        self.preview.setVisible(has_panel)
        self.preview.setFixedWidth(width - 2 if is_preview_only else look.px(PREVIEW_WIDTH))
        self._tab_hint.setVisible(
            bool(self._results.counts) and self.chips.sizeHint().width() + _TAB_HINT_WIDTH < width
        )

        list_width = width - self.preview.width() if has_panel else width
        message_height = self.message.heightForWidth(list_width) if self._results.message else 0
        preview_height = self.preview.needed_height if has_panel else 0
        body_height = max(self.results_view.content_height + message_height, preview_height)
        needed = self._head.sizeHint().height() + self.keys.sizeHint().height() + body_height + 4

        top = _EDGE if is_narrow else _TOP
        height = min(max(needed, _MIN_HEIGHT), look.px(_MAX_HEIGHT), self.height() - top - _EDGE)
        self.frame.setGeometry(QRect((self.width() - width) // 2, top, width, height))

    # Actions

    def open_selected(self) -> None:
        """Open the selected row or, while indexing, the first result that arrives."""
        if (hit := self.results_view.current) is None:
            self._pending_action = self.open_selected if self.controller.is_indexing else None
            return
        self.controller.record_use(hit)
        self.dismiss()

        target = hit.target
        if isinstance(target, PaletteAction) and target.action is not None and target.menu is not None:
            target.menu.popup(self._window.mapToGlobal(self.frame.geometry().center()), target.action)
            target.menu.setActiveAction(target.action)
        elif isinstance(target, PaletteAction) and target.action is not None:
            QTimer.singleShot(0, target.action, target.action.trigger)
        elif isinstance(target, SearchResult) and target.entry.file is not None:
            from secretariat.features.search.ui.open_document import open_search_document

            open_search_document(self._context, self._window, target.entry.file, target.entry.source.title)
        elif target.route is not None:
            self._context.go_to(target.route)
            if isinstance(target, PaletteAction) and target.instructions:
                self._context.notify(target.instructions)

    def note_call(self) -> None:
        """Open the selected member's record with the cursor in the call note."""
        hit = self.results_view.current
        if hit is None:
            self._pending_action = self.note_call if self.controller.is_indexing else None
        elif hit.member is None:
            self.keys.status.setText(_("Select the caller first."))
        else:
            self.controller.record_use(hit)
            self.dismiss()
            self._context.go_to(LogCallRoute(hit.member.party_id, hit.member.person_id))

    def copy(self) -> None:
        """Copy the selected sentence and its source to the clipboard."""
        if (hit := self.results_view.current) is not None and hit.result is not None:
            QGuiApplication.clipboard().setText(hit.result.quotation)
            self.keys.status.setText(_("The text is copied, with its source."))

    def _open_follow_up(self, result: SearchResult) -> None:
        self.dismiss()
        self._context.go_to(result.route)

    def _next_chip(self, step: int) -> None:
        keys = [_ALL, *(group for group in SearchGroup if group in self._results.counts)]
        self.chips.choose(keys[(keys.index(self.chips.current()) + step) % len(keys)])

    # Keys and clicks

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Follow the window's size, and keep the keys and the focus in the open palette."""
        kind = event.type()
        if self._window is None or self.isHidden():
            return False

        if watched is self._window:
            if isinstance(event, QResizeEvent):
                self.setGeometry(QRect(QPoint(), event.size()))
                if not self._is_narrow():
                    self._is_preview_only = False
                self._update_preview()
        elif kind == QEvent.Type.ShortcutOverride and isinstance(event, QKeyEvent):
            # Block the page's shortcuts, apart from Ctrl+Q: Ctrl+Enter would save the form underneath.
            event.setAccepted(event.key() != Qt.Key.Key_Q)
            return True
        elif kind == QEvent.Type.KeyPress and isinstance(event, QKeyEvent):
            if event.key() in _TEXT_KEYS or not self._handle_key(event):
                self.field.keyPressEvent(event)
            return True
        elif kind in (QEvent.Type.FocusOut, QEvent.Type.FocusIn):
            # A page that was still loading may take the focus.
            QTimer.singleShot(0, self, self._reclaim_focus)
        return False

    def _reclaim_focus(self) -> None:
        if not self.isHidden() and self._window.focusWidget() is not self.field:
            self._previous_focus = self._window.focusWidget()
            self.field.setFocus()
        self.field.installEventFilter(self)

    def _handle_key(self, event: QKeyEvent) -> bool:
        key = Qt.Key(event.key())
        field = self.field
        has_control = bool(event.modifiers() & Qt.KeyboardModifier.ControlModifier)

        if key in _STEPS:
            field.deselect()
            self.results_view.step(_STEPS[key])
        elif key in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            if event.isAutoRepeat():
                return True
            if has_control:
                self.note_call()
            else:
                self.open_selected()
        elif key in (Qt.Key.Key_Tab, Qt.Key.Key_Backtab):
            self._next_chip(1 if key == Qt.Key.Key_Tab else -1)
        elif key in (Qt.Key.Key_Left, Qt.Key.Key_Escape) and self._is_preview_only:
            self._set_preview_only(False)
        elif key == Qt.Key.Key_Right and self._is_narrow() and self.results_view.current is not None:
            if field.cursorPosition() < len(field.text()) or field.hasSelectedText():
                return False
            self._set_preview_only(True)
        elif key == Qt.Key.Key_Escape and field.text():
            field.clear()
        elif key == Qt.Key.Key_Escape:
            self.dismiss()
        elif event.matches(QKeySequence.StandardKey.Copy) and not field.hasSelectedText():
            self.copy()
        elif key == Qt.Key.Key_F1:
            request_help(self)
        elif key == Qt.Key.Key_K and has_control:
            self._pending_action = None  # a new query starts
            field.selectAll()
        else:
            return False
        return True

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Close the palette on a click outside its frame."""
        if not self.frame.geometry().contains(event.position().toPoint()):
            self.dismiss()

    def paintEvent(self, event: QPaintEvent) -> None:
        """Dim the window behind the palette."""
        painter = QPainter(self)
        painter.fillRect(event.rect(), theme.current().color("scrim"))
        painter.end()


def _find_item_index(items: Sequence[PaletteItem], wanted: PaletteItem | None) -> int | None:
    if wanted is None:
        return None
    return next((index for index, item in enumerate(items) if item.identity == wanted.identity), None)
