"""The journal with what narrows it, and the place where files are brought."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from datetime import date

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _
from secretariat.base.text import is_found, search_key
from secretariat.directory.rows import JournalLine, Topic
from secretariat.ui.notes.journal import JournalView
from secretariat.ui.widgets.basics import button, column, icon_button, row, stacked
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.panels import EmptyState, ScrollColumn, centred

_ALL = "all"


class JournalPane(QWidget):
    """Chips that count, a lens that looks in all that the lines say, the list, the strip."""

    file_asked = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._lines: Sequence[JournalLine] = ()
        self._keys: dict[str, str] = {}
        self._party_id, self._today, self._is_open = 0, date.min, True
        self.chips = ChipBar(wraps=True)
        self.chips.add_state(_ALL, _("All"))
        for topic in Topic:
            self.chips.add_state(topic, _(topic.label))
        self.search = SearchField(_("A word of a note, the name of a file…"))
        self.search.setAcceptDrops(False)
        self.lens = icon_button("search", _("Search in the journal"), on=self.take_focus, key="Ctrl+F")
        self.bring = icon_button("upload", _("Add a file…"), on=self.file_asked.emit)
        self.strip = button(
            _("Drop a file or an e-mail here: it stays with the record."),
            "drop",
            icon="upload",
            on=self.file_asked.emit,
            tip=_("Or click to choose one"),
        )
        self.strip.setMinimumWidth(1)
        self.view, self.empty = JournalView(), EmptyState("note", "")
        self._pages = stacked(self.view, ScrollColumn(centred(self.empty)))
        top = Qt.AlignmentFlag.AlignTop
        head = row((self.chips, 1), (self.bring, top), (self.lens, top), spacing=2, margins=(6, 0))
        self.setLayout(
            column(head, row(self.search, margins=(6, 0)), (self._pages, 1), row(self.strip, margins=(6, 0)), spacing=6)
        )
        self.search.hide()
        self.chips.chosen.connect(self._narrow)
        self.search.searched.connect(self._narrow)
        self.search.left_down.connect(self.view.setFocus)

    def set_journal(self, party_id: int, lines: Sequence[JournalLine], today: date, *, is_open: bool) -> None:
        """Show a journal, whole when it is that of another member; files are brought to one that ``is_open``."""
        is_same = party_id == self._party_id
        is_known = is_same and (lines, today) == (self._lines, self._today)
        self._party_id, self._lines, self._today, self._is_open = party_id, lines, today, is_open
        for part in (self.strip, self.bring):
            part.setEnabled(is_open)
        if not is_known:
            self._keys = {}
            if not is_same:
                self.show_whole()
            self._show(is_same=is_same)

    def set_low(self, is_low: bool) -> None:
        """In a low window the strip gives its room to the lines."""
        self.strip.setVisible(not is_low)
        self.bring.setVisible(is_low)
        self.view.setProperty("is_needed", not is_low)  # a notice goes over the list of members instead

    def show_whole(self) -> None:
        """Leave the chip and the search."""
        self.search.clear()
        self.search.hide()
        if self.chips.current() != _ALL:
            self.chips.choose(_ALL)

    def take_focus(self) -> None:
        """Ctrl+F."""
        self.search.show()
        self.search.take_focus()

    def _narrow(self, _by: str) -> None:
        self._show(is_same=False)

    def _show(self, *, is_same: bool) -> None:
        typed, topic = self.search.text().strip(), self.chips.current()
        found = [line for line in self._lines if not typed or is_found(typed, self._key(line))]
        counts = Counter(line.topic for line in found)
        self.chips.set_counts({_ALL: len(found)} | {each: counts[each] for each in Topic})
        shown = [line for line in found if topic in (_ALL, line.topic)]
        self.view.set_lines(shown, self._today, is_same=is_same)
        if typed:
            self.empty.set_texts(_("Nothing for “{text}” in this journal", text=typed))
        else:
            self.empty.set_texts(_("Nothing yet."), _("Note a call, or drop a file.") if self._is_open else "")
        self._pages.setCurrentIndex(0 if shown else 1)

    def _key(self, line: JournalLine) -> str:
        if line.key not in self._keys:
            self._keys[line.key] = search_key(line.title, line.detail, line.text, *(each.name for each in line.files))
        return self._keys[line.key]
