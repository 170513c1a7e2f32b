"""Ask about cash that is dated before its box's opening balance, and so does not change the balance."""

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.ledger.bank_matches import iter_id_filters
from secretariat.features.ledger.models import Account, Transaction
from secretariat.features.ledger.rules.kinds import AccountKind, PaymentMethod

_BANK_METHODS = (PaymentMethod.CHEQUE, PaymentMethod.TRANSFER, PaymentMethod.CARD)


def confirm_early_cash(unit: WriteUnit) -> None:
    """Ask whether the opening balance includes the earlier cash of an action. Raises ``ValidationError`` if not."""
    if unit.kind != "do":
        return
    changed = unit.find_changed_rows(Transaction, "paid_on") | unit.find_changed_rows(Transaction, "account_id")
    ids = [id_ for id_, (_before, after) in changed.items() if after.get("method") not in _BANK_METHODS]

    for condition in iter_id_filters(Transaction.id, ids):
        query = select(Account).join(Transaction, Transaction.account_id == Account.id)
        query = query.where(condition, Account.kind == AccountKind.CASH, Transaction.booked_on < Account.opened_on)
        account = unit.session.scalar(query.limit(1))
        if account is None or account.opened_on is None:
            continue

        day = format_short_date(account.opened_on)
        question = ActionQuestion(
            title=_("Does the opening balance include this cash?"),
            text=_(
                "The opening balance of “{name}” dates from {day}. An earlier transaction does not change today’s "
                "balance.",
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
        unit.notices.append(question.text)
