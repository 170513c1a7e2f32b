"""Convert all that the payment form holds, valid or not, to the plain values of a draft and back."""

from dataclasses import asdict

from PySide6.QtWidgets import QLineEdit

from secretariat.core.draft_storage import Draft
from secretariat.features.dues.commands import Cheque
from secretariat.features.dues.ui.payer_cache import PayerChoice
from secretariat.features.dues.ui.payer_field import PayerNameEdit
from secretariat.features.dues.ui.payment_form import PaymentForm
from secretariat.features.ledger.rules.kinds import ZERO


def read_draft(form: PaymentForm) -> Draft:
    """Return the form's input. A suggested amount is left out, since the debts may change."""
    income = form.income
    others = [line for line in form.others if not line.is_blank]
    return {
        **{key: control.text() for key, control in _get_text_fields(form).items()},
        "payer": _read_name(form.name),
        "amount": form.amount.text() if form.has_typed_amount else "",
        "method": form.method.value().value,
        "means_id": form.method.account_id(),
        "account_id": form.account.value(),
        "ticks": list(form.debts.get_choices().items()),
        "others": [[_read_name(line.name), line.part.text()] for line in others],
        "proposed_parts": [index for index, line in enumerate(others) if line.name.choice and not line.is_part_typed],
        "cheques": [[line.amount.text(), line.number.text(), line.day.text()] for line in form.cheques.lines],
        "are_cheques_even": form.cheques.is_even,
        "has_income": not income.isHidden(),
        "is_whole": income.is_whole,
        "category_id": income.category.value(),
        "part": income.part_choice.value(),
        "receipt": income.receipt.value(),
    }


def restore_draft(form: PaymentForm, saved: Draft) -> None:
    """Fill a form that has just opened with some or all of the values of :func:`read_draft`."""
    draft = read_draft(form) | saved
    payer = form.name.choice
    _restore_name(form.name, draft["payer"])
    if form.name.choice != payer:
        form.show_debts(None)

    form.method.set_value(draft["method"])
    form.method.set_account_id(draft["means_id"])
    form.account.set_value(draft["account_id"])
    form.debts.set_choices(dict(draft["ticks"]))

    for key, control in _get_text_fields(form).items():
        control.setText(draft[key])
    form.later.setVisible(bool(draft["deposit_from"]))
    _restore_lines(form, draft)
    if draft["amount"]:
        form.amount.setText(draft["amount"])
    form.update_hints()


def _restore_lines(form: PaymentForm, draft: Draft) -> None:
    for index, (name, part) in enumerate(draft["others"]):
        other = form.add_other_line()
        _restore_name(other.name, name)
        other.part.setText(part)
        if index in draft["proposed_parts"]:  # unlike a typed part, it follows later corrections
            other.propose_part(other.part.value() or ZERO)

    for amount, number, day in draft["cheques"]:
        form.cheques.add(Cheque(ZERO, number, None))
        form.cheques.lines[-1].amount.setText(amount)
        form.cheques.lines[-1].day.setText(day)
    form.cheques.is_even = draft["are_cheques_even"]

    form.income.setVisible(draft["has_income"])
    form.income.is_whole = draft["is_whole"]
    form.income.category.set_value(draft["category_id"])
    form.income.part_choice.set_value(draft["part"])
    form.income.reveal_part()
    form.income.receipt.set_value(draft["receipt"])


def _get_text_fields(form: PaymentForm) -> dict[str, QLineEdit]:
    return {
        "paid_on": form.paid_on,
        "payer_name": form.payer_name,
        "cheque_number": form.number,
        "bank": form.bank,
        "reference": form.reference,
        "deposit_from": form.later.day,
        "description": form.income.description,
    }


def _read_name(control: PayerNameEdit) -> Draft | str:
    return control.text() if control.choice is None else asdict(control.choice)


def _restore_name(control: PayerNameEdit, saved: Draft | str) -> None:
    if isinstance(saved, str):
        control.set_choice(None, saved)
    else:
        values: Draft = saved | {"debt_ids": tuple(saved["debt_ids"])}
        control.set_choice(PayerChoice(**values))
