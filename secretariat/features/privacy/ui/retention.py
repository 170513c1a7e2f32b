"""List the people whose retention period has ended or is running, to erase or keep them."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from PySide6.QtCore import Qt

from secretariat.core.i18n import _, ngettext
from secretariat.core.roles import Permission
from secretariat.features.privacy.routes import PersonalDataRoute
from secretariat.features.privacy.rows import DataSubjectRow
from secretariat.features.privacy.ui.erasure_dialog import open_erasure_dialog
from secretariat.features.privacy.ui.section_base import PERSON_COLUMNS, PrivacySection, fill_remaining_height
from secretariat.ui.context import UiContext
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, label
from secretariat.ui.widgets.segmented_control import SegmentedControl
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel

_EXPIRED = "over"
_UPCOMING = "next"


class ExpiredRetentionSection(PrivacySection):
    """Propose expired people, already ticked, for erasure; nothing is erased automatically."""

    def __init__(self, context: UiContext) -> None:
        super().__init__(
            context,
            _("Yearly review"),
            _(
                "The law limits how long personal data may be kept. Untick the people to keep. You will see the "
                "details before confirming."
            ),
        )
        self._rows: tuple[DataSubjectRow, ...] = ()
        self._toggled_ids: set[int] = set()  # expired people who were unticked, and others who were ticked

        self.list_selector = SegmentedControl(
            [(_EXPIRED, _("Period ended")), (_UPCOMING, _("To come"))], name=_("People to show")
        )
        self.list_selector.chosen.connect(lambda _key: self._show_people(self._rows))
        self.head.addWidget(self.list_selector)

        self.model = RowTableModel((checkbox_column(self._is_ticked), *PERSON_COLUMNS))
        self.view = CheckableTableView(self.model, self._is_ticked, row_height=46, lead=12, name=_("Yearly review"))
        fill_remaining_height(self.view)
        self.view.activated_row.connect(lambda row: context.go_to(PersonalDataRoute(row.id)))
        self.view.ticked.connect(self._tick)

        self.empty = label("", "small", wrap=True)
        self.empty.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.body.add((self.view, 1), (self.empty, 1))

        self.count_label = label("", "muted")
        self.extend_button = button(_("Keep one more year"), on=self._extend_retention)
        self.erase = button(_("Anonymise…"), "primary", on=self._erase)
        self.foot = self.add_footer(self.count_label, None, self.extend_button, self.erase)
        self.empty.hide()
        self.foot.hide()

    def load(self) -> None:
        # The last possible date gives everybody whose period has started, for both lists.
        self.run_query(lambda app: app.privacy.expired_people(date.max), self._show_people)

    def take_focus(self) -> None:
        self.view.setFocus(Qt.FocusReason.OtherFocusReason)

    @property
    def _shows_expired(self) -> bool:
        return self.list_selector.current() == _EXPIRED

    def _show_people(self, rows: tuple[DataSubjectRow, ...]) -> None:
        self._rows = rows
        today = self.context.today()
        shows_expired = self._shows_expired
        visible_rows = [
            person for person in rows if person.until is not None and person.is_expired(today) == shows_expired
        ]
        self.model.replace(visible_rows)

        empty_text = _("No retention period has ended.") if shows_expired else _("No retention period has started.")
        self.empty.setText(empty_text)
        self.empty.setVisible(not visible_rows)
        self.view.setVisible(bool(visible_rows))
        self.foot.setVisible(bool(visible_rows))

        if visible_rows and self.view.current_row() is None:
            self.view.select_id(visible_rows[0].id)
        self.extend_button.setVisible(shows_expired)
        self._update_count()

    def _is_ticked(self, row: DataSubjectRow) -> bool:
        is_ticked_by_default = self._shows_expired
        return is_ticked_by_default != (row.id in self._toggled_ids)

    def _tick(self, rows: Sequence[DataSubjectRow], is_ticked: bool) -> None:
        self._toggled_ids ^= {person.id for person in rows if self._is_ticked(person) != is_ticked}
        self._update_count()

    def _update_count(self) -> None:
        self.strip.hide()
        ticked = sum(map(self._is_ticked, self.model.rows))
        total = len(self.model.rows)
        self.count_label.setText(
            ngettext("{count} ticked of {total}", "{count} ticked of {total}", ticked, total=total)
        )

    def _get_ticked_or_warn(self) -> tuple[DataSubjectRow, ...]:
        if not (rows := tuple(filter(self._is_ticked, self.model.rows))):
            self.show_hint(_("Tick at least one person in the list."))
        return rows

    @needs(Permission.SECRETARIAT)
    def _extend_retention(self) -> None:
        if ids := [person.id for person in self._get_ticked_or_warn()]:
            self.run_change(lambda app: app.privacy.extend_retention(ids))

    @needs(Permission.SECRETARIAT)
    def _erase(self) -> None:
        if rows := self._get_ticked_or_warn():
            open_erasure_dialog(self, self.context, rows)
