"""Show a member's journal with its topic filters, its search and an area for dropping files."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from datetime import date

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.core.text_normalization import matches_search_key, search_key
from secretariat.features.members_tab.rows import MemberTimelineEntry, MemberTimelineTopic
from secretariat.features.members_tab.ui.timeline_view import MemberTimelineView
from secretariat.ui.widgets.basic_controls import button, column, icon_button, make_stack, row
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import ScrollColumn, make_centred_panel
from secretariat.ui.widgets.search_field import SearchField

_ALL = "all"

# Pages of the pane's stack.
_LIST_PAGE = 0
_EMPTY_PAGE = 1


class MemberTimelinePane(QWidget):
    """Combine topic filter chips, a text search, the journal list and a file drop area."""

    file_requested = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._lines: Sequence[MemberTimelineEntry] = ()
        self._search_keys: dict[str, str] = {}
        self._party_id: int | None = None
        self._today = date.min
        self._is_open = True

        self.chips = ChipBar(wraps=True)
        self.chips.add_state(_ALL, _("All"))
        for topic in MemberTimelineTopic:
            self.chips.add_state(topic, _(topic.label))
        self.search = SearchField(_("Search for a note, a file…"))
        self.search.setAcceptDrops(False)
        self.search_button = icon_button("search", _("Search the history"), on=self.take_focus, key="Ctrl+F")

        self.add_file_button = icon_button(
            "upload", _("Add a file…"), on=self.file_requested.emit, needs=Permission.COMMON
        )
        self.drop_area = button(
            _("Drop a file or an e-mail here to attach it to the record."),
            "drop",
            icon="upload",
            on=self.file_requested.emit,
            tip=_("Or click to choose one"),
            needs=Permission.COMMON,
        )
        self.drop_area.setMinimumWidth(1)

        self.view = MemberTimelineView()
        self.empty = EmptyState("note", "", has_help=False)
        self._pages = make_stack(self.view, ScrollColumn(make_centred_panel(self.empty)))

        top = Qt.AlignmentFlag.AlignTop
        head = row((self.chips, 1), (self.add_file_button, top), (self.search_button, top), spacing=2, margins=(6, 0))
        self.setLayout(
            column(
                head, row(self.search, margins=(6, 0)), (self._pages, 1), row(self.drop_area, margins=(6, 0)), spacing=6
            )
        )

        self.search.hide()
        self.chips.chosen.connect(self._on_filter_changed)
        self.search.searched.connect(self._on_filter_changed)
        self.search.list_focus_requested.connect(self.view.setFocus)

    def set_journal(self, party_id: int, lines: Sequence[MemberTimelineEntry], today: date, *, is_open: bool) -> None:
        """Show a party's journal, resetting the filters if the party changed.

        Files can be added only if ``is_open``.
        """
        is_same = party_id == self._party_id
        is_unchanged = is_same and (lines, today) == (self._lines, self._today)
        self._party_id = party_id
        self._lines = lines
        self._today = today
        self._is_open = is_open
        for part in (self.drop_area, self.add_file_button):
            part.setEnabled(is_open)

        if not is_unchanged:
            self._search_keys = {}
            if not is_same:
                self.clear_filters()
            self._apply_filters(is_same=is_same)

    def set_compact(self, is_compact: bool) -> None:
        """Replace the drop area by a small button, to save height in a short window."""
        self.drop_area.setVisible(not is_compact)
        self.add_file_button.setVisible(is_compact)
        # In a short window, notices are shown over the member list instead.
        self.view.setProperty("is_needed", not is_compact)

    def clear_filters(self) -> None:
        """Reset the topic filter and the search."""
        self.search.clear()
        self.search.hide()
        if self.chips.current() != _ALL:
            self.chips.choose(_ALL)

    def take_focus(self) -> None:
        """Show and focus the search field."""
        self.search.show()
        self.search.take_focus()

    def _on_filter_changed(self, _by: str) -> None:
        self._apply_filters(is_same=False)

    def _apply_filters(self, *, is_same: bool) -> None:
        typed = self.search.text().strip()
        topic = self.chips.current()
        matches = [line for line in self._lines if not typed or matches_search_key(typed, self._get_search_key(line))]
        counts = Counter(line.topic for line in matches)
        self.chips.set_counts(
            {_ALL: len(matches)} | {chip_topic: counts[chip_topic] for chip_topic in MemberTimelineTopic}
        )

        visible_lines = [line for line in matches if topic in (_ALL, line.topic)]
        self.view.set_lines(visible_lines, self._today, is_same=is_same)
        if typed:
            self.empty.set_texts(_("No results for “{text}” in the history", text=typed))
        else:
            self.empty.set_texts(_("Nothing yet."), _("Note a call, or drop a file.") if self._is_open else "")
        self._pages.setCurrentIndex(_LIST_PAGE if visible_lines else _EMPTY_PAGE)

    def _get_search_key(self, line: MemberTimelineEntry) -> str:
        if line.key not in self._search_keys:
            self._search_keys[line.key] = search_key(
                line.title, line.detail, line.text, *(file.name for file in line.files)
            )
        return self._search_keys[line.key]
