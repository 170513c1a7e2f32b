"""The left of the desk: who gets the text, which way, and who is left out."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from PySide6.QtCore import QTimer, Signal
from PySide6.QtWidgets import QFrame

from secretariat.base.i18n import _
from secretariat.ui.dues.payer import PayerEdit
from secretariat.ui.mailing.desk_aside import Aside, reason_text
from secretariat.ui.mailing.desk_readers import HERE, LeftOut, Reader, Readers, Ways
from secretariat.ui.mailing.desk_table import ReadersTable, columns
from secretariat.ui.widgets.basics import boxed, button, column, icon_button, label, line, row, stacked
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.fields import SearchField

_WIDTHS, _WIDTHS_WITH_DETAIL = (300, 392), (392, 408)  # on a small window, and on others
_SEARCH, _NEWCOMER, _LEFT_OUT = 1, 2, 3


class ReadersColumn(QFrame):
    """``changed`` when others get the text, or another way; ``remedy_asked`` gives somebody who cannot be included
    here, ``added`` the id of a member who was found by name."""

    changed = Signal()
    remedy_asked = Signal(object)
    added = Signal(int, str)

    def __init__(self, readers: Readers) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self._readers = readers
        self._detail_title, self._is_narrow = "", False
        self.add = button(_("Add"), "link", icon="plus", on=self.find_by_name)
        self._head = boxed(row(label(_("Readers"), "sub"), None, self.add, margins=(16, 10, 12, 0)))
        self.chips = ChipBar()
        for key, text in (("all", _("Everybody")), ("email", _("E-mail")), ("paper", _("Paper"))):
            self.chips.add_state(key, text)
        self.search = SearchField(_("Name, number, address"))
        self.newcomer = PayerEdit()
        self.table = ReadersTable(readers)
        self.aside = Aside()
        self._reason = ElidedLabel("", "strong")
        self._look = icon_button("search", _("Find a reader"), on=self.look_for, key="Ctrl+F")
        self._filters = stacked(
            boxed(row(self.chips, None, self._look)),
            boxed(row((self.search, 1), icon_button("x", _("Show all readers"), on=self.show_all))),
            boxed(row((self.newcomer, 1), icon_button("x", _("Show all readers"), on=self.show_all))),
            boxed(row(icon_button("back", _("Show all readers"), on=self.show_all), (self._reason, 1))),
        )
        self._filters.setFixedHeight(34)
        self.setLayout(
            column(
                self._head,
                boxed(row(self._filters, margins=(16, 2, 8, 6))),
                line(),
                (self.table, 1),
                self.aside,
                spacing=0,
            )
        )
        self.setFocusProxy(self.table)
        self.chips.chosen.connect(lambda _key: self._filter())
        self.search.serve(self.table)
        self.search.searched.connect(lambda _text: self._read_first())
        self.newcomer.value_changed.connect(self._add)
        self.table.ticked.connect(self._tick)
        self.table.ways_chosen.connect(self._set_ways)
        self.aside.remedy_asked.connect(self.remedy)
        self.aside.reason_asked.connect(self._list)
        self._filter()

    # Showing

    def show_readers(self, detail_title: str) -> None:
        """Show who was read; the row being read stays."""
        if detail_title != self._detail_title:
            self._detail_title = detail_title
            shown = columns(self._readers, detail_title)
            self.table.rows_model().set_columns(shown)
            self.table.layout_of_columns.follow(shown)
            self.table.layout_of_columns.reset()
        self.table.rows_model().replace(list(self._readers.all.values()))
        self._filter()
        self.say_counts()

    def set_narrow(self, is_narrow: bool, *, is_picked: bool) -> None:
        """On a small window the names come first: who is left out is one line, and the title goes, unless the readers
        are picked one by one with its « Ajouter »."""
        self._is_narrow = is_narrow
        self._head.setVisible(not is_narrow or is_picked)
        self._look.setVisible(not is_narrow)
        self.aside.set_low(is_narrow)
        narrow, wide = _WIDTHS_WITH_DETAIL if self._detail_title else _WIDTHS
        self.setFixedWidth(narrow if is_narrow else wide)

    def say_counts(self) -> None:
        """Say how many get the text, which way, and who does not."""
        chosen = self._readers.chosen()
        self.chips.set_counts(
            {
                "all": len(chosen),
                "email": sum(map(self._readers.by_email, chosen)),
                "paper": sum(map(self._readers.on_paper, chosen)),
            }
        )
        self.aside.show_left_out(self._readers.aside(), len(self._readers.all))
        self.table.viewport().update()
        self.table.horizontalHeader().viewport().update()

    # Filters

    def begin(self) -> None:
        """Every writing begins with everybody."""
        self.chips.choose("all")
        self.show_all()

    def read(self, party_id: int) -> None:
        """Go to the message of somebody, over the filters if need be."""
        if not self.table.select_id(party_id):
            self.begin()
            self.table.select_id(party_id)

    def look_for(self) -> None:
        """Look for somebody among the readers."""
        self._filters.setCurrentIndex(_SEARCH)
        self.search.take_focus()

    def find_by_name(self) -> None:
        """Look for somebody else to write to."""
        self._filters.setCurrentIndex(_NEWCOMER)
        self.newcomer.setFocus()

    def _add(self, party_id: int | None) -> None:
        if party_id is not None:
            QTimer.singleShot(0, self.newcomer, self.newcomer.clear)  # it stays open for the next name
            self.added.emit(party_id, self.newcomer.person)

    def show_all(self) -> bool:
        """Leave the search or the list of who is left out; false when neither was shown."""
        was_other = self._filters.currentIndex() > 0
        self.search.clear()
        self._filters.setCurrentIndex(0)
        self._filter()
        return was_other

    def refilter(self) -> None:
        """Show who stands in the list now, unless a search or those who are left out are shown."""
        if not self._filters.currentIndex():
            self._filter()

    def _filter(self) -> None:
        readers = self._readers
        ways: dict[str, Callable[[Reader], bool]] = {"email": readers.by_email, "paper": readers.on_paper}
        self._show_only(readers.is_listed, ways.get(self.chips.current()))

    def _show_only(self, test: Callable[[Reader], bool], way: Callable[[Reader], bool] | None = None) -> None:
        table, before = self.table, self.table.current_row()
        table.blockSignals(True)  # else nobody would be read for a moment
        table.rows_model().set_filter("way", way)
        table.rows_model().set_filter("who", test)
        self._read_first()
        table.blockSignals(False)
        if table.current_row() is not before:
            table.current_changed.emit(table.current_row())

    def _read_first(self) -> None:
        """When who was read is no longer shown, go to the first who is."""
        if self.table.current_row() is None and self.table.rows_model().rowCount():
            self.table.selectRow(0)

    def _list(self, left_out: Sequence[LeftOut]) -> None:
        """Show those who are left out, with the reason above them."""
        reasons = {reason_text(each) for each in left_out}
        ids = {each.reader.id for each in left_out}
        self._reason.setText(reasons.pop() if len(reasons) == 1 else _("Left out"))
        self._filters.setCurrentIndex(_LEFT_OUT)
        self._show_only(lambda reader: reader.id in ids)

    # What a hand changes

    def _tick(self, rows: Sequence[Reader], is_ticked: bool) -> None:
        self._readers.choose(rows, is_ticked)
        self._tell()

    def _set_ways(self, reader: Reader, ways: Ways) -> None:
        self._readers.set_ways(reader, ways)
        self._tell()

    def include(self, reader: Reader) -> None:
        """Tick somebody who was found by name, and show him, or say why he cannot be written to."""
        self._readers.choose((reader,), True)
        left_out = self._readers.left_out(reader)
        if left_out is not None:
            self._list((left_out,))
        self._tell()
        self.read(reader.id)

    def remedy(self, left_out: LeftOut) -> None:
        """Do what can be done about somebody who is left out."""
        if left_out.remedy in HERE:
            self._readers.choose((left_out.reader,), True)
            self._filter()
            self._tell()
        else:
            self.remedy_asked.emit(left_out)

    def _tell(self) -> None:
        self.say_counts()
        self.changed.emit()
