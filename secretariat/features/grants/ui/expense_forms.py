"""Open the forms for the costs of a grant's action: its budget, its shares of expenses and their import."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from PySide6.QtCore import QSize

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.core.text_normalization import search_key
from secretariat.features.grants.commands import SaveActionBudget, ShareExpenses
from secretariat.features.grants.rows import GrantDetail, GrantExpenseRow, GrantRow, GrantsOverview
from secretariat.features.grants.rules import split_expense
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.text import format_grant_amount, format_shares, format_whole_percent
from secretariat.features.grants.ui.expense_table import build_day_column
from secretariat.features.grants.ui.form_parts import (
    PERCENT_ERROR,
    add_remove_button,
    build_grant_account_field,
    build_name_completion_field,
    build_new_name_check,
)
from secretariat.features.ledger.routes import NewTransactionRoute
from secretariat.features.ledger.rules.kinds import CategoryKey, CategoryKind
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import button, label, with_accessible_name
from secretariat.ui.widgets.basic_controls import row as layout_row
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit, MoneyEdit


def open_action_budget_form(page: Page, overview: GrantsOverview, detail: GrantDetail, year: int) -> FormDialog:
    """Open the form with what a grant's action plans to spend in each category during a financial year."""
    row = detail.row
    form = FormWidget()
    amounts = {str(line.id): line.budgets.get(year) for line in detail.lines}

    for category in overview.categories:
        is_offered = not category.is_hidden and category.key is not CategoryKey.BAD_DEBTS
        if str(category.id) in amounts or (category.kind is CategoryKind.EXPENSE and is_offered):
            form.add(
                str(category.id),
                category.name,
                MoneyEdit(currency=row.currency),
                4,
                value=amounts.get(str(category.id)),
            )

    dialog = FormDialog(
        page,
        form,
        title=_("Budget of the action"),
        subtitle=row.title if row.year_from == row.year_to else f"{row.action} · {year}",
        verb=_("Save"),
        make=lambda typed: SaveActionBudget(
            subsidy_id=row.id, version=row.version, year=year, amounts={int(key): typed[key] for key in typed}
        ),
        send=page.context.opened.service(GrantsService).save_budget,
        size=QSize(820, 560),
        draft_name=f"subsidy-budget:{row.id}:{year}",
    )
    dialog.begin()
    return dialog


def open_expense_import(page: Page, overview: GrantsOverview, grant: GrantRow, file: Path) -> None:
    """Read a table of expenses, then ask for its columns and for the account that paid, and import it."""
    from secretariat.importing.proposal import ColumnProposal
    from secretariat.importing.ui.column_dialog import ColumnReviewDialog

    service = page.context.opened.service(GrantsService)

    def review(proposal: ColumnProposal) -> None:
        account = with_accessible_name(build_grant_account_field(overview), _("Paid from the account"), width=260)
        options = {"account_id": account.value()}  # kept apart, because the import runs outside the GUI thread
        account.currentIndexChanged.connect(lambda _index: options.update(account_id=account.value()))
        dialog = ColumnReviewDialog(
            page,
            page.context,
            file.name,
            proposal,
            lambda pointed: service.import_expenses(grant.id, file, account_id=options["account_id"], pointed=pointed),
        )
        hint = _("Missing expenses will be added to your transactions, without duplicates.")
        dialog.body.addLayout(
            layout_row(label(account.accessibleName()), account, (label(hint, "small", wrap=True), 1))
        )
        dialog.open()

    act(page.context, partial(service.propose_expense_columns, file), lane="files", on_done=review, owner=page)


def _add_expense_picker(page: Page, dialog: FormDialog, detail: GrantDetail, ticked: list[GrantExpenseRow]) -> None:
    """Put the expenses that an action could share above a form; ``ticked`` follows the user's choice."""
    columns = [
        checkbox_column(ticked.__contains__),
        build_day_column(),
        TableColumn(key="label", title=lambda: _("Expense"), kind="strong", stretch=2, width=160),
        TableColumn(key="category", title=lambda: _("Category"), stretch=1, width=140),
        TableColumn(key="shares", title=lambda: _("Other actions"), text=format_shares, tip=format_shares, stretch=1),
        TableColumn(
            key="paid",
            title=lambda: _("Total paid"),
            text=lambda cost: format_money(cost.paid, detail.row.currency),
            value=lambda cost: cost.paid,
            kind="amount",
        ),
    ]

    model = RowTableModel(columns, search=lambda cost: search_key(cost.label, cost.category), parent=dialog)
    model.replace(detail.other_costs)
    table = CheckableTableView(model, ticked.__contains__, row_height=32, name=_("Choose expenses"))
    search = SearchField(_("Label, category…"))
    search.connect_table(table)

    def tick(costs: Sequence[GrantExpenseRow], is_ticked: bool) -> None:
        ticked[:] = [cost for cost in ticked if cost not in costs]
        if is_ticked:
            ticked.extend(costs)
        dialog.form.changed.emit("percent")

    def type_new_expense() -> None:
        dialog.reject()
        page.context.go_to(NewTransactionRoute())

    table.ticked.connect(tick)
    dialog.body.insertWidget(0, search)
    dialog.body.insertWidget(1, wrap_in_card(table), 2)
    if "accounts_tab" in page.context.features:
        dialog.footer.insertWidget(0, button(_("A new expense…"), icon="plus", on=type_new_expense))


def open_expense_shares_form(
    page: Page, detail: GrantDetail, actions: Sequence[str], cost: GrantExpenseRow | None
) -> FormDialog:
    """Open the form that changes the shares of an expense or, without one, charges several to a grant's action."""
    service = page.context.opened.service(GrantsService)
    row = detail.row
    ticked = [cost] if cost else []
    shares = [share for share in cost.shares if share is not cost.action_share] if cost else []
    row_count = max(2, len(shares) + 1)  # at least one row is empty
    field_keys = [_ShareKeys(f"action{index}", f"percent{index}") for index in range(row_count)]
    form = _build_shares_form(row, actions, field_keys)
    summary = ResultStrip()

    def update_summary(_key: str = "") -> None:
        percents = [form.value("percent") or 0, *(form.value(keys.percent) or 0 for keys in field_keys)]
        _show_shares_summary(summary, detail, ticked, percents)

    def build_command(values: dict[str, Any]) -> ShareExpenses:
        return ShareExpenses(
            subsidy_id=row.id,
            expense_ids=tuple(expense.id for expense in ticked),
            version=cost.version if cost else None,
            shares=((row.action, values["percent"]), *_read_other_shares(values, field_keys)),
            replaces=cost is not None,
        )

    form.changed.connect(update_summary)
    dialog = FormDialog(
        page,
        form,
        title=_("Split between actions") if cost else _("Choose expenses"),
        subtitle=f"{cost.label} · {format_grant_amount(cost.paid, row.currency)}" if cost else row.title,
        verb=_("Save"),
        make=build_command,
        send=service.share_expenses,
        size=QSize(860, 350 + 84 * (len(field_keys) // 3) if cost else 680),
        draft_name=f"subsidy-shares:{row.id}:{cost.id if cost else 'new'}",
    )
    dialog.body.insertWidget(1, summary)
    if cost is None:
        _add_expense_picker(page, dialog, detail, ticked)
    else:
        add_remove_button(page, dialog, _("Remove from this action"), lambda: service.remove_expense(row.id, cost.id))

    values: dict[str, Any] = {"percent": cost.action_share.percent if cost else 100}
    for keys, share in zip(field_keys, shares, strict=False):
        values |= {keys.action: share.action, keys.percent: share.percent}
    dialog.begin(values)
    update_summary()
    form.focus("percent")
    return dialog


class _ShareKeys(NamedTuple):
    """Hold the keys of the two fields of another action's share."""

    action: str
    percent: str


def _build_shares_form(row: GrantRow, actions: Sequence[str], field_keys: Sequence[_ShareKeys]) -> FormWidget:
    form = FormWidget()
    form.add(
        "percent", _("Share of this action, in %"), CountEdit(PERCENT_ERROR), required=True, missing=_(PERCENT_ERROR)
    )

    others = [action for action in actions if action != row.action]
    for keys in field_keys:
        form.add(
            keys.action,
            _("Other action"),
            build_name_completion_field(others, _("Other action")),
            4,
            check=build_new_name_check(actions, _("A new action")),
        )
        form.add(keys.percent, _("Its share, in %"), CountEdit(PERCENT_ERROR), 2)
    return form


def _read_other_shares(values: Mapping[str, Any], field_keys: Sequence[_ShareKeys]) -> list[tuple[str, int]]:
    """Return the (action, percentage) pairs that are filled in. Raises ``ValidationError`` for half of one."""
    shares = []
    for keys in field_keys:
        name = values[keys.action]
        percent = values[keys.percent]
        if bool(name) != bool(percent):
            error = UserError(N_("Enter a name and a share from 1 to 100 for each action."))
            raise ValidationError({keys.percent if name else keys.action: error})
        if name:
            shares.append((name, percent))
    return shares


def _show_shares_summary(
    summary: ResultStrip, detail: GrantDetail, ticked: Sequence[GrantExpenseRow], percents: Sequence[int]
) -> None:
    """Show what the first percentage charges to the grant's action, or else what all of them claim twice."""
    row = detail.row
    if not ticked:
        empty = _("Your transactions have no other expense for {years}.", years=row.years)
        summary.set_result("neutral", _("Tick the expenses of this action.") if detail.other_costs else empty)
        return

    paid = sum((expense.paid for expense in ticked), Decimal(0))
    action_part, *other_parts = split_expense(paid, percents, row.currency)
    if sum(percents) > 100:
        excess = format_grant_amount(action_part + sum(other_parts) - paid, row.currency)
        message = N_("The total is {share}, so {amount} is claimed twice")
        summary.set_result("bad", _(message, share=format_whole_percent(sum(percents)), amount=excess))
    else:
        charged = format_grant_amount(action_part, row.currency)
        summary.set_result("neutral", _("Charged to this action: {amount}", amount=charged))
