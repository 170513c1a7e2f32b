"""Show the electoral roll of a meeting, with the reasons for having no vote. It is a forecast until frozen."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_long_date, format_time, join_details
from secretariat.core.roles import Permission
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import search_key
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.rows import MeetingDetail, RollDetail
from secretariat.features.meetings.rules.electoral_roll import RollEntry
from secretariat.features.meetings.rules.states import ENDED_MEETING_STATES
from secretariat.features.meetings.text.meeting_phrases import format_no_vote, format_reasons, format_representative
from secretariat.features.meetings.text.quorum import format_quorum_summary
from secretariat.features.meetings.ui import meeting_labels
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.kit.subview_frame import MeetingSubview
from secretariat.ui.list_export import build_exportable_list, export_list_to_file
from secretariat.ui.widgets.basic_controls import Pill, button, fill_layout, label, row
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

# Below this width the college column is hidden, to leave space for names and voting rights.
_NARROW_WIDTH = 760


class _RollTableRow(Struct, frozen=True, kw_only=True):
    id: int
    entry: RollEntry
    search_key: str


def _build_row(entry: RollEntry) -> _RollTableRow:
    key = search_key(entry.number, entry.name, entry.representative, entry.college, format_reasons(entry.reasons))
    return _RollTableRow(id=entry.membership_id or entry.party_id, entry=entry, search_key=key)


# One cell on screen, but two columns in exports so that a spreadsheet can sum the votes.
_EXPORTED_VOTE_COLUMNS = (
    TableColumn(key="votes", title=lambda: _("Votes"), text=lambda line: "", value=lambda line: line.entry.votes),
    TableColumn(key="reason", title=lambda: _("Reason"), text=lambda line: format_reasons(line.entry.reasons)),
)


def _build_columns(has_organisations: bool) -> tuple[TableColumn, ...]:
    def format_representative_cell(line: _RollTableRow) -> str:
        if has_organisations:
            return format_representative(line.entry.representative, line.entry.reasons)
        return line.entry.representative

    columns = (
        TableColumn(
            key="number",
            title=lambda: pgettext("column", "No."),
            text=lambda line: line.entry.number,
            width=64,
            kind="muted",
        ),
        TableColumn(
            key="name",
            title=lambda: _("Member"),
            text=lambda line: line.entry.name,
            width=220,
            min_width=120,
            stretch=2,
            kind="strong",
            sort=lambda line: line.entry.sort_key,
        ),
        TableColumn(
            key="representative",
            title=lambda: _("Representative") if has_organisations else _("Legal guardian"),
            text=format_representative_cell,
            width=160,
            min_width=92,
            stretch=1,
        ),
        TableColumn(
            key="college",
            title=lambda: _("College"),
            text=lambda line: line.entry.college,
            width=120,
            max_width=160,
            stretch=1,
        ),
        TableColumn(
            key="vote",
            title=lambda: _("Right to vote"),
            text=lambda line: meeting_labels.build_voting_right_pill(line.entry).text,
            width=300,
            min_width=236,
            max_width=300,
            stretch=1,
            kind="pill",
            tone=lambda line: meeting_labels.build_voting_right_pill(line.entry).tone,
            sign=lambda line: meeting_labels.build_voting_right_pill(line.entry).sign,
            sort=lambda line: (line.entry.may_vote, line.entry.votes),
            export_columns=_EXPORTED_VOTE_COLUMNS,
            tip=lambda line: "" if line.entry.may_vote else format_no_vote(line.entry.reasons),
        ),
    )
    return tuple(column for column in columns if has_organisations or column.key != "college")


class ElectoralRollView(MeetingSubview):
    """Show the electoral roll with its filters. « Valider la liste » freezes the roll."""

    has_export = True

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._context = context
        self._detail: MeetingDetail | None = None

        service = context.opened.meetings
        self.freeze_button = self._build_button(_("Freeze the roll"), service.freeze_roll, "primary", icon="lock")
        newcomers_tip = _("Add the members who joined after the roll was frozen")
        self.newcomers_button = self._build_button(
            _("New members"), service.add_newcomers, icon="plus", tip=newcomers_tip
        )
        update_tip = _("See what has changed in the records, then update the roll")
        self.update_button = self._build_button(_("Update the roll"), service.update_roll, tip=update_tip)
        super().__init__(
            _("Electoral roll"), self.update_button, self.newcomers_button, self.freeze_button, parent=parent
        )

        self.pill = Pill()
        self.header.add_filters(self.pill)
        self.search = SearchField(_("Member, number, reason…"), widths=(120, 248))
        self.chips = ChipBar()
        self.chips.add_state("all", pgettext("roll", "All"), checked=True)
        self.chips.add_state("voting", _("May vote"))
        self.chips.add_state("voteless", _("Not entitled to vote"))

        self.model = RowTableModel(_build_columns(context.member_kind.has_organisations))
        self.table = RowTableView(self.model, row_height=36, name=_("Electoral roll"))
        self.figures = label("", "small", wrap=True)
        card = wrap_in_card(self.table)
        tools = row((self.search, 9), 8, self.chips, None)
        fill_layout(self.body, tools, (card, 1), self.figures)

        self.search.connect_table(self.table)
        self.chips.chosen.connect(self._filter)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Hide the college column when the view is narrow."""
        super().resizeEvent(event)
        if self._context.member_kind.has_organisations:
            self.table.column_layout.set_shown("college", self.width() >= theme.current().px(_NARROW_WIDTH))

    def show_roll(self, detail: MeetingDetail, roll: RollDetail) -> None:
        """Show the electoral roll of a meeting."""
        self._detail = detail

        day = format_long_date(roll.reference_on)
        if roll.frozen_at is not None:
            frozen_at = self._context.to_local_time(roll.frozen_at)
            self.pill.set_state(_("Frozen"), "ok", "done")
            frozen_text = _(
                "frozen on {date} at {hour}",
                date=format_long_date(frozen_at.date()),
                hour=format_time(frozen_at.time()),
            )
            subtitle = join_details(_("{title} · as of {day}", title=detail.title, day=day), frozen_text)
        else:
            self.pill.set_state(_("Forecast"), "info", "wait")
            subtitle = _("{title} · forecast for {day}", title=detail.title, day=day)
        self.header.set_texts(_("Electoral roll"), subtitle)

        is_frozen = roll.frozen_at is not None
        self.freeze_button.setVisible(not is_frozen and detail.kind in ASSEMBLIES)
        is_coming = detail.kind in ASSEMBLIES and detail.state not in ENDED_MEETING_STATES
        self.newcomers_button.setVisible(is_frozen and is_coming and not roll.can_be_updated)
        self.update_button.setVisible(roll.can_be_updated)

        voting = sum(entry.may_vote for entry in roll.entries)
        self.chips.set_counts({"all": len(roll.entries), "voting": voting, "voteless": len(roll.entries) - voting})
        self.model.replace([_build_row(entry) for entry in roll.entries])
        self.figures.setText(format_quorum_summary(roll.quorum))

    def export_rows(self) -> None:
        """Export the visible rows of the roll to a table file."""
        export_list_to_file(self._context, self, build_exportable_list(self.table))

    def _build_button(self, text: str, change: Callable[[int], object], *kinds: Any, **options: Any) -> QPushButton:
        """Build a button that calls a method of the service with the id of the meeting."""

        def run() -> None:
            if (detail := self._detail) is not None:
                act(self._context, lambda _p: change(detail.id), owner=self)

        return button(text, *kinds, on=run, needs=Permission.SECRETARIAT, **options)

    def _filter(self, key: str) -> None:
        tests = {
            "voting": lambda line: line.entry.may_vote,
            "voteless": lambda line: not line.entry.may_vote,
        }
        self.model.set_filter("vote", tests.get(key))
