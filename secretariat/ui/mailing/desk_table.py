"""The table of the readers: the row being read is selected, who gets the text is ticked."""

from __future__ import annotations

from PySide6.QtCore import QModelIndex, QPoint, Signal

from secretariat.base.i18n import _, pgettext
from secretariat.members.rules import Channel
from secretariat.ui.mailing.desk_readers import BOTH, Reader, Readers, Ways
from secretariat.ui.mailing.words import CHANNEL_PICTURES
from secretariat.ui.widgets.columns import Column, tick_column
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_ticked import TickedRowsView


def ways_text(ways: Ways) -> str:
    """A way in the words of a menu."""
    if ways == BOTH:
        return _("E-mail and paper")
    return _("Handed over in person") if Channel.HAND in ways else "".join(_(each.label) for each in ways)


def _brief(ways: Ways) -> str:
    if ways == BOTH:
        return _("+ paper")
    if Channel.REGISTERED in ways:
        return pgettext("short", "Registered")
    return _("In person") if Channel.HAND in ways else "".join(_(each.label) for each in ways)


def columns(readers: Readers, detail_title: str) -> tuple[Column, ...]:
    """Box, reader, what he owes where it is told, channel."""
    name = Column(
        key="name",
        title=lambda: pgettext("mail", "Reader"),
        text=lambda row: row.addressee.name,
        kind="two_lines",
        width=150,
        stretch=1,
        second=lambda row: row.addressee.person,
        sort=lambda row: row.addressee.sort_key,
    )
    detail = Column(
        key="detail",
        title=lambda: detail_title,
        text=lambda row: row.addressee.detail,
        kind="amount",
        width=92,
        is_sortable=False,
    )
    way = Column(
        key="ways",
        title=lambda: _("Channel"),
        text=lambda row: _brief(readers.ways(row)),
        kind="icon_text",
        width=98,
        sign=lambda row: next((CHANNEL_PICTURES[each] for each in readers.ways(row)), ""),
    )
    return (tick_column(readers.is_chosen), name, *((detail,) if detail_title else ()), way)


class ReadersTable(TickedRowsView):
    """``ways_chosen`` gives a row and the way in which it is written to from now on."""

    ways_chosen = Signal(object, object)

    def __init__(self, readers: Readers) -> None:
        super().__init__(RowsModel(columns(readers, "")), readers.is_chosen, row_height=46, name=_("Readers"), lead=8)
        self._readers = readers
        self.clicked.connect(self._clicked)
        self.activated_row.connect(lambda row: self.ways_chosen.emit(row, readers.next_ways(row)))
        self.remove_asked.connect(lambda rows: self.ticked.emit(rows, False))
        self.menu_asked.connect(lambda place, rows: self._offer(rows[0], place))

    def _clicked(self, index: QModelIndex) -> None:
        row = self.rows_model().row_at(index.row())
        if row is not None and self.rows_model().columns[index.column()].key == "ways":
            rect = self.visualRect(index)
            self._offer(row, self.viewport().mapToGlobal(rect.bottomLeft()))

    def _offer(self, row: Reader, place: QPoint) -> None:
        """The ways that lead to somebody, the one in use marked."""
        menu = PlainMenu(self)
        for ways in self._readers.open_ways(row):
            action = menu.addAction(ways_text(ways), lambda ways=ways: self.ways_chosen.emit(row, ways))
            action.setCheckable(True)
            action.setChecked(ways == self._readers.ways(row))
        menu.popup(place)
