"""Open the forms of a grant's application and of its steps, payments included."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from decimal import Decimal
from functools import partial
from typing import Any

from PySide6.QtCore import QSize

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date, format_short_date
from secretariat.features.dues.ui.shared.payment_dialog import open_payment_form
from secretariat.features.grants.commands import (
    RecordGrantAgreement,
    RecordGrantDecision,
    SaveGrant,
    SaveGrantInstalment,
    SetGrantStepDates,
)
from secretariat.features.grants.rows import GrantDetail, GrantRow, GrantsOverview, GrantStepRow
from secretariat.features.grants.rules import (
    PAYMENT_STEPS,
    AidType,
    GrantStepKind,
    compute_grant_payment_due_date,
    compute_report_due_date,
)
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.text import format_grant_amount
from secretariat.features.grants.ui.form_parts import (
    PERCENT_ERROR,
    add_remove_button,
    build_grant_account_field,
    build_new_name_check,
)
from secretariat.features.ledger.rows.book import ReceivableFilter, ReceivableRow
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.name_picker import build_text_picker
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit, MoneyEdit

_YEAR_ERROR = N_("Enter a four-digit year.")
_NO_RECEIVABLE_ID = 0  # matches nothing, whereas None would not limit the payment form to one receivable


def open_grant_form(
    page: Page, overview: GrantsOverview, row: GrantRow | None, on_saved: Callable[[int], object]
) -> FormDialog:
    """Open the form to create or edit a grant application. ``on_saved`` receives the grant's id."""
    service = page.context.opened.service(GrantsService)
    saved_ids = []  # filled outside the GUI thread, and read once the form has closed
    last_year = row.year_to if row and row.year_to != row.year_from else None

    form = FormWidget(page.context, "subsidy", row)
    form.add(
        "funder",
        _("Funder"),
        build_text_picker(overview.funders),
        value=row.funder if row else "",
        required=True,
        check=build_new_name_check(overview.funders, _("A new funder")),
        missing=_("Enter the funder’s name."),
    )
    form.add(
        "action",
        _("Funded action"),
        build_text_picker(overview.actions),
        value=row.action if row else "",
        required=True,
        check=build_new_name_check(overview.actions, _("A new action")),
        missing=_("Enter the action to be funded."),
    )
    form.add(
        "asked",
        _("Amount requested"),
        MoneyEdit(currency=overview.currency),
        6,
        value=row.asked if row else None,
        required=True,
        missing=_("Enter the amount requested."),
    )
    form.add(
        "year_from",
        _("For the year"),
        CountEdit(_YEAR_ERROR, minimum=1000, max_digits=4),
        3,
        value=row.year_from if row else overview.year,
        required=True,
    )
    form.add("year_to", _("Until the year"), CountEdit(_YEAR_ERROR, minimum=1000, max_digits=4), 3, value=last_year)
    if row is not None:
        form.add_choice("aid", _("Type of aid"), row.aid, [(aid, _(aid.label)) for aid in AidType])

    dialog = FormDialog(
        page,
        form,
        title=_("Edit the grant") if row else _("New grant application"),
        verb=_("Save"),
        make=lambda values: SaveGrant(id=form.record_id, version=form.version, **values),
        send=lambda command: saved_ids.append(service.save_grant(command)),
        then=lambda: on_saved(saved_ids[-1]),
        size=QSize(600, 440 if row else 380),
        draft_name=form.draft_name,
    )
    dialog.begin()
    return dialog


def open_grant_step_form(page: Page, row: GrantRow, kind: GrantStepKind, *, is_sent: bool = False) -> FormDialog:
    """Open the form of a grant step other than a payment. ``is_sent`` prefills today's date."""
    service = page.context.opened.service(GrantsService)
    step = row.step(kind)
    done_on = step.done_on or (row.today if is_sent else None)
    form = FormWidget(page.context)

    make: Callable[..., object]
    send: Callable[[Any], object]
    if kind is GrantStepKind.DECISION:
        _add_decision_fields(form, row, step, done_on)
        make = RecordGrantDecision
        send = service.record_decision
        height = 410
    elif kind is GrantStepKind.CONVENTION:
        _add_agreement_fields(form, row, step, done_on)
        make = RecordGrantAgreement
        send = service.record_agreement
        height = 320
    else:
        _add_sending_fields(form, row, step, done_on)
        make = partial(SetGrantStepDates, kind=kind)
        send = service.set_step_dates
        height = 280

    dialog = FormDialog(
        page,
        form,
        title=_(kind.label),
        subtitle=f"{row.title} · {row.funder}",
        verb=_("Save"),
        make=lambda typed: make(subsidy_id=row.id, version=row.version, **typed),
        send=send,
        draft_name=f"subsidy-step:{row.id}:{kind}",
        size=QSize(640, height),
    )
    dialog.begin()
    form.focus("done_on")
    return dialog


def _add_decision_fields(form: FormWidget, row: GrantRow, step: GrantStepRow, done_on: date | None) -> None:
    form.add_date("done_on", _("Notified on"), done_on, tense=DateTense.PAST, span=6)
    form.add(
        "granted",
        _("Amount granted"),
        MoneyEdit(currency=row.currency),
        6,
        value=row.granted,
        help=_("{amount} requested", amount=format_grant_amount(row.asked, row.currency)),
    )
    form.add_text("refusal", _("Reason, if refused"), row.refusal)
    form.add_date("due_on", _("Answer expected on"), step.due_on, tense=DateTense.COMING, span=6)


def _add_agreement_fields(form: FormWidget, row: GrantRow, step: GrantStepRow, done_on: date | None) -> None:
    form.add_date("done_on", _("Agreement signed on"), done_on, tense=DateTense.PAST, span=4)
    form.add_text("reference", _("Agreement number"), row.reference, span=4)
    form.add_date("due_on", _("To sign by"), step.due_on, tense=DateTense.COMING, span=4)

    form.add("cap_percent", _("Limit, as % of cost"), CountEdit(PERCENT_ERROR), 4, value=row.cap_percent)
    form.add("volunteering", _("Volunteer time accepted"), MoneyEdit(currency=row.currency), 4, value=row.volunteering)
    form.add(
        "gap_percent",
        _("Explain variances above (%)"),
        CountEdit(PERCENT_ERROR),
        4,
        value=row.gap_percent,
        required=True,
    )


def _add_sending_fields(form: FormWidget, row: GrantRow, step: GrantStepRow, done_on: date | None) -> None:
    legal_hint = ""
    if step.kind is GrantStepKind.REPORT:
        legal_hint = _("Legal deadline: {day}", day=format_date(compute_report_due_date(row.closed_on)))
    form.add_date("done_on", _("Grant file sent on"), done_on, tense=DateTense.PAST, span=6)
    form.add_date("due_on", _("To send by"), step.due_on, tense=DateTense.COMING, span=6, help=legal_hint)


def open_grant_instalment_form(
    page: Page, overview: GrantsOverview, detail: GrantDetail, step: GrantStepRow
) -> FormDialog:
    """Open the form that plans a payment, corrects one that was received, or notes aid in kind."""
    service = page.context.opened.service(GrantsService)
    row = detail.row
    notified_on = row.step(GrantStepKind.DECISION).done_on
    legal_hint = ""
    if notified_on and not row.instalments:
        legal_hint = _(
            "Unless agreed otherwise, {day}", day=format_short_date(compute_grant_payment_due_date(notified_on))
        )

    form = FormWidget(page.context)
    form.add(
        "amount",
        _("Amount"),
        MoneyEdit(currency=row.currency),
        6,
        value=_suggest_amount(detail, step),
        help=_("{amount} to come", amount=format_grant_amount(row.awaited - detail.withheld, row.currency)),
    )
    form.add_choice("kind", _("Kind"), step.kind, [(kind, _(kind.label)) for kind in PAYMENT_STEPS], span=6)
    form.add_date("due_on", _("Payment expected on"), step.due_on, tense=DateTense.COMING, span=6, help=legal_hint)
    if step.transaction_id is not None or row.aid is AidType.IN_KIND:
        form.add_date("done_on", _("Payment received on"), step.done_on, tense=DateTense.PAST, span=6)
    if step.transaction_id is not None:
        form.add("account_id", _("Account"), build_grant_account_field(overview, step.account_id))

    dialog = FormDialog(
        page,
        form,
        title=_("Grant payment"),
        subtitle=f"{row.title} · {row.funder}",
        verb=_("Save"),
        make=lambda typed: SaveGrantInstalment(
            subsidy_id=row.id,
            id=step.id,
            version=step.version,
            grant_version=row.version if step.transaction_id else None,
            transaction_id=step.transaction_id,
            **typed,
        ),
        send=service.save_instalment,
        size=QSize(640, 410),
        draft_name=f"subsidy-payment:{row.id}:{step.id or step.kind}:{step.transaction_id or ''}",
    )

    if step in row.instalments:
        add_remove_button(page, dialog, _("Delete"), lambda: service.remove_instalment(row.id, step))
    dialog.begin()
    return dialog


def _suggest_amount(detail: GrantDetail, step: GrantStepRow) -> Decimal | None:
    """Return the balance to expect if that is awaited and reduced or not planned, or else the step's amount."""
    is_rest = step.kind is GrantStepKind.BALANCE and not step.done_on and (detail.withheld or not step.amount)
    if is_rest:
        return detail.expected_balance or None
    return step.amount


def receive_instalment(page: Page, detail: GrantDetail, step: GrantStepRow) -> None:
    """Open the payment form for an awaited advance or for the balance."""
    context = page.context
    app = context.opened

    def complete(payment_id: int, _paid_on: date) -> None:
        service = app.service(GrantsService)
        act(context, lambda _progress: service.complete_instalment(detail.row.id, step, payment_id), owner=page)

    def open_form(owed: Sequence[ReceivableRow]) -> None:
        open_payment_form(
            page,
            context,
            receivable_id=min((receivable.id for receivable in owed), default=_NO_RECEIVABLE_ID),
            amount=_suggest_amount(detail, step),
            method=PaymentMethod.TRANSFER,
            then=complete,
        )

    of_grant = ReceivableFilter(grant_id=detail.row.id)
    act(context, lambda _progress: app.ledger.receivables(of_grant), on_done=open_form, owner=page)
