"""Open the forms of a grant: application, steps, payments, expenses, questionnaire and narrative."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict
from decimal import Decimal
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtGui import QTextCursor
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import NOTHING, format_date, format_number, format_short_date
from secretariat.core.text_normalization import name_key
from secretariat.features.grants import rules as shares_and_funding_limits
from secretariat.features.grants import text as grants_text
from secretariat.features.grants.commands import (
    RecordGrantAgreement,
    RecordGrantDecision,
    SaveGrant,
    SaveGrantAnswers,
    SaveGrantExpense,
    SaveGrantInstalment,
    SetGrantStepDates,
)
from secretariat.features.grants.rows import (
    GrantBankLine,
    GrantDetail,
    GrantDossier,
    GrantExpenseRow,
    GrantRow,
    GrantsOverview,
    GrantStepRow,
)
from secretariat.features.grants.rules import (
    GAP_KEY_PREFIX,
    PAYMENT_STEPS,
    QUESTIONS,
    STORY_KEY,
    AidType,
    ExpenseCategory,
    GrantStepKind,
    compute_grant_payment_due_date,
    compute_report_due_date,
    get_cerfa_number,
    parse_full_time_equivalent,
)
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.text import format_budget_variance, format_grant_amount
from secretariat.ui.actions import act
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.count_and_money_fields import CountEdit, MoneyEdit
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FieldValidator, FormWidget, set_control_value

_YEAR_ERROR, PERCENT_ERROR = N_("Type a year in four figures."), N_("Type a whole percentage, from 1 to 100.")


def build_name_completion_field(existing_names: Sequence[str], name: str, *, takes_match: bool = False) -> QLineEdit:
    """Build a text field that autocompletes existing names. With ``takes_match``, Tab accepts a sole match."""
    field = QLineEdit()
    field.setCompleter(make_completer(existing_names, field, name, is_closed=takes_match))
    return field


def build_new_name_check(existing_names: Sequence[str], message: str) -> FieldValidator:
    """Build a field check that flags an unknown name, because a typo would create a duplicate."""
    names = {name_key(name): name for name in existing_names}

    def check(typed: str) -> tuple[str, str] | None:
        if not names or name_key(typed) in names:
            return None
        if near := next((name for key, name in names.items() if name_key(typed) in key), None):
            return "warning", _("{new}, or “{name}”?", new=message, name=near)
        return "help", message

    return check


def add_remove_button(page: Page, dialog: FormDialog, text: str, remove: Callable[[], object]) -> None:
    """Add a button at the left of a form's footer that calls ``remove`` and closes the form."""

    def run_removal() -> None:
        act(
            page.context,
            lambda _progress: remove(),
            on_done=dialog.finish,
            on_refused=dialog.show_error,
            owner=dialog,
        )

    dialog.footer.insertWidget(0, button(text, "danger", icon="trash", on=run_removal))


def open_grant_form(
    page: Page, overview: GrantsOverview, row: GrantRow | None, on_saved: Callable[[int], object]
) -> FormDialog:
    """Open the form to create or edit a grant application. ``on_saved`` receives the grant's id."""
    service, saved = page.context.opened.service(GrantsService), []
    form = FormWidget()
    form.add(
        "funder",
        _("Funder"),
        build_name_completion_field(overview.funders, _("Funder")),
        required=True,
        check=build_new_name_check(overview.funders, _("A new funder")),
        missing=_("Type who is asked for the money."),
    )
    form.add(
        "action",
        _("Action that is funded"),
        build_name_completion_field(overview.actions, _("Action that is funded")),
        required=True,
        check=build_new_name_check(overview.actions, _("A new action")),
        missing=_("Type the action that the money is for."),
    )
    form.add(
        "asked",
        _("Amount asked for"),
        MoneyEdit(currency=overview.currency),
        6,
        required=True,
        missing=_("Type the amount that is asked for."),
    )
    form.add("year_from", _("For the year"), CountEdit(_YEAR_ERROR, minimum=1000, max_digits=4), 3, required=True)
    form.add("year_to", _("Until the year"), CountEdit(_YEAR_ERROR, minimum=1000, max_digits=4), 3)
    if row is not None:
        form.add("aid", _("Kind of aid"), ComboField([(aid, _(aid.label)) for aid in AidType]))
    dialog = FormDialog(
        page,
        form,
        title=_("Change the subsidy") if row else _("New request for a subsidy"),
        verb=_("Save"),
        make=lambda values: SaveGrant(id=row.id if row else None, version=row.version if row else None, **values),
        send=lambda command: saved.append(service.save_grant(command)),
        then=lambda: on_saved(saved[-1]),
        size=QSize(600, 440 if row else 380),
        draft_name=f"subsidy:{row.id if row else 'new'}",
    )
    dialog.begin(
        {"year_from": overview.year}
        if row is None
        else {
            "funder": row.funder,
            "action": row.action,
            "asked": row.asked,
            "year_from": row.year_from,
            "aid": row.aid,
            "year_to": row.year_to if row.year_to != row.year_from else None,
        }
    )
    return dialog


def _build_date_field(row: GrantRow, tense: DateTense) -> DateEdit:
    return DateEdit(tense, today=lambda: row.today)


def open_grant_step_form(page: Page, row: GrantRow, kind: GrantStepKind, *, is_sent: bool = False) -> FormDialog:
    """Open the form of a grant step other than a payment. ``is_sent`` prefills today's date."""
    service, step = page.context.opened.service(GrantsService), row.step(kind)
    form = FormWidget()
    values: dict[str, Any] = {"done_on": step.done_on or (row.today if is_sent else None), "due_on": step.due_on}
    fixed_values: dict[str, Any] = {"subsidy_id": row.id, "version": row.version}
    make: Callable[..., object]
    send: Callable[[Any], object]
    if kind is GrantStepKind.DECISION:
        make, send = RecordGrantDecision, service.record_decision
        form.add("done_on", _("Notified on"), _build_date_field(row, DateTense.PAST), 6)
        form.add(
            "granted",
            _("Amount granted"),
            MoneyEdit(currency=row.currency),
            6,
            help=_("{amount} asked for", amount=format_grant_amount(row.asked, row.currency)),
        )
        form.add("refusal", _("If it is refused, why"), QLineEdit())
        form.add("due_on", _("Answer expected on"), _build_date_field(row, DateTense.COMING), 6)
        values |= {"granted": row.granted, "refusal": row.refusal}
    elif kind is GrantStepKind.CONVENTION:
        make, send = RecordGrantAgreement, service.record_agreement
        form.add("done_on", _("Convention signed on"), _build_date_field(row, DateTense.PAST), 4)
        form.add("reference", _("Its number"), QLineEdit(), 4)
        form.add("due_on", _("To sign by"), _build_date_field(row, DateTense.COMING), 4)
        form.add("cap_percent", _("Ceiling, in % of the cost"), CountEdit(PERCENT_ERROR), 4)
        form.add("volunteering", _("Volunteering admitted"), MoneyEdit(currency=row.currency), 4)
        form.add("gap_percent", _("Gap to explain, in %"), CountEdit(PERCENT_ERROR), 4, required=True)
        values |= {key: getattr(row, key) for key in form.fields.keys() - values.keys()}
    else:
        make, send, fixed_values["kind"] = SetGrantStepDates, service.set_step_dates, kind
        legal_hint = (
            _("By law, {day}", day=format_date(compute_report_due_date(row.closed_on)))
            if kind is GrantStepKind.REPORT
            else ""
        )
        form.add("done_on", _("Dossier sent on"), _build_date_field(row, DateTense.PAST), 6)
        form.add("due_on", _("To send by"), _build_date_field(row, DateTense.COMING), 6, help=legal_hint)
    dialog = FormDialog(
        page,
        form,
        title=_(kind.label),
        subtitle=f"{row.title} · {row.funder}",
        verb=_("Save"),
        make=lambda typed: make(**fixed_values, **typed),
        send=send,
        draft_name=f"subsidy-step:{row.id}:{kind}",
        size=QSize(640, {2: 280, 4: 410}.get(len(form.fields), 320)),
    )
    dialog.begin(values)
    form.focus("done_on")
    return dialog


def open_grant_instalment_form(
    page: Page, row: GrantRow, step: GrantStepRow, unlinked_lines: Sequence[GrantBankLine], line_id: int | None = None
) -> FormDialog:
    """Open the form of an expected or received payment. Choosing a bank line sets its date and amount."""
    service, lines = (
        page.context.opened.service(GrantsService),
        {bank_line.id: bank_line for bank_line in unlinked_lines},
    )
    if step.line_id and step.done_on and step.amount:
        lines[step.line_id] = GrantBankLine(id=step.line_id, on=step.done_on, amount=step.amount, text="")
    choices = [
        (
            bank_line.id,
            " · ".join(
                filter(
                    None,
                    (
                        format_short_date(bank_line.on),
                        format_grant_amount(bank_line.amount, row.currency),
                        bank_line.text,
                    ),
                )
            ),
        )
        for bank_line in lines.values()
    ]
    notified_on = row.step(GrantStepKind.DECISION).done_on
    legal_hint = ""
    if notified_on and not row.instalments:
        legal_hint = _(
            "Unless agreed otherwise, {day}", day=format_short_date(compute_grant_payment_due_date(notified_on))
        )
    form = FormWidget()
    form.add(
        "amount",
        _("Amount"),
        MoneyEdit(currency=row.currency),
        6,
        help=_("{amount} to come", amount=format_grant_amount(row.awaited, row.currency)),
    )
    form.add("kind", _("Kind"), ComboField([(kind, _(kind.label)) for kind in PAYMENT_STEPS]), 6)
    form.add("due_on", _("Payment expected on"), _build_date_field(row, DateTense.COMING), 6, help=legal_hint)
    form.add("done_on", _("Money came on"), _build_date_field(row, DateTense.PAST), 6)
    form.add(
        "line_id",
        _("Line of the bank"),
        ComboField([(None, NOTHING), *choices]),
        help=_("Class the line as a grant in “Bank”: it finds the payment of its amount by itself."),
    )

    if "bank" not in page.context.features:
        form.fields["line_id"].hide()  # it still carries the line of an earlier payment

    def fill_from_bank_line(key: str = "line_id") -> None:
        line = lines.get(form.value("line_id"))
        for name, attribute in (("amount", "amount"), ("done_on", "on")) if key == "line_id" else ():
            form.fields[name].control.setEnabled(line is None)
            if line is not None:
                set_control_value(form.fields[name].control, getattr(line, attribute))

    form.changed.connect(fill_from_bank_line)
    dialog = FormDialog(
        page,
        form,
        title=_("Payment of the subsidy"),
        subtitle=f"{row.title} · {row.funder}",
        verb=_("Save"),
        make=lambda typed: SaveGrantInstalment(subsidy_id=row.id, id=step.id, version=step.version, **typed),
        send=service.save_instalment,
        size=QSize(640, 410),
        draft_name=f"subsidy-payment:{row.id}:{step.id or step.kind}",
    )
    if (step_id := step.id) is not None:
        add_remove_button(page, dialog, _("Delete"), lambda: service.remove_instalment(step_id))
    rest = row.awaited if step.kind is GrantStepKind.BALANCE and row.awaited else None
    dialog.begin(asdict(step) | {"amount": step.amount or rest, "line_id": line_id or step.line_id})
    fill_from_bank_line()
    return dialog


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


def format_complete_button_label(dossier: GrantDossier) -> str:
    """Return the label of the button that opens a dossier's form answers."""
    return _("Complete the request") if dossier.step is GrantStepKind.REQUEST else _("Complete the account")


def _build_full_time_hint(posts: str) -> tuple[str, str] | None:
    return (
        None
        if (count := parse_full_time_equivalent(posts)) is None
        else ("ok", _("{count} in full time", count=format_number(count)))
    )


def _open_dialog(
    page: Page,
    dossier: GrantDossier,
    form: FormWidget,
    title: str,
    initial_values: Mapping[str, str],
    over: ModalDialog | None,
) -> FormDialog:
    row = dossier.detail.row
    dialog = FormDialog(
        page,
        form,
        title=title,
        subtitle=f"{row.title} · {row.funder}",
        verb=_("Save"),
        over=over,
        make=lambda values: SaveGrantAnswers(subsidy_id=row.id, version=row.version, answers=values),
        send=page.context.opened.service(GrantsService).save_answers,
        size=QSize(720, min(640, 290 + 72 * len(form.fields))),
        draft_name=f"subsidy-answers:{row.id}:{STORY_KEY if STORY_KEY in form.fields else dossier.step}",
    )
    dialog.begin(dict(initial_values))
    return dialog


def _add_variance_fields(form: FormWidget, dossier: GrantDossier) -> None:
    for cost in dossier.detail.costs_to_explain:
        gap = format_budget_variance(cost.own.planned, cost.own.kept, dossier.detail.row.currency)
        form.add(f"{GAP_KEY_PREFIX}{cost.id}", _("{label}: why {gap}?", label=cost.label, gap=gap), QLineEdit())


def open_grant_answers_form(page: Page, dossier: GrantDossier, over: ModalDialog | None = None) -> FormDialog:
    """Open a dialog with the questions of a grant form, unanswered required ones first."""
    answers, today = dossier.detail.answers, dossier.detail.row.today
    helps = {
        "full_time": _("A number, or the posts: “100 % + 80 % 6 months”"),
        "notice": _("When and how: a notice on the premises, the web site…"),
        f"{dossier.step}_form": _("If it is not {number}", number=get_cerfa_number(dossier.step, today)),
    }
    form = FormWidget()
    for question in sorted(
        QUESTIONS[dossier.step], key=lambda candidate: not candidate.is_needed or bool(answers.get(candidate.key))
    ):
        form.add(
            question.key,
            _(question.label),
            QPlainTextEdit() if question.is_long else QLineEdit(),
            12 if question.is_long else 6,
            check=_build_full_time_hint if question.key == "full_time" else None,
            help=helps.get(question.key, ""),
        )
    if dossier.step is GrantStepKind.REPORT:
        _add_variance_fields(form, dossier)
    return _open_dialog(page, dossier, form, format_complete_button_label(dossier), answers, over)


def open_grant_narrative_form(page: Page, dossier: GrantDossier, over: ModalDialog | None = None) -> FormDialog:
    """Open a dialog to edit a grant's narrative report and explain each large budget variance."""
    detail, text = dossier.detail, QPlainTextEdit()
    form = FormWidget()
    form.add(STORY_KEY, _("What was done"), text, required=True, missing=_("Say in a few lines what was done."))
    _add_variance_fields(form, dossier)
    dialog = _open_dialog(
        page, dossier, form, _("Story of the action"), {**detail.answers, STORY_KEY: dossier.story}, over
    )
    text.setFocus()
    text.moveCursor(QTextCursor.MoveOperation.End)
    return dialog
