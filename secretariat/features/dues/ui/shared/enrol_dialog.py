"""Enrol members for a season, after showing what each of them will owe."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, NamedTuple

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.roles import Permission
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.rows.enrolment_plans import EnrolmentPlan, PlannedDue
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import fill_layout, label, row, set_shown, with_accessible_name, wrap_layout
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel

if TYPE_CHECKING:
    from secretariat.application import Application


@dataclass(frozen=True, slots=True)
class _Candidate:
    id: int
    name: str
    rate: str
    amount: str


class _Plans(NamedTuple):
    proposed: EnrolmentPlan  # all the members that the dialog lists
    ticked: EnrolmentPlan
    activities: Sequence[PricedActivity]


@needs(Permission.MONEY)
def ask_and_enrol(
    parent: QWidget,
    context: UiContext,
    party_ids: Collection[int],
    year: int | None = None,
    *,
    on_saved: Callable[[], object] = lambda: None,
) -> None:
    """Open « Réinscrire » for members and their housemates.

    It proposes the season that starts in ``year``, or else the latest open one.
    """
    app = context.opened

    def open_dialog(seasons: dict[int, str]) -> None:
        dialog = EnrolDialog(parent, context, party_ids, seasons, year or max(seasons))
        dialog.accepted.connect(on_saved)
        dialog.open()

    act(context, lambda _progress: _load_seasons(app, year), on_done=open_dialog, owner=parent)


@needs(Permission.MONEY)
def ask_and_enrol_late(parent: QWidget, context: UiContext, season: MembershipPeriod) -> None:
    """Open « Réinscrire » for a season that is over, whose list has only those who are enrolled."""
    dues = context.opened.dues

    def open_dialog(party_ids: list[int]) -> None:
        dialog = EnrolDialog(parent, context, party_ids, {season.year: season.label}, season.year)
        dialog.begin_late(season)
        dialog.open()

    act(context, lambda _progress: dues.unenrolled_ids(season.year), on_done=open_dialog, owner=parent)


class EnrolDialog(ModalDialog):
    """List the members to enrol, all ticked, with their amounts; ``seasons`` gives the labels to choose from."""

    help_page = "reinscrire"

    def __init__(
        self, parent: QWidget, context: UiContext, party_ids: Collection[int], seasons: dict[int, str], year: int
    ) -> None:
        subtitle = _("The ticked members will owe these amounts, less any credit that they hold.")
        super().__init__(parent, _("Renew for {year}", year=seasons[year]), subtitle, size=QSize(740, 520))
        self._context = context
        self._party_ids = frozenset(party_ids)
        self._unticked_ids: set[int] = set()
        self._plan: EnrolmentPlan | None = None
        self.enrolled_on: DateEdit | None = None

        self.season = with_accessible_name(ComboField(sorted(seasons.items())), _("Season"))
        self.season.setMinimumContentsLength(len(seasons[year]))
        self.season.set_value(year)
        season_row = wrap_layout(row(label(_("Season")), self.season, None))

        columns = (
            checkbox_column(self._is_ticked),
            TableColumn(key="name", title=lambda: _("Member"), kind="strong", width=200, stretch=1),
            TableColumn(key="rate", title=lambda: _("Rate"), tip=lambda member: member.rate, width=220),
            TableColumn(key="amount", title=lambda: _("Amount"), kind="amount", width=220, is_sortable=False),
        )
        self.model = RowTableModel(columns)
        self.table = CheckableTableView(self.model, self._is_ticked, row_height=32, name=_("Members"))

        self.strip = ResultStrip("warn")
        self.total = label("", "strong")
        fill_layout(self.body, season_row, (self.table, 1), self.strip)
        set_shown(season_row, len(seasons) > 1)
        self.footer.insertWidget(0, self.total)
        self.save_button = self.add_form_buttons(_("Renew"), on=self.submit, is_default=True)
        self.table.setFocus()

        self._live = LiveQuery(self, context)
        self.season.currentIndexChanged.connect(self._load)
        self.table.ticked.connect(self._tick)
        self._load()

    def begin_late(self, season: MembershipPeriod) -> None:
        """Ask for the date of the enrolments, and tick nobody: most of these members did not come back."""
        self.enrolled_on = DateEdit(DateTense.PAST, season.starts_on, today=self._context.today)
        with_accessible_name(self.enrolled_on, _("Date of enrolment"), width=140)
        self.body.insertWidget(0, wrap_layout(row(label(_("Date of enrolment")), self.enrolled_on, None)))
        self._unticked_ids = set(self._party_ids)
        self._load()

    def submit(self) -> None:
        """Enrol the members whose amounts are shown and close, or show why that was refused."""
        plan = self._plan
        if plan is None:
            return
        try:
            on = self.enrolled_on.checked_value() if self.enrolled_on else None
        except UserError as error:
            self._show_error(error)
            return

        dues = self._context.opened.dues
        self.save_button.setEnabled(False)
        act(
            self._context,
            lambda _progress: dues.enrol(tuple(plan.by_party), plan.terms.year, with_household=False, on=on),
            on_done=lambda _plan: self.accept(),
            on_refused=self._show_error,
            owner=self,
        )

    def _is_ticked(self, member: _Candidate) -> bool:
        return member.id not in self._unticked_ids

    def _tick(self, members: Sequence[_Candidate], is_ticked: bool) -> None:
        party_ids = {member.id for member in members}
        if is_ticked:
            self._unticked_ids -= party_ids
        else:
            self._unticked_ids |= party_ids
        self._load()

    def _load(self) -> None:
        year = self.season.value()
        party_ids = self._party_ids
        unticked_ids = frozenset(self._unticked_ids)
        self.save_button.setEnabled(False)
        self._live.set_query(lambda app: _load_plans(app, party_ids, unticked_ids, year), self._show_plans)

    def _show_plans(self, plans: _Plans) -> None:
        proposed, ticked, activities = plans
        self._plan = ticked
        dues = ticked.by_party
        season = ticked.terms.label

        candidates = []
        for due in (*proposed.dues, *proposed.free):
            for member in due.enrollees:
                amount = _format_amount(dues.get(member.party_id), member.party_id, ticked.currency)
                taken = [activity.name for activity in activities if activity.activity_id in member.activities]
                candidates.append(_Candidate(member.party_id, member.name, " + ".join((due.category, *taken)), amount))
        self.model.replace(candidates)

        self.title.setText(_("Renew for {year}", year=season))
        count = ngettext("{count} member", "{count} members", len(dues))
        self.total.setText(f"{count} · {format_money(ticked.build_preview().total, ticked.currency)}")
        self.save_button.setEnabled(bool(dues))

        if proposed.left_out:
            first = proposed.left_out[0]
            text = ngettext(
                "The due of {name} cannot be calculated.",
                "{count} dues cannot be calculated, including that of {name}.",
                len(proposed.left_out),
                name=first.name,
            )
            self.strip.set_result("warn", text, str(first.problem))
        elif candidates:
            self.strip.set_result("warn", "")
        else:
            text = _(
                "There is nobody to enrol for {year}. Choose active members who are not enrolled yet.", year=season
            )
            self.strip.set_result("info", text)

    def _show_error(self, error: UserError) -> None:
        self.strip.set_result("bad", str(error))
        self.save_button.setEnabled(True)


def _load_seasons(app: Application, year: int | None) -> dict[int, str]:
    """Load by starting year the labels of the running season, of the next if it is open, and of ``year``."""
    periods = [app.association.period(), app.dues.next_season()]
    if year is not None:
        periods.append(app.dues.season_draft(year).period)
    return {period.year: period.label for period in periods if period is not None}


def _load_plans(app: Application, party_ids: frozenset[int], unticked_ids: frozenset[int], year: int) -> _Plans:
    """Plan the enrolment of members with their housemates to renew, then that of the ticked ones among them."""
    proposed = app.dues.preview_enrolment(party_ids, year)
    household_ids = set(_map_households(proposed).values())
    if household_ids:
        to_renew = _map_households(app.dues.preview_enrolment(None, year))
        housemate_ids = {party_id for party_id, household_id in to_renew.items() if household_id in household_ids}
        proposed = app.dues.preview_enrolment(party_ids | housemate_ids, year)

    ticked = proposed
    if unticked_ids:
        ticked = app.dues.preview_enrolment(proposed.by_party.keys() - unticked_ids, year, with_household=False)
    return _Plans(proposed, ticked, app.dues.season_draft(year).activities)


def _map_households(plan: EnrolmentPlan) -> dict[int, int]:
    members = (member for due in (*plan.dues, *plan.free) for member in due.enrollees)
    return {member.party_id: member.household_id for member in members if member.household_id is not None}


def _format_amount(due: PlannedDue | None, party_id: int, currency: str) -> str:
    if due is None:
        return ""
    if due.party_id != party_id:
        return _("With {names}", names=due.enrollees[0].name)
    return format_money(due.owed, currency)
