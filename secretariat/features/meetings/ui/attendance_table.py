"""Provide the table of a meeting's attendance: its rows, columns and keys."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import lru_cache
from typing import NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence, QMouseEvent
from PySide6.QtWidgets import QTableView

from secretariat.core.i18n import _, pgettext
from secretariat.core.name_matching import NameChoice
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import search_key
from secretariat.core.tones import Tone
from secretariat.db.change_feed import Changes
from secretariat.features.meetings.rows import AttendanceDetail, MeetingAttendanceRow
from secretariat.features.meetings.rules.proxies import VOID_STATUSES, PersonKey, ProxyStatus
from secretariat.features.meetings.rules.states import ATTENDING_STATUSES, PRESENCE_LABELS, AttendanceStatus
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel

# Every line is built again after each tick, and folding its names is most of that work.
get_search_key = lru_cache(maxsize=20_000)(search_key)


class _PillStyle(NamedTuple):
    tone: Tone
    sign: str


_PRESENCE_STYLES = {
    AttendanceStatus.PRESENT: _PillStyle("ok", "done"),
    AttendanceStatus.REMOTE: _PillStyle("info", "done"),
    AttendanceStatus.REPRESENTED: _PillStyle("plum", "part"),
    AttendanceStatus.EXCUSED: _PillStyle("neutral", "none"),
    AttendanceStatus.ABSENT: _PillStyle("neutral", "none"),
}


PRESENCE_KEYS = {
    Qt.Key.Key_P: AttendanceStatus.PRESENT,
    Qt.Key.Key_D: AttendanceStatus.REMOTE,
    Qt.Key.Key_R: AttendanceStatus.REPRESENTED,
    Qt.Key.Key_E: AttendanceStatus.EXCUSED,
    Qt.Key.Key_A: AttendanceStatus.ABSENT,
}


class AttendanceTableRow(Struct, frozen=True, kw_only=True):
    id: str
    row: MeetingAttendanceRow
    search_key: str
    stay: str = ""  # an online vote, a late arrival or an early departure, in words


def is_attending(line: AttendanceTableRow) -> bool:
    return line.row.presence in (AttendanceStatus.PRESENT, AttendanceStatus.REMOTE, AttendanceStatus.REPRESENTED)


def came_in_person(line: AttendanceTableRow) -> bool:
    """Return whether a row's box is ticked. A proxy leaves it empty, so that the giver can be ticked if she came."""
    return line.row.presence in ATTENDING_STATUSES


def exclude_represented(lines: Iterable[AttendanceTableRow]) -> list[AttendanceTableRow]:
    """Return the rows that ticking everybody applies to."""
    return [line for line in lines if line.row.presence is not AttendanceStatus.REPRESENTED]


def has_void_proxy(line: AttendanceTableRow) -> bool:
    return line.row.proxy is not None and line.row.proxy.standing in VOID_STATUSES


def takes_part(line: AttendanceTableRow) -> bool:
    """Return whether a person attends or gave a proxy, even one that is not counted."""
    return is_attending(line) or line.row.proxy is not None


def is_tick_change(changes: Changes) -> bool:
    """Return whether a change touched only attendance lists."""
    return changes.tables.keys() == {"attendance"}


def build_holder_choices(detail: AttendanceDetail, rows: Iterable[MeetingAttendanceRow]) -> list[NameChoice[int]]:
    """Offer lines as holders of a proxy: a company, which its contacts find too, or an adult once for her family.

    The values are party ids. A guest who has none yet is left out.
    """
    choices = []
    families: dict[PersonKey, list[MeetingAttendanceRow]] = {}
    for row in filter(lambda row: row.party_id, rows):
        elector = detail.counting.electors.get(row.party_id or 0)
        if elector is None:
            choices.append(_build_choice(row, row.name, row.organisation))
        elif elector.holder_name != elector.person:
            contacts = detail.possible_delegates.get(elector.party_id, ())
            choices.append(_build_choice(row, elector.name, elector.person, *contacts))
        else:
            families.setdefault(detail.counting.context.get_person(elector.party_id), []).append(row)

    for family in families.values():
        # The proxy goes to the member with whom it is likeliest to count.
        family.sort(key=lambda row: (row.presence not in ATTENDING_STATUSES, not row.votes, bool(row.organisation)))
        elector = detail.counting.electors[family[0].party_id or 0]
        choices.append(
            _build_choice(family[0], elector.holder_name, elector.representative, *(row.name for row in family))
        )
    return choices


def _build_choice(row: MeetingAttendanceRow, name: str, *aliases: str) -> NameChoice[int]:
    return NameChoice(row.party_id or 0, name, number=row.number, aliases=aliases, key=get_search_key(name, *aliases))


def _get_style(line: AttendanceTableRow) -> _PillStyle:
    if has_void_proxy(line) or (line.row.proxy is not None and line.row.proxy.waived):
        return _PillStyle("warn", "act")
    return _PRESENCE_STYLES[line.row.presence] if line.row.presence else _PillStyle("neutral", "wait")


def _format_presence_pill(line: AttendanceTableRow) -> str:
    if has_void_proxy(line):
        return _("Proxy not counted")
    if line.row.proxy is not None and line.row.proxy.standing is ProxyStatus.USED_ONLINE:
        return _("Proxy used by {name}", name=line.row.represented_by)
    if line.row.proxy is not None and not line.row.proxy.counts:
        return _("Proxy given to {name}", name=line.row.represented_by)
    if line.row.presence is None:
        return _("Not recorded")
    if line.row.presence is AttendanceStatus.REPRESENTED:
        return _("Represented by {name}", name=line.row.represented_by)
    return _(PRESENCE_LABELS[line.row.presence])


def build_attendance_columns(format_name: Callable[[AttendanceTableRow], str]) -> tuple[TableColumn, ...]:
    return (
        checkbox_column(came_in_person),
        TableColumn(
            key="number",
            title=lambda: pgettext("column", "No."),
            text=lambda line: line.row.number,
            width=76,
            kind="muted",
        ),
        TableColumn(
            key="name",
            title=lambda: _("Person"),
            text=format_name,
            kind="two_lines",
            width=260,
            stretch=2,
            second=lambda line: line.row.organisation or line.row.title or line.row.no_vote_reason,
            sort=lambda line: line.row.sort_key,
        ),
        TableColumn(
            key="votes", title=lambda: _("Votes"), text=lambda line: str(line.row.votes), kind="number", width=72
        ),
        TableColumn(
            key="presence",
            title=lambda: _("Presence"),
            text=_format_presence_pill,
            kind="pill",
            width=280,
            tone=lambda line: _get_style(line).tone,
            sign=lambda line: _get_style(line).sign,
        ),
        TableColumn(key="stay", title=lambda: _("Remark"), kind="muted", width=240, stretch=2),
    )


class AttendanceTable(CheckableTableView):
    """Emit ``typed(letter, presence or None)`` on a letter key instead of jumping to a row."""

    typed = Signal(str, object)

    def __init__(self, model: RowTableModel) -> None:
        super().__init__(model, came_in_person, row_height=46, name=_("Attendance"))
        self.setSelectionMode(self.SelectionMode.ExtendedSelection)
        self._is_box_pressed = False

    def is_all_selected(self) -> bool:
        """Return whether all displayed rows are ticked, apart from the represented members."""
        lines = exclude_represented(self.shown_rows())
        return bool(lines) and all(map(came_in_person, lines))

    def selectAll(self) -> None:
        """Tick or untick all displayed rows, apart from the represented members."""
        self._tick(exclude_represented(self.shown_rows()), not self.is_all_selected())

    def mousePressEvent(self, event: QMouseEvent) -> None:
        column = self.columnAt(event.position().toPoint().x())
        self._is_box_pressed = column >= 0 and self.rows_model().columns[column].kind == "tick"
        super().mousePressEvent(event)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        # Under a filter the ticked row leaves, and the slightest drag would select the one that takes its place.
        if not (self._is_box_pressed and event.buttons()):
            super().mouseMoveEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.matches(QKeySequence.StandardKey.SelectAll):
            # Select without ticking, since a tick records a presence.
            self.rows_model().finish_search()
            QTableView.selectAll(self)
        elif event.text().isalnum() and not event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            presence = None if event.modifiers() else PRESENCE_KEYS.get(Qt.Key(event.key()))
            self.typed.emit(event.text(), presence)
        else:
            super().keyPressEvent(event)
