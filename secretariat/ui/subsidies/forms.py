"""The small forms of a subsidy: the request itself, and each of its steps."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import asdict
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.base.dates import Tense
from secretariat.base.formats import NOTHING, date_text, short_date
from secretariat.base.i18n import N_, _
from secretariat.base.text import bare
from secretariat.subsidies.commands import DateStep, RecordConvention, RecordDecision, SaveInstalment, SaveSubsidy
from secretariat.subsidies.phrases import sum_text
from secretariat.subsidies.rows import GrantLine, Overview, StepRow, SubsidyRow
from secretariat.subsidies.rules import PAID, Aid, StepKind, payment_due, report_due
from secretariat.ui.act import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page import Page
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.completion import completion
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Check, Form, write
from secretariat.ui.widgets.values import CountEdit, MoneyEdit

_YEAR, PERCENT = N_("Type a year in four figures."), N_("Type a whole percentage, from 1 to 100.")


def name_field(known: Sequence[str], name: str, *, takes_match: bool = False) -> QLineEdit:
    """A name, with those that are known proposed while it is typed; with ``takes_match`` Tab takes the only one."""
    made = QLineEdit()
    made.setCompleter(completion(known, made, name, is_closed=takes_match))
    return made


def newness(known: Sequence[str], said: str) -> Check:
    """A check that tells when a name is not known yet: a slip would part what belongs together."""
    names = {bare(each): each for each in known}

    def check(typed: str) -> tuple[str, str] | None:
        if not names or bare(typed) in names:
            return None
        if near := next((name for key, name in names.items() if bare(typed) in key), None):
            return "warning", _("{new}, or “{name}”?", new=said, name=near)
        return "help", said

    return check


def add_removal(page: Page, dialog: FormDialog, text: str, remove: Callable[[], object]) -> None:
    """A button at the left of the foot that removes what the form shows."""

    def do() -> None:
        act(
            page.context,
            lambda _progress: remove(),
            on_done=dialog.finish,
            on_refused=dialog.show_refusal,
            owner=dialog,
        )

    dialog.footer.insertWidget(0, button(text, "danger", icon="trash", on=do))


def open_subsidy(page: Page, overview: Overview, row: SubsidyRow | None, then: Callable[[int], object]) -> FormDialog:
    """Begin a request with four fields, or change one; ``then`` is given its id."""
    service, saved = page.context.opened.subsidies, []
    form = Form()
    form.add(
        "funder",
        _("Funder"),
        name_field(overview.funders, _("Funder")),
        required=True,
        check=newness(overview.funders, _("A new funder")),
        missing=_("Type who is asked for the money."),
    )
    form.add(
        "action",
        _("Action that is funded"),
        name_field(overview.actions, _("Action that is funded")),
        required=True,
        check=newness(overview.actions, _("A new action")),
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
    form.add("year_from", _("For the year"), CountEdit(_YEAR, least=1000, figures=4), 3, required=True)
    form.add("year_to", _("Until the year"), CountEdit(_YEAR, least=1000, figures=4), 3)
    if row is not None:
        form.add("aid", _("Kind of aid"), ComboField([(each, _(each.label)) for each in Aid]))
    dialog = FormDialog(
        page,
        form,
        title=_("Change the subsidy") if row else _("New request for a subsidy"),
        verb=_("Save"),
        make=lambda values: SaveSubsidy(id=row.id if row else None, version=row.version if row else None, **values),
        send=lambda command: saved.append(service.save_subsidy(command)),
        then=lambda: then(saved[-1]),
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


def _day(row: SubsidyRow, tense: Tense) -> DateEdit:
    return DateEdit(tense, today=lambda: row.today)


def open_step(page: Page, row: SubsidyRow, kind: StepKind, *, is_sent: bool = False) -> FormDialog:
    """Date a step that is no payment; today is proposed for what ``is_sent``."""
    service, step = page.context.opened.subsidies, row.step(kind)
    form = Form()
    values: dict[str, Any] = {"done_on": step.done_on or (row.today if is_sent else None), "due_on": step.due_on}
    named: dict[str, Any] = {"subsidy_id": row.id, "version": row.version}
    make: Callable[..., object]
    send: Callable[[Any], object]
    if kind is StepKind.DECISION:
        make, send = RecordDecision, service.record_decision
        form.add("done_on", _("Notified on"), _day(row, Tense.PAST), 6)
        form.add(
            "granted",
            _("Amount granted"),
            MoneyEdit(currency=row.currency),
            6,
            help=_("{amount} asked for", amount=sum_text(row.asked, row.currency)),
        )
        form.add("refusal", _("If it is refused, why"), QLineEdit())
        form.add("due_on", _("Answer expected on"), _day(row, Tense.COMING), 6)
        values |= {"granted": row.granted, "refusal": row.refusal}
    elif kind is StepKind.CONVENTION:
        make, send = RecordConvention, service.record_convention
        form.add("done_on", _("Convention signed on"), _day(row, Tense.PAST), 4)
        form.add("reference", _("Its number"), QLineEdit(), 4)
        form.add("due_on", _("To sign by"), _day(row, Tense.COMING), 4)
        form.add("cap_percent", _("Ceiling, in % of the cost"), CountEdit(PERCENT), 4)
        form.add("volunteering", _("Volunteering admitted"), MoneyEdit(currency=row.currency), 4)
        form.add("gap_percent", _("Gap to explain, in %"), CountEdit(PERCENT), 4, required=True)
        values |= {key: getattr(row, key) for key in form.fields.keys() - values.keys()}
    else:
        make, send, named["kind"] = DateStep, service.date_step, kind
        law = _("By law, {day}", day=date_text(report_due(row.closed_on))) if kind is StepKind.REPORT else ""
        form.add("done_on", _("Dossier sent on"), _day(row, Tense.PAST), 6)
        form.add("due_on", _("To send by"), _day(row, Tense.COMING), 6, help=law)
    dialog = FormDialog(
        page,
        form,
        title=_(kind.label),
        subtitle=f"{row.title} · {row.funder}",
        verb=_("Save"),
        make=lambda typed: make(**named, **typed),
        send=send,
        draft_name=f"subsidy-step:{row.id}:{kind}",
        size=QSize(640, {2: 280, 4: 410}.get(len(form.fields), 320)),
    )
    dialog.begin(values)
    form.focus("done_on")
    return dialog


def open_instalment(
    page: Page, row: SubsidyRow, step: StepRow, loose: Sequence[GrantLine], line_id: int | None = None
) -> FormDialog:
    """Expect a payment or note it; a line of the bank tells its day and its amount."""
    service, lines = page.context.opened.subsidies, {each.id: each for each in loose}
    if step.line_id and step.done_on and step.amount:
        lines[step.line_id] = GrantLine(id=step.line_id, on=step.done_on, amount=step.amount, text="")
    choices = [
        (each.id, " · ".join(filter(None, (short_date(each.on), sum_text(each.amount, row.currency), each.text))))
        for each in lines.values()
    ]
    notified_on = row.step(StepKind.DECISION).done_on
    law = ""
    if notified_on and not row.instalments:
        law = _("Unless agreed otherwise, {day}", day=short_date(payment_due(notified_on)))
    form = Form()
    form.add(
        "amount",
        _("Amount"),
        MoneyEdit(currency=row.currency),
        6,
        help=_("{amount} to come", amount=sum_text(row.awaited, row.currency)),
    )
    form.add("kind", _("Kind"), ComboField([(each, _(each.label)) for each in PAID]), 6)
    form.add("due_on", _("Payment expected on"), _day(row, Tense.COMING), 6, help=law)
    form.add("done_on", _("Money came on"), _day(row, Tense.PAST), 6)
    form.add(
        "line_id",
        _("Line of the bank"),
        ComboField([(None, NOTHING), *choices]),
        help=_("Class the line as a grant in “Bank”: it finds the payment of its amount by itself."),
    )

    def follow(key: str = "line_id") -> None:
        line = lines.get(form.value("line_id"))
        for name, told in (("amount", "amount"), ("done_on", "on")) if key == "line_id" else ():
            form.fields[name].control.setEnabled(line is None)
            if line is not None:
                write(form.fields[name].control, getattr(line, told))

    form.changed.connect(follow)
    dialog = FormDialog(
        page,
        form,
        title=_("Payment of the subsidy"),
        subtitle=f"{row.title} · {row.funder}",
        verb=_("Save"),
        make=lambda typed: SaveInstalment(subsidy_id=row.id, id=step.id, version=step.version, **typed),
        send=service.save_instalment,
        size=QSize(640, 410),
        draft_name=f"subsidy-payment:{row.id}:{step.id or step.kind}",
    )
    if (step_id := step.id) is not None:
        add_removal(page, dialog, _("Delete"), lambda: service.remove_instalment(step_id))
    rest = row.awaited if step.kind is StepKind.BALANCE and row.awaited else None
    dialog.begin(asdict(step) | {"amount": step.amount or rest, "line_id": line_id or step.line_id})
    follow()
    return dialog
