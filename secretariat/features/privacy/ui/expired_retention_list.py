"""List people whose retention has expired or will, to anonymise them or extend it a year."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from PySide6.QtCore import Qt

from secretariat.core.i18n import _, ngettext
from secretariat.core.routes import PersonalDataRoute
from secretariat.features.privacy.rows import DataSubjectRow
from secretariat.features.privacy.ui.erasure_dialog import open_erasure_dialog
from secretariat.features.privacy.ui.section_base import PERSON_COLUMNS, PrivacySection, fill_remaining_height
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import button, label
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel

_EXPIRED, _UPCOMING = "over", "next"


class ExpiredRetentionSection(PrivacySection):
    """Propose expired people, already ticked, for erasure; nothing is erased automatically."""

    def __init__(self, context: UiContext) -> None:
        super().__init__(
            context,
            _("List of the year"),
            _(
                "The law does not let you keep for ever those who left. Untick who must stay; you are told what is "
                "erased before anything is."
            ),
        )
        self._rows: tuple[DataSubjectRow, ...] = ()
        self._toggled_ids: set[int] = set()  # expired people who were unticked, and others who were ticked
        self.list_selector = SegmentedControl(
            [(_EXPIRED, _("Time is over")), (_UPCOMING, _("To come"))], name=_("Which list")
        )
        self.list_selector.chosen.connect(lambda _key: self._show_people(self._rows))
        self.head.addWidget(self.list_selector)
        self.model = RowTableModel((checkbox_column(self._is_ticked), *PERSON_COLUMNS))
        self.view = CheckableTableView(self.model, self._is_ticked, row_height=46, lead=12, name=_("List of the year"))
        fill_remaining_height(self.view)
        self.view.activated_row.connect(lambda row: context.go_to(PersonalDataRoute(row.id)))
        self.view.ticked.connect(self._tick)
        self.empty = label("", "small", wrap=True)
        self.empty.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.body.add((self.view, 1), (self.empty, 1))
        self.count = label("", "muted")
        self.extend_button = button(_("Keep one more year"), on=self._extend_retention)
        self.erase = button(_("Make anonymous…"), "primary", on=self._erase)
        self.foot = self.add_footer(
            self.count, None, self.hide_if_read_only(self.extend_button), self.hide_if_read_only(self.erase)
        )
        self.empty.hide()
        self.foot.hide()

    def load(self) -> None:
        self.run_query(lambda app: app.privacy.expired_people(date.max), self._show_people)

    def take_focus(self) -> None:
        self.view.setFocus(Qt.FocusReason.OtherFocusReason)

    def _show_people(self, rows: tuple[DataSubjectRow, ...]) -> None:
        self._rows = rows
        today, is_over = self.context.today(), self.list_selector.current() == _EXPIRED
        visible_rows = [person for person in rows if person.until is not None and (person.until < today) == is_over]
        self.model.replace(visible_rows)
        empty_text = _("Nobody’s time of keeping is over.") if is_over else _("Nobody’s time of keeping has begun.")
        self.empty.setText(empty_text)
        self.empty.setVisible(not visible_rows)
        self.view.setVisible(bool(visible_rows))
        self.foot.setVisible(bool(visible_rows))
        if visible_rows and self.view.current_row() is None:
            self.view.select_id(visible_rows[0].id)
        self.extend_button.setVisible(is_over and not self.is_read_only)
        self._update_count()

    def _is_ticked(self, row: DataSubjectRow) -> bool:
        return (self.list_selector.current() == _EXPIRED) != (row.id in self._toggled_ids)

    def _tick(self, rows: Sequence[DataSubjectRow], is_ticked: bool) -> None:
        self._toggled_ids ^= {person.id for person in rows if self._is_ticked(person) != is_ticked}
        self._update_count()

    def _update_count(self) -> None:
        self.strip.hide()
        ticked, count = sum(map(self._is_ticked, self.model.rows)), len(self.model.rows)
        self.count.setText(ngettext("{count} ticked of {total}", "{count} ticked of {total}", ticked, total=count))

    def _get_ticked_or_warn(self) -> tuple[DataSubjectRow, ...]:
        if not (rows := tuple(filter(self._is_ticked, self.model.rows))):
            self.show_hint(_("Tick at least one person in the list."))
        return rows

    def _extend_retention(self) -> None:
        if ids := [person.id for person in self._get_ticked_or_warn()]:
            self.run_change(lambda app: app.privacy.extend_retention(ids))

    def _erase(self) -> None:
        if rows := self._get_ticked_or_warn():
            open_erasure_dialog(self, self.context, rows)
