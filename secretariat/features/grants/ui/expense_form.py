"""Provide the form for an expense and its shares, with a running total."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.features.grants import text as grants_text
from secretariat.features.grants.commands import SaveGrantExpense
from secretariat.features.grants.rows import GrantDetail, GrantExpenseRow
from secretariat.features.grants.rules import ExpenseCategory, shares_and_funding_limits
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.ui.application_and_step_forms import (
    PERCENT_ERROR,
    add_remove_button,
    build_name_completion_field,
    build_new_name_check,
)
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.count_and_money_fields import CountEdit, MoneyEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget, set_control_value

_MIN_OTHER_ACTIONS = 2


def _build_share_values(cost: GrantExpenseRow | None, count: int) -> dict[str, Any]:
    """Return an expense's shares by form field name, with ``count`` slots for other actions."""
    others = [candidate for candidate in cost.shares if candidate is not cost.own] if cost else []
    values: dict[str, Any] = {"percent": (cost.own.percent or None) if cost else 100}
    for index in range(count):
        share = others[index] if index < len(others) else None
        values |= {f"action{index}": share.action if share else "", f"percent{index}": share.percent if share else None}
    return values


def open_expense_form(
    page: Page, detail: GrantDetail, actions: Sequence[str], cost: GrantExpenseRow | None
) -> FormDialog:
    """Open the form to add or edit an expense, or to give the grant's action a share of one."""
    service, row = page.context.opened.service(GrantsService), detail.row
    salaries = next(
        (expense for expense in detail.costs if expense.nature is ExpenseCategory.STAFF and expense is not cost), None
    )
    count = max([_MIN_OTHER_ACTIONS, *(len(expense.shares) for expense in (cost, salaries) if expense)])
    others, years = [action for action in actions if action != row.action], range(row.year_from, row.year_to + 1)
    form = FormWidget()
    form.add("label", _("Expense"), QLineEdit(), 6, required=True, missing=_("Type what the expense is."))
    natures = [
        (
            category,
            _(category.label) if category is ExpenseCategory.INDIRECT else f"{category.value} · {_(category.label)}",
        )
        for category in ExpenseCategory
    ]
    form.add("nature", _("Account of charges"), ComboField(natures), 6)
    if len(years) > 1:
        form.add("year", _("For the year"), ComboField([(year, str(year)) for year in years]))
    form.add("paid", _("Paid in all"), MoneyEdit(currency=row.currency), 4)
    form.add("planned", _("Forecast for this action"), MoneyEdit(currency=row.currency), 4)
    form.add(
        "percent", _("Share of this action, in %"), CountEdit(PERCENT_ERROR), 4, required=True, missing=_(PERCENT_ERROR)
    )
    for index in range(count):
        form.add(
            f"action{index}",
            _("Other action"),
            build_name_completion_field(others, _("Other action"), takes_match=True),
            8,
            check=build_new_name_check(actions, _("A new action")),
        )
        form.add(f"percent{index}", _("Its share, in %"), CountEdit(PERCENT_ERROR), 4)
    summary = ResultStrip()

    def update_summary(_key: str = "") -> None:
        percents = [form.value("percent") or 0, *(form.value(f"percent{index}") or 0 for index in range(count))]
        paid, total_percent = form.value("paid") or Decimal(0), sum(percents)
        share_text = _(
            "Kept here: {amount}",
            amount=grants_text.format_grant_amount(
                shares_and_funding_limits.split_expense(paid, percents, row.currency)[0], row.currency
            ),
        )
        if total_percent > 100:
            excess = grants_text.format_grant_amount(
                shares_and_funding_limits.compute_overclaimed_amount(paid, percents, row.currency), row.currency
            )
            summary.set_result(
                "bad",
                _(
                    "{share} in all: {amount} are asked for twice",
                    share=grants_text.format_whole_percent(total_percent),
                    amount=excess,
                ),
            )
        else:
            rest = (
                _("{share} are left to no action", share=grants_text.format_whole_percent(100 - total_percent))
                if total_percent < 100
                else ""
            )
            summary.set_result("neutral", " · ".join(filter(None, (share_text, rest))))

    def copy_salary_shares() -> None:
        for key, value in _build_share_values(salaries, count).items():
            set_control_value(form.fields[key].control, value)
        form.changed.emit("percent")

    def build_command(values: dict[str, Any]) -> SaveGrantExpense:
        shares = [(row.action, values["percent"])]
        for index in range(count):
            name, percent = values[f"action{index}"], values[f"percent{index}"]
            if bool(name) != bool(percent):
                error = UserError(N_("Give each action its name, and a share from 1 to 100."))
                raise ValidationError({f"percent{index}" if name else f"action{index}": error})
            shares += [(name, percent)] * bool(name)
        return SaveGrantExpense(
            subsidy_id=row.id,
            id=cost.id if cost else None,
            version=cost.version if cost else None,
            year=values.get("year", row.year_from),
            shares=tuple(shares),
            label=values["label"],
            nature=values["nature"],
            paid=values["paid"],
            planned=values["planned"],
        )

    form.changed.connect(update_summary)
    dialog = FormDialog(
        page,
        form,
        title=_("Change the expense") if cost else _("Add an expense"),
        subtitle=row.title,
        verb=_("Save"),
        make=build_command,
        send=service.save_expense,
        size=QSize(720, 350 + 84 * (count + (len(years) > 1))),
        draft_name=f"subsidy-expense:{row.id}:{cost.id if cost else 'new'}",
    )
    dialog.body.insertWidget(1, summary)
    if salaries is not None:
        summary.add_action(button(_("Take the key of the salaries"), "link", on=copy_salary_shares, compact=True))
    if cost is not None and cost.own.percent:
        add_remove_button(page, dialog, _("Take off this action"), lambda: service.remove_expense(row.id, cost.id))
    dialog.begin(
        _build_share_values(cost, count)
        | (
            {"nature": ExpenseCategory.PURCHASES, "year": row.year_from}
            if cost is None
            else {
                "label": cost.label,
                "nature": cost.nature,
                "year": cost.year,
                "paid": cost.paid or None,
                "planned": cost.own.planned or None,
            }
        )
    )
    update_summary()
    form.focus("label" if cost is None else "percent" if cost.paid else "paid")
    return dialog
