"""Open the forms of a grant: application, steps, payments, budget, shares, questionnaire and narrative."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from PySide6.QtCore import QSize
from PySide6.QtGui import QTextCursor
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date, format_money, format_number, format_short_date
from secretariat.core.text_normalization import name_key, search_key
from secretariat.features.dues.ui.shared.payment_dialog import open_payment_form
from secretariat.features.grants.commands import (
    RecordGrantAgreement,
    RecordGrantDecision,
    SaveActionBudget,
    SaveGrant,
    SaveGrantAnswers,
    SaveGrantInstalment,
    SetGrantStepDates,
    ShareExpenses,
)
from secretariat.features.grants.rows import (
    GrantDetail,
    GrantDossier,
    GrantExpenseRow,
    GrantRow,
    GrantsOverview,
    GrantStepRow,
)
from secretariat.features.grants.rules import (
    FORM_NUMBER_KEYS,
    PAYMENT_STEPS,
    QUESTIONS,
    STORY_KEY,
    AidType,
    GrantStepKind,
    build_variance_key,
    compute_grant_payment_due_date,
    compute_report_due_date,
    get_cerfa_number,
    parse_full_time_equivalent,
    split_expense,
)
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.text import (
    format_budget_variance,
    format_grant_amount,
    format_shares,
    format_whole_percent,
)
from secretariat.features.grants.ui.expense_table import build_day_column
from secretariat.features.ledger.routes import NewTransactionRoute
from secretariat.features.ledger.rows.book import ReceivableFilter, ReceivableRow
from secretariat.features.ledger.rules.kinds import CategoryKey, CategoryKind, PaymentMethod
from secretariat.features.ledger.ui.shared.pickers import AccountComboBox
from secretariat.ui.actions import act
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.basic_controls import button, label, with_accessible_name
from secretariat.ui.widgets.basic_controls import row as layout_row
from secretariat.ui.widgets.labelled_search_combo_fields import SearchField
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.name_picker import build_text_picker
from secretariat.ui.widgets.notice_bar import ResultStrip
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.validated_form_grid import FieldCheck, FormWidget
from secretariat.ui.widgets.value_edits import CountEdit, MoneyEdit

_YEAR_ERROR = N_("Enter a four-digit year.")
PERCENT_ERROR = N_("Type a whole percentage, from 1 to 100.")


def build_name_completion_field(existing_names: Sequence[str], name: str) -> QLineEdit:
    """Build a text field that autocompletes existing names. Tab accepts a sole match."""
    field = QLineEdit()
    field.setCompleter(make_completer(existing_names, field, name, is_closed=True))
    return field


def build_new_name_check(existing_names: Sequence[str], message: str) -> FieldCheck:
    """Build a field check that flags an unknown name, because a typo would create a duplicate."""
    names = {name_key(name): name for name in existing_names}

    def check(typed: str) -> tuple[str, str] | None:
        if not names or name_key(typed) in names:
            return None
        if near := next((name for key, name in names.items() if name_key(typed) in key), None):
            return "warning", _("{new}. Did you mean “{name}”?", new=message, name=near)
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
    service = page.context.opened.service(GrantsService)
    saved = []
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
        send=lambda command: saved.append(service.save_grant(command)),
        then=lambda: on_saved(saved[-1]),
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


def _build_account_field(overview: GrantsOverview, account_id: int | None = None) -> AccountComboBox:
    field = AccountComboBox([])
    field.set_accounts(overview.accounts, account_id)
    return field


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
        form.add("account_id", _("Account"), _build_account_field(overview, step.account_id))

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
            receivable_id=min((receivable.id for receivable in owed), default=0),
            amount=_suggest_amount(detail, step),
            method=PaymentMethod.TRANSFER,
            then=complete,
        )

    of_grant = ReceivableFilter(grant_id=detail.row.id)
    act(context, lambda _progress: app.ledger.receivables(of_grant), on_done=open_form, owner=page)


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
        account = with_accessible_name(_build_account_field(overview), _("Paid from the account"), width=260)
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
    field_keys = [_ShareKeys(f"action{index}", f"percent{index}") for index in range(max(2, len(shares) + 1))]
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
    parts = split_expense(paid, percents, row.currency)
    if sum(percents) > 100:
        excess = format_grant_amount(sum(parts, -paid), row.currency)
        message = N_("The total is {share}, so {amount} is claimed twice")
        summary.set_result("bad", _(message, share=format_whole_percent(sum(percents)), amount=excess))
    else:
        charged = format_grant_amount(parts[0], row.currency)
        summary.set_result("neutral", _("Charged to this action: {amount}", amount=charged))


def format_complete_button_label(dossier: GrantDossier) -> str:
    """Return the label of the button that opens a dossier's form answers."""
    return _("Complete the application") if dossier.step is GrantStepKind.REQUEST else _("Complete the report")


def _build_full_time_hint(posts: str) -> tuple[str, str] | None:
    if (count := parse_full_time_equivalent(posts)) is None:
        return None
    return ("ok", _("{count} FTE", count=format_number(count)))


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
    for line in dossier.detail.lines_to_explain:
        gap = format_budget_variance(line.planned, line.charged, dossier.detail.row.currency)
        form.add(
            build_variance_key(line.id),
            _("{label}: reason for the variance ({gap})", label=line.label, gap=gap),
            QLineEdit(),
        )


def open_grant_answers_form(page: Page, dossier: GrantDossier, over: ModalDialog | None = None) -> FormDialog:
    """Open a dialog with the questions of a grant form, unanswered required ones first."""
    answers = dossier.detail.answers
    today = dossier.detail.row.today
    helps = {
        "full_time": _("A number, or a list of jobs such as “100 % + 80 % 6 months”"),
        "notice": _("Date and method, such as a notice at the office"),
        FORM_NUMBER_KEYS[dossier.step]: _(
            "Only if it is no longer {number}", number=get_cerfa_number(dossier.step, today)
        ),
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
    detail = dossier.detail
    text = QPlainTextEdit()
    form = FormWidget()
    form.add(
        STORY_KEY,
        _("Work carried out"),
        text,
        required=True,
        missing=_("Describe the work carried out in a few lines."),
    )
    _add_variance_fields(form, dossier)
    dialog = _open_dialog(
        page, dossier, form, _("Narrative report"), {**detail.answers, STORY_KEY: dossier.story}, over
    )
    text.setFocus()
    text.moveCursor(QTextCursor.MoveOperation.End)
    return dialog
