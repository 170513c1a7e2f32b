"""Show the list of grants beside the selected grant, or one at a time in a narrow window."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QApplication, QMenu, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_short_date, join_details
from secretariat.core.roles import Permission
from secretariat.core.routes import MemberRoute, Route
from secretariat.features.grants import text as grants_text
from secretariat.features.grants.grant_warnings import iter_grant_warnings
from secretariat.features.grants.routes import GrantsRoute, NewGrantRoute
from secretariat.features.grants.rows import (
    GrantDetail,
    GrantDossier,
    GrantExpenseRow,
    GrantIncomeRow,
    GrantRow,
    GrantsOverview,
    GrantStepRow,
)
from secretariat.features.grants.rules import PAYMENT_STEPS, AidType, GrantDocumentKind, GrantStatus, GrantStepKind
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.ui import grant_detail_cards
from secretariat.features.grants.ui.answer_forms import open_grant_answers_form, open_grant_narrative_form
from secretariat.features.grants.ui.expense_forms import (
    open_action_budget_form,
    open_expense_import,
    open_expense_shares_form,
)
from secretariat.features.grants.ui.expense_table import ActionBudgetCard, GrantExpensesCard
from secretariat.features.grants.ui.file_attaching import get_position_below, show_document_kind_menu
from secretariat.features.grants.ui.files_dialog import GrantFilesDialog
from secretariat.features.grants.ui.forms import (
    open_grant_form,
    open_grant_instalment_form,
    open_grant_step_form,
    receive_instalment,
)
from secretariat.features.grants.ui.grant_list import GrantList
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page, SearchInput
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    Pill,
    button,
    column,
    divider_line,
    icon_button,
    make_stack,
    row,
    shortcut_hint,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.file_drop import FileDropOverlay
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn, make_centred_panel
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.progress_stepper import ProgressStepper
from secretariat.ui.widgets.result_strip import ResultStrip

_LIST_WIDTH = 272
_NARROW_WIDTH = 1240
_SIDE_WIDTH = 320
_MAX_WIDGET_WIDTH = 16_777_215


class GrantsView(Page):
    """Show the grants beside the selected one."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self.overview: GrantsOverview | None = None
        self.dossier: GrantDossier | None = None
        self._selected_id: int | None = None
        self._pending_id: int | None = None  # of the grant to open once the list has it
        self._is_narrow = False
        self._is_entered = False  # true while the user works in the grant rather than in the list

        self.list = GrantList()
        self.list.setFixedWidth(theme.current().px(_LIST_WIDTH))
        self.detail = wrap_layout(
            column(self._build_header(), divider_line(), (ScrollColumn(self._build_body()), 1), spacing=0)
        )
        self._blank_detail = Panel("window")
        self._right = make_stack(self._blank_detail, self.detail)

        self.first_grant_button = button(_("New application"), "primary", icon="plus", on=self.new_record)
        hint = _("Track each grant from application to final payment.")
        empty_state = EmptyState("folder", _("No grants yet"), hint, [self.first_grant_button])
        self._empty_page = make_centred_panel(empty_state, "window")
        self._grants_page = wrap_layout(row(self.list, (self._right, 1), spacing=0))
        self._stack = make_stack(self._grants_page, self._empty_page)

        self.create_button = button(
            _("New application"), "primary", icon="plus", on=self.new_record, tip="Ctrl+N", needs=Permission.MONEY
        )
        self.header = PageHeader(_("Grants"), export=self.export_rows)
        self.header.add_main_action(self.create_button)
        self.setLayout(column(self.header, (self._stack, 1), spacing=0))

        self._connect_signals()

        FileDropOverlay(self.detail, lambda: self.row.title if self.row else "", self._on_files_dropped)
        self.live = LiveQuery(self, context, lambda app: app.service(GrantsService).overview(), self._show_overview)
        self.detail_query = LiveQuery(self, context)

    def _connect_signals(self) -> None:
        self.list.table.current_changed.connect(self._on_current_changed)
        self.list.table.activated_row.connect(self.open_selected)
        self.list.table.clicked.connect(self._enter_if_narrow)
        self.list.table.edit_requested.connect(self.edit_record)
        self.list.model.shown_changed.connect(self._ensure_selection)

        self.steps.chosen.connect(self.open_step)
        self.costs.edit_requested.connect(self.edit_expense)
        self.budget.edit_requested.connect(self.edit_budget)
        self.dossier_card.chosen.connect(self._open_document)

        for keys in ("Ctrl+Return", "Ctrl+Enter"):
            QShortcut(
                QKeySequence(keys), self, self.open_dossier, context=Qt.ShortcutContext.WidgetWithChildrenShortcut
            ).setAutoRepeat(False)

    def _build_header(self) -> QWidget:
        self.back_button = icon_button("back", _("Back to the list"), on=self.on_escape)
        self.title = ElidedLabel("", "title")
        self.subtitle_label = ElidedLabel("", "small")
        self.pill = Pill()
        self.files_button = button("", icon="folder", on=self.open_files)
        self.prepare_button = button(
            _("Prepare the grant file"),
            "primary",
            icon="folder",
            on=self.open_dossier,
            tip=shortcut_hint(_("Prepare the grant file"), "Ctrl+Return"),
        )
        self.more_button = icon_button("more", _("More actions"), on=self._show_more, kind="secondary")

        self.steps = ProgressStepper()
        head = Panel("surface", margins=(24, 8, 16, 8), spacing=8)
        titles = column(row(self.title, self.pill, None, spacing=10), self.subtitle_label, spacing=0)
        head.add(
            row(self.back_button, (titles, 1), self.more_button, self.files_button, self.prepare_button), self.steps
        )
        self.back_button.hide()
        return head

    def _build_body(self) -> QWidget:
        self.strips: list[ResultStrip] = []
        self._warnings_layout = column()
        self.unlinked_strip = ResultStrip("info")
        self.link_button = button(_("Link to this grant"), "link", on=self._link_income, compact=True)
        self.unlinked_strip.add_action(self.link_button)
        self.renew_button = button("", icon="copy", on=self.repeat_record)

        self.costs = GrantExpensesCard(self.edit_expense, self.import_expenses)
        self.payers = grant_detail_cards.FundingSourcesCard()
        self.budget = ActionBudgetCard(self._copy_last_year_budget)
        self.story = grant_detail_cards.GrantNarrativeCard(lambda: self._open_document(GrantDocumentKind.STORY))
        self.deadline = grant_detail_cards.GrantDeadlineCard()
        self.dossier_card = grant_detail_cards.GrantDossierCard(self.open_sent_date_form)
        self._side = wrap_layout(column(self.deadline, self.dossier_card, None, spacing=12))
        self._side.setFixedWidth(theme.current().px(_SIDE_WIDTH))

        self._main = column(
            self._warnings_layout,
            self.unlinked_strip,
            row(self.renew_button, None),
            self.budget,
            self.costs,
            self.payers,
            self.story,
            None,
            spacing=12,
        )
        self._columns = row((self._main, 1), self._side, spacing=12)
        body = Panel("window", margins=(24, 12, 16, 12))
        body.add(self._columns)
        return body

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Switch between side-by-side columns and a single column according to the width."""
        super().resizeEvent(event)
        look = theme.current()
        is_narrow = self.width() < look.px(_NARROW_WIDTH)
        if is_narrow == self._is_narrow:
            return

        self._is_narrow = is_narrow
        for part, width in ((self.list, _LIST_WIDTH), (self._side, _SIDE_WIDTH)):
            part.setMinimumWidth(0 if is_narrow else look.px(width))
            part.setMaximumWidth(_MAX_WIDGET_WIDTH if is_narrow else look.px(width))

        # The side cards go just above the budget, or back to the right.
        if is_narrow:
            self._columns.removeWidget(self._side)
            self._main.insertWidget(self._main.indexOf(self.budget), self._side)
        else:
            self._main.removeWidget(self._side)
            self._columns.insertWidget(1, self._side)
        self._arrange()

    def _arrange(self) -> None:
        self.back_button.setVisible(self._is_narrow)
        self._right.setVisible(not self._is_narrow or self._is_entered)
        self.list.setVisible(not self.is_alone)
        self.header.setVisible(not self.is_alone)

    @property
    def is_alone(self) -> bool:
        """Return whether one grant fills the view, with the list hidden."""
        return self._is_narrow and self._is_entered

    # Loading

    @property
    def row(self) -> GrantRow | None:
        """Return the grant that is shown, or None if it is no longer the selected one."""
        return self.dossier.detail.row if self.dossier and self.dossier.detail.row.id == self._selected_id else None

    def _show_overview(self, overview: GrantsOverview) -> None:
        self.overview = overview
        self._stack.setCurrentWidget(self._grants_page if overview.rows else self._empty_page)
        self.list.show_overview(overview)
        if self._pending_id is not None and self.list.table.select_id(self._pending_id):
            self._pending_id = None
            self.open_selected()
        self._ensure_selection()
        self._show_unlinked_income()

    def _ensure_selection(self) -> None:
        if self.list.table.current_row() is None and (visible_rows := self.list.table.shown_rows()):
            self.list.table.select_id(visible_rows[0].id)
        self._on_current_changed(self.list.table.current_row())

    def show_grant(self, subsidy_id: int) -> None:
        """Reload the list, then select and open a grant."""
        self.list.search.clear()
        self._pending_id = subsidy_id
        self.live.reload()

    def _on_current_changed(self, chosen: GrantRow | None) -> None:
        if chosen is None and self._selected_id is not None and self.list.model.line_of(self._selected_id) < 0:
            self._clear_detail()
        elif chosen is not None and chosen.id != self._selected_id:
            self._selected_id = chosen.id
            self.detail_query.set_query(
                lambda app: app.service(GrantsService).dossier(chosen.id), self._show, on_refused=self._clear_detail
            )

    def _clear_detail(self, _error: object = None) -> None:
        self.detail_query.clear()
        self._selected_id = None
        self.dossier = None
        self._is_entered = False
        self._right.setCurrentWidget(self._blank_detail)
        self._arrange()

    def _show(self, dossier: GrantDossier) -> None:
        self.dossier = dossier
        detail = dossier.detail
        grant = detail.row
        self._show_header(detail)
        self._show_warnings(detail)

        self.renew_button.setText(_("Apply again for {year}", year=str(grant.next_year)))
        self.renew_button.setVisible(bool(grant.refusal))
        self.budget.show_detail(detail, is_editable=self._is_editable)
        self.costs.show_detail(detail, is_editable=self._is_editable)
        self.payers.show_detail(detail)
        self.story.show_dossier(dossier, is_editable=self._is_editable)
        self.deadline.show_detail(detail)
        self.dossier_card.show_dossier(dossier)

        self.payers.setVisible(not grant.refusal)
        self.story.setVisible(bool(grant.granted))
        self.deadline.setVisible(bool(grant.granted) and not grant.step(GrantStepKind.REPORT).done_on)
        self._show_unlinked_income()
        self._right.setCurrentWidget(self.detail)

    def _show_header(self, detail: GrantDetail) -> None:
        grant = detail.row
        self.title.setText(grant.title)
        self.subtitle_label.setText(grants_text.format_grant_subtitle(grant))

        status_text, tone = grants_text.format_grant_status(grant)
        if grant.standing is GrantStatus.TO_RENDER:
            status_text = _("Report due {when}", when=status_text)
        sign = {"ok": "done", "neutral": ""}.get(tone, "act")
        self.pill.set_state(status_text[:1].upper() + status_text[1:], tone, sign)

        self.files_button.setText(_("Files {count}", count=len(detail.files) or "").strip())
        self.steps.set_steps(grant_detail_cards.build_grant_progress_steps(detail))

    def _show_warnings(self, detail: GrantDetail) -> None:
        warnings = list(iter_grant_warnings(detail))
        while len(self.strips) < len(warnings):
            self.strips.append(ResultStrip())
            self._warnings_layout.addWidget(self.strips[-1])

        for strip, warning in zip(self.strips, warnings, strict=False):
            strip.set_result(*warning)
        for strip in self.strips[len(warnings) :]:
            strip.set_result("info", "")

    @property
    def _is_editable(self) -> bool:
        return self.row is not None and self.row.standing is not GrantStatus.SETTLED

    def _find_unlinked_income(self) -> GrantIncomeRow | None:
        """Return the latest unlinked income that could be a payment of this grant, or None."""
        if (grant := self.row) is None or self.overview is None:
            return None
        since = grant.step(GrantStepKind.DECISION).done_on or grant.today
        for income in reversed(self.overview.unlinked_income):
            if income.amount <= grant.awaited and income.on >= since:
                return income
        return None

    def _show_unlinked_income(self) -> None:
        if (income := self._find_unlinked_income()) is None or self.row is None:
            self.unlinked_strip.set_result("info", "")
        else:
            message = _(
                "{amount} received on {day} is not linked to any grant",
                day=format_date(income.on),
                amount=grants_text.format_grant_amount(income.amount, self.row.currency),
            )
            self.unlinked_strip.set_result("info", message, join_details(income.name, income.description))

    # Called by the window

    def activate(self) -> None:
        """Focus the list, the steps if the list is hidden, or the add button if there is no grant."""
        if self._stack.currentWidget() is self._empty_page:
            self.first_grant_button.setFocus()
        elif self.list.isHidden():
            self.steps.setFocus()
        else:
            self.list.table.setFocus()

    def go_to(self, route: Route) -> None:
        """Show the grant that the route names, or start a new one."""
        if isinstance(route, GrantsRoute) and route.subsidy_id is not None:
            self.show_grant(route.subsidy_id)
        else:
            self.live.call_when_loaded(self.new_record if isinstance(route, NewGrantRoute) else self.activate)

    def search_field(self) -> SearchInput:
        return self.list.search

    def get_import_handler(self) -> Callable[[], object]:
        return self.import_expenses

    def open_selected(self) -> None:
        """Open the selected grant and move the focus to it."""
        if self.list.table.current_row() is not None:
            self._is_entered = True
            self._arrange()
            self.detail_query.call_when_loaded(self.steps.setFocus)

    def _enter_if_narrow(self) -> None:
        if self._is_narrow:
            self.open_selected()

    def on_escape(self) -> None:
        """Return from the open grant to the list, or clear the search if already there."""
        if not self._is_entered:
            self.list.search.clear()
        self._is_entered = False
        self._arrange()
        self.activate()

    def focus_areas(self) -> list[QWidget]:
        return [
            widget
            for widget in (self.list.table, self.steps, self.budget, self.costs, self.dossier_card)
            if widget.isVisible()
        ]

    @needs(Permission.MONEY)
    def new_record(self) -> None:
        """Open the form for a new grant."""
        if self.overview is not None:
            open_grant_form(self, self.overview, None, self.show_grant)

    @needs(Permission.MONEY)
    def edit_record(self) -> None:
        """Edit the budget or the selected expense if its table has focus, otherwise the grant."""
        if self.costs.table.hasFocus():
            self.edit_expense(self.costs.table.current_row())
        elif self.budget.table.hasFocus():
            self.edit_budget()
        elif self.overview is not None and self._is_editable:
            open_grant_form(self, self.overview, self.row, self.show_grant)

    @needs(Permission.MONEY)
    def repeat_record(self) -> None:
        self._run_on_grant(lambda service, id_: service.renew_grant(id_), self.show_grant)

    # Actions

    @needs(Permission.MONEY)
    def _run_on_grant(
        self, call: Callable[[GrantsService, int], Any], on_done: Callable[[Any], object] | None = None
    ) -> None:
        if (grant := self.row) is not None:
            service = self.context.opened.service(GrantsService)
            act(self.context, lambda _progress: call(service, grant.id), on_done=on_done, owner=self)

    @needs(Permission.MONEY)
    def _copy_last_year_budget(self) -> None:
        self._run_on_grant(lambda service, id_: service.copy_last_year_budget(id_))

    @needs(Permission.MONEY)
    def import_expenses(self) -> None:
        """Ask for a spreadsheet and import its expenses into the selected grant."""
        kinds = [(_("Tables of expenses"), "*.xlsx *.ods *.csv")]
        file = self.context.ask_open(self, _("Expenses of the action"), kinds) if self._is_editable else None
        if file and self.overview and self.row:
            open_expense_import(self, self.overview, self.row, file)

    def _show_menu(self, position: QPoint, actions: Sequence[tuple[str, Callable[[], object]]]) -> QMenu:
        menu = PlainMenu(self)
        menu.aboutToHide.connect(menu.deleteLater)
        for text, call in actions:
            menu.addAction(text, call)
        menu.popup(position)
        return menu

    def _show_more(self) -> None:
        if self.dossier is None:
            return
        party_id = self.dossier.detail.party_id

        actions = []
        if self._is_editable:
            actions.append((_("Edit the grant"), self.edit_record))
        actions.append((self.renew_button.text(), self.repeat_record))
        if party_id:
            actions.append((_("Funder’s record"), partial(self.context.go_to, MemberRoute(party_id))))
        actions.append((_("Delete"), partial(self._run_on_grant, lambda service, id_: service.remove_grant(id_))))
        self._show_menu(get_position_below(self.more_button), actions)

    @needs(Permission.MONEY)
    def open_step(self, key: str) -> None:
        """Open the form of a grant step. For a payment, first ask whether to record, plan or correct one."""
        if (grant := self.row) is None:
            return
        kind = GrantStepKind(key)
        needs_award = kind is GrantStepKind.REPORT or kind in PAYMENT_STEPS
        if needs_award and not grant.granted:
            self.context.notify(_("Nothing has been granted yet. Record the funder’s decision first."), kind="refused")
        elif kind not in PAYMENT_STEPS:
            open_grant_step_form(self, grant, kind)
        else:
            self._choose_instalment_action(grant, kind)

    def _choose_instalment_action(self, grant: GrantRow, kind: GrantStepKind) -> None:
        actions = self._list_instalment_actions(grant, kind)
        if len(actions) == 1:
            self._open_instalment(grant.step(kind))
        else:
            self._show_menu(get_position_below(self.steps) + QPoint(self.steps.width() // 2, 0), actions)

    def _list_instalment_actions(self, grant: GrantRow, kind: GrantStepKind) -> list[tuple[str, Callable[[], object]]]:
        steps = [step for step in grant.instalments if step.kind is kind]
        actions: list[tuple[str, Callable[[], object]]] = []
        if grant.awaited and grant.aid is not AidType.IN_KIND:
            awaited = next((step for step in steps if not step.done_on), GrantStepRow(kind=kind))
            actions.append((_("Record a payment…"), partial(self._receive_instalment, awaited)))
        actions += ((_format_instalment(grant, step), partial(self._open_instalment, step)) for step in steps)
        if kind is GrantStepKind.ADVANCE or not steps:
            actions.append((_("Plan a payment…"), partial(self._open_instalment, GrantStepRow(kind=kind))))
        return actions

    def _receive_instalment(self, step: GrantStepRow) -> None:
        if self.dossier is not None:
            receive_instalment(self, self.dossier.detail, step)

    @needs(Permission.MONEY)
    def _open_instalment(self, step: GrantStepRow) -> None:
        if self.row is not None and self.dossier is not None and self.overview is not None:
            open_grant_instalment_form(self, self.overview, self.dossier.detail, step)

    @needs(Permission.MONEY)
    def _link_income(self) -> None:
        grant = self.row
        income = self._find_unlinked_income()
        if grant is None or income is None:
            return

        if income.amount == grant.awaited or grant.current is GrantStepKind.BALANCE:
            step = grant.step(GrantStepKind.BALANCE)
        else:
            awaited = (advance for advance in grant.advances if not advance.done_on)
            step = next(awaited, GrantStepRow(kind=GrantStepKind.ADVANCE))
        self._open_instalment(
            replace(
                step, amount=income.amount, done_on=income.on, transaction_id=income.id, account_id=income.account_id
            )
        )

    @needs(Permission.MONEY)
    def open_sent_date_form(self) -> None:
        """Open the form that records when the dossier was sent, which alone completes the step."""
        if self.row is not None:
            open_grant_step_form(self, self.row, self.row.dossier_step, is_sent=True)

    @needs(Permission.MONEY)
    def edit_budget(self, _line: object = None) -> None:
        """Open the form of the action's budget. For a grant over several years, first ask for which."""
        if not (self._is_editable and self.dossier and self.overview) or QApplication.activeModalWidget():
            return
        grant = self.dossier.detail.row
        open_form = partial(open_action_budget_form, self, self.overview, self.dossier.detail)
        if grant.year_from == grant.year_to:
            open_form(grant.year_from)
        else:
            actions = [(str(year), partial(open_form, year)) for year in range(grant.year_from, grant.year_to + 1)]
            self._show_menu(get_position_below(self.budget.edit_button), actions)

    @needs(Permission.MONEY)
    def edit_expense(self, cost: GrantExpenseRow | None = None) -> None:
        """Open the shares of an expense, or else the choice of expenses; a double click opens only one form."""
        if self._is_editable and self.dossier and self.overview and not QApplication.activeModalWidget():
            open_expense_shares_form(self, self.dossier.detail, self.overview.actions, cost)

    def _open_document(self, document_kind: GrantDocumentKind) -> None:
        """Edit the narrative, or the form while it lacks answers; show any other document in the dossier."""
        dossier = self.dossier if self._is_editable else None
        if dossier and document_kind is GrantDocumentKind.STORY:
            open_grant_narrative_form(self, dossier)
        elif dossier and document_kind is GrantDocumentKind.FORM and dossier.form.lacks:
            open_grant_answers_form(self, dossier)
        else:
            self.open_dossier(document_kind)

    def open_dossier(self, document_kind: GrantDocumentKind = GrantDocumentKind.FORM) -> None:
        """Open the dialog that prepares the grant's dossier, with a document selected."""
        from secretariat.features.grants.ui.dossier_dialog import GrantDossierDialog

        if self.dossier is not None and self.row is not None:
            GrantDossierDialog(
                self, self.dossier, self.open_sent_date_form, document_kind or GrantDocumentKind.FORM
            ).open()

    def open_files(self) -> None:
        """Open the dialog that lists the grant's files."""
        if self.dossier is not None:
            GrantFilesDialog(self, self.context, self.dossier.detail).open()

    @needs(Permission.MONEY)
    def _on_files_dropped(self, paths: Sequence[Path]) -> None:
        if self.dossier is not None:
            show_document_kind_menu(
                self.context, self, self.dossier.detail, self.dossier.step, get_position_below(self.files_button), paths
            )


def _format_instalment(grant: GrantRow, step: GrantStepRow) -> str:
    amount = grants_text.format_grant_amount(step.amount or grant.awaited, grant.currency)
    day = step.done_on or step.due_on
    text = _("{amount} came", amount=amount) if step.done_on else _("{amount} to come", amount=amount)
    return f"{text} · {format_short_date(day)}" if day else text
