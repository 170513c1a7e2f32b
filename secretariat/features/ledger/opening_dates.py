"""Ask about money that is dated before its account's opening balance, and so does not change the balance."""

from collections.abc import Collection

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.ledger.models import Account, Transaction
from secretariat.features.ledger.rules.kinds import STATEMENT_ACCOUNT_KINDS, AccountKind, PaymentMethod

_BANK_METHODS = (PaymentMethod.CHEQUE, PaymentMethod.TRANSFER, PaymentMethod.CARD)


def confirm_early_cash(unit: WriteUnit) -> None:
    """Ask whether the opening balance includes the earlier cash of an action. Raises ``ValidationError`` if not."""
    if unit.kind != "do":
        return
    changed = unit.find_changed_rows(Transaction, "paid_on") | unit.find_changed_rows(Transaction, "account_id")
    ids = [id_ for id_, (_before, after) in changed.items() if after.get("method") not in _BANK_METHODS]
    _confirm_dates(unit, ids, (AccountKind.CASH,))


def confirm_early_bank_money(unit: WriteUnit) -> None:
    """Ask whether a bank account's opening balance includes the earlier money of an action.

    Call it for typed dates only: those of a statement are right. Raises ``ValidationError`` if the answer is no.
    """
    unit.session.flush()
    changed = unit.find_changed_rows(Transaction, "paid_on", "account_id")
    _confirm_dates(unit, list(changed), STATEMENT_ACCOUNT_KINDS)


def _confirm_dates(unit: WriteUnit, ids: list[int], kinds: Collection[AccountKind]) -> None:
    for condition in iter_id_filters(Transaction.id, ids):
        query = select(Account).join(Transaction, Transaction.account_id == Account.id)
        query = query.where(condition, Account.kind.in_(kinds), Transaction.booked_on < Account.opened_on)
        account = unit.session.scalar(query.limit(1))
        if account is None or account.opened_on is None:
            continue

        day = format_short_date(account.opened_on)
        notice = _(
            "The opening balance of “{name}” dates from {day}. An earlier transaction does not change today’s balance.",
            name=account.display_name,
            day=day,
        )
        question = ActionQuestion(
            title=_("Does the opening balance include this transaction?"),
            text=_(
                "This transaction is earlier than the opening balance of “{name}” ({day}), so it will not change "
                "today’s balance. Check its date. If it is right, the date of the opening balance may be wrong: "
                "correct it in Accounts › Transactions › Balances.",
                name=account.display_name,
                day=day,
            ),
            proposed=_("Yes, record"),
            alternative=_("Correct the date"),
            highlights_alternative=True,
        )
        if chooses_alternative(question):
            message = N_("Enter {day} or a later date, or first change the opening balance in “Accounts”.")
            raise ValidationError({"paid_on": UserError(message, day=day)})
        unit.notices.append(notice)
