"""The form of an expense: what was paid, and the shares of the actions, added up while they are typed."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.base.errors import Invalid, Refusal
from secretariat.base.i18n import N_, _
from secretariat.subsidies import phrases
from secretariat.subsidies.commands import SaveExpense
from secretariat.subsidies.rows import CostRow, SubsidySheet
from secretariat.subsidies.rules import Nature, figures
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page import Page
from secretariat.ui.subsidies.forms import PERCENT, add_removal, name_field, newness
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form, write
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.values import CountEdit, MoneyEdit

_LEAST_OTHERS = 2


def _key(cost: CostRow | None, count: int) -> dict[str, Any]:
    """The shares of an expense by the names of their fields, with so many for other actions."""
    others = [each for each in cost.shares if each is not cost.own] if cost else []
    values: dict[str, Any] = {"percent": (cost.own.percent or None) if cost else 100}
    for at in range(count):
        known = others[at] if at < len(others) else None
        values |= {f"action{at}": known.action if known else "", f"percent{at}": known.percent if known else None}
    return values


def open_expense(page: Page, sheet: SubsidySheet, actions: Sequence[str], cost: CostRow | None) -> FormDialog:
    """Add an expense, change one, or give the action a share of one that it had none of."""
    service, row = page.context.opened.subsidies, sheet.row
    salaries = next((each for each in sheet.costs if each.nature is Nature.STAFF and each is not cost), None)
    count = max([_LEAST_OTHERS, *(len(each.shares) for each in (cost, salaries) if each)])
    others, years = [each for each in actions if each != row.action], range(row.year_from, row.year_to + 1)
    form = Form()
    form.add("label", _("Expense"), QLineEdit(), 6, required=True, missing=_("Type what the expense is."))
    natures = [
        (each, _(each.label) if each is Nature.INDIRECT else f"{each.value} · {_(each.label)}") for each in Nature
    ]
    form.add("nature", _("Account of charges"), ComboField(natures), 6)
    if len(years) > 1:
        form.add("year", _("For the year"), ComboField([(each, str(each)) for each in years]))
    form.add("paid", _("Paid in all"), MoneyEdit(currency=row.currency), 4)
    form.add("planned", _("Forecast for this action"), MoneyEdit(currency=row.currency), 4)
    form.add("percent", _("Share of this action, in %"), CountEdit(PERCENT), 4, required=True, missing=_(PERCENT))
    for at in range(count):
        form.add(
            f"action{at}",
            _("Other action"),
            name_field(others, _("Other action"), takes_match=True),
            8,
            check=newness(actions, _("A new action")),
        )
        form.add(f"percent{at}", _("Its share, in %"), CountEdit(PERCENT), 4)
    told = ResultStrip()

    def add_up(_key: str = "") -> None:
        percents = [form.value("percent") or 0, *(form.value(f"percent{at}") or 0 for at in range(count))]
        paid, whole = form.value("paid") or Decimal(0), sum(percents)
        kept = _(
            "Kept here: {amount}",
            amount=phrases.sum_text(figures.shared(paid, percents, row.currency)[0], row.currency),
        )
        if whole > 100:
            twice = phrases.sum_text(figures.over_shared(paid, percents, row.currency), row.currency)
            told.set_result(
                "bad",
                _("{share} in all: {amount} are asked for twice", share=phrases.percent_text(whole), amount=twice),
            )
        else:
            rest = _("{share} are left to no action", share=phrases.percent_text(100 - whole)) if whole < 100 else ""
            told.set_result("neutral", " · ".join(filter(None, (kept, rest))))

    def take_key() -> None:
        for key, value in _key(salaries, count).items():
            write(form.fields[key].control, value)
        form.changed.emit("percent")

    def make(values: dict[str, Any]) -> SaveExpense:
        shares = [(row.action, values["percent"])]
        for at in range(count):
            name, percent = values[f"action{at}"], values[f"percent{at}"]
            if bool(name) != bool(percent):
                said = Refusal(N_("Give each action its name, and a share from 1 to 100."))
                raise Invalid({f"percent{at}" if name else f"action{at}": said})
            shares += [(name, percent)] * bool(name)
        return SaveExpense(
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

    form.changed.connect(add_up)
    dialog = FormDialog(
        page,
        form,
        title=_("Change the expense") if cost else _("Add an expense"),
        subtitle=row.title,
        verb=_("Save"),
        make=make,
        send=service.save_expense,
        size=QSize(720, 350 + 84 * (count + (len(years) > 1))),
        draft_name=f"subsidy-expense:{row.id}:{cost.id if cost else 'new'}",
    )
    dialog.body.insertWidget(1, told)
    if salaries is not None:
        told.add_action(button(_("Take the key of the salaries"), "link", on=take_key, compact=True))
    if cost is not None and cost.own.percent:
        add_removal(page, dialog, _("Take off this action"), lambda: service.remove_expense(row.id, cost.id))
    dialog.begin(
        _key(cost, count)
        | (
            {"nature": Nature.PURCHASES, "year": row.year_from}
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
    add_up()
    form.focus("label" if cost is None else "percent" if cost.paid else "paid")
    return dialog
