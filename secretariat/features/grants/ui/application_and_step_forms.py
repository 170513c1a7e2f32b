"""Provide the forms for a grant application and for each of its steps."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import asdict
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import NOTHING, format_date, format_short_date
from secretariat.core.text_normalization import name_key
from secretariat.features.grants.commands import (
    RecordGrantAgreement,
    RecordGrantDecision,
    SaveGrant,
    SaveGrantInstalment,
    SetGrantStepDates,
)
from secretariat.features.grants.rows import GrantBankLine, GrantRow, GrantsOverview, GrantStepRow
from secretariat.features.grants.rules import (
    PAYMENT_STEPS,
    AidType,
    GrantStepKind,
    compute_grant_payment_due_date,
    compute_report_due_date,
)
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.text import format_grant_amount
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.count_and_money_fields import CountEdit, MoneyEdit
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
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
