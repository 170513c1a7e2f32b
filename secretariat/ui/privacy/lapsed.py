"""The list of the year: who was kept long enough, to make anonymous or to keep one more year; and who comes next."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from PySide6.QtCore import Qt

from secretariat.base.i18n import _, ngettext
from secretariat.privacy.rows import PersonRow
from secretariat.ui.context import UiContext
from secretariat.ui.privacy.erasing import open_erasure
from secretariat.ui.privacy.section import PERSON_COLUMNS, DataSection, take_what_is_left
from secretariat.ui.widgets.basics import button, label
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.columns import tick_column
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_ticked import TickedRowsView

_OVER, _NEXT = "over", "next"


class LapsedSection(DataSection):
    """Everybody whose time is over is ticked: the list is a proposal, and nothing is erased by itself."""

    def __init__(self, context: UiContext, window: Any) -> None:
        super().__init__(
            context,
            window,
            _("List of the year"),
            _(
                "The law does not let you keep for ever those who left. Untick who must stay; you are told what is "
                "erased before anything is."
            ),
        )
        self._rows: tuple[PersonRow, ...] = ()
        self._turned: set[int] = set()  # unticked of those whose time is over, ticked of the others
        self.which = Segment([(_OVER, _("Time is over")), (_NEXT, _("To come"))], name=_("Which list"))
        self.which.chosen.connect(lambda _key: self._show(self._rows))
        self.head.addWidget(self.which)
        self.model = RowsModel((tick_column(self._is_ticked), *PERSON_COLUMNS))
        self.view = TickedRowsView(self.model, self._is_ticked, row_height=46, lead=12, name=_("List of the year"))
        take_what_is_left(self.view)
        self.view.activated_row.connect(lambda row: self.dialog.show_person(row.id))
        self.view.ticked.connect(self._tick)
        self.empty = label("", "small", wrap=True)
        self.empty.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.body.add((self.view, 1), (self.empty, 1))
        self.count = label("", "muted")
        self.keep = button(_("Keep one more year"), on=self._keep)
        self.erase = button(_("Make anonymous…"), "primary", on=self._erase)
        self.foot = self.add_foot(self.count, None, self.recording(self.keep), self.recording(self.erase))
        self.empty.hide()
        self.foot.hide()

    def load(self) -> None:
        self.read(lambda app: app.privacy.lapsed(date.max), self._show)

    def take_focus(self) -> None:
        self.view.setFocus(Qt.FocusReason.OtherFocusReason)

    def _show(self, rows: tuple[PersonRow, ...]) -> None:
        self._rows = rows
        today, is_over = self.context.today(), self.which.current() == _OVER
        shown = [each for each in rows if each.until is not None and (each.until < today) == is_over]
        self.model.replace(shown)
        nobody = _("Nobody’s time of keeping is over.") if is_over else _("Nobody’s time of keeping has begun.")
        self.empty.setText(nobody)
        self.empty.setVisible(not shown)
        self.view.setVisible(bool(shown))
        self.foot.setVisible(bool(shown))
        if shown and self.view.current_row() is None:
            self.view.select_id(shown[0].id)
        self.keep.setVisible(is_over and not self.is_read_only)
        self._count()

    def _is_ticked(self, row: PersonRow) -> bool:
        return (self.which.current() == _OVER) != (row.id in self._turned)

    def _tick(self, rows: Sequence[PersonRow], is_ticked: bool) -> None:
        self._turned ^= {each.id for each in rows if self._is_ticked(each) != is_ticked}
        self._count()

    def _count(self) -> None:
        self.strip.hide()
        ticked, count = sum(map(self._is_ticked, self.model.rows)), len(self.model.rows)
        self.count.setText(ngettext("{count} ticked of {total}", "{count} ticked of {total}", ticked, total=count))

    def _ticked(self) -> tuple[PersonRow, ...]:
        if not (rows := tuple(filter(self._is_ticked, self.model.rows))):
            self.say(_("Tick at least one person in the list."))
        return rows

    def _keep(self) -> None:
        if ids := [each.id for each in self._ticked()]:
            self.change(lambda app: app.privacy.keep_longer(ids))

    def _erase(self) -> None:
        if rows := self._ticked():
            open_erasure(self, self.context, rows)
