"""Build the notices that tell the user of an action's effect on dues."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.db.change_journal import RowChange
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_today
from secretariat.features.dues.models import (
    Due,
)
from secretariat.features.ledger.models import FinanceCategory, Invoice, Split, Transaction
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKey, TransactionKind
from secretariat.features.mail.models import Message
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.members.models import (
    Membership,
    Party,
)


def build_dues_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about an action's effect on dues.

    Covers debts of archived members, cancelled invoices still to be posted, incomes that only look like dues, and money
    that moves in an earlier financial year.
    """
    yield from _build_archived_debt_notices(unit)
    yield from _build_cancelled_invoice_notices(unit)
    yield from _build_misfiled_income_notices(unit)
    yield from _build_earlier_year_notices(unit)


def _build_earlier_year_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice for each earlier financial year in which payments moved, since its report may have been read."""
    if unit.kind != "do" or not any(map(_may_move_payment, unit.row_changes)):
        return

    from secretariat.features.dues.queries.moved_money import load_moved_money

    today = load_today(unit)
    for year, amount in sorted(load_moved_money(unit).items(), key=lambda item: item[0].ends_on):
        if year.ends_on < today:
            yield _(
                "This changes {amount} of payments in the accounts of {year}. Its financial report may differ.",
                amount=format_money(amount, load_currency(unit.session)),
                year=year.label,
            )


def _may_move_payment(change: RowChange) -> bool:
    if change.table == Split.__tablename__:
        return change.operation == "delete"
    if change.table != Transaction.__tablename__:
        return False
    is_reallocation = (change.after or {}).get("kind") == TransactionKind.REALLOCATION
    return is_reallocation or bool((change.before or {}).get("booked_on"))


def _build_misfiled_income_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice if members' money was put in the category of dues, where it pays none."""
    if unit.kind != "do" or not any(map(_may_fill_category, unit.row_changes)):
        return

    split_ids = unit.list_changed_ids(Split)
    dues_category = select(FinanceCategory.id).filter_by(key=CategoryKey.DUES)
    incomes = select(Split.transaction_id).where(
        Split.id.between(min(split_ids), max(split_ids)), Split.category_id.in_(dues_category), Split.amount > ZERO
    )
    payers = select(Transaction.party_id).where(Transaction.id.in_(incomes))
    query = select(Party).where(Party.id.in_(payers), Party.id.in_(select(Membership.party_id)))

    if names := sorted(party.name for party in unit.session.scalars(query)):
        yield _(
            "The amount in the category of dues pays no dues of {names}: it is only an income.",
            names=format_list(names),
        )


def _may_fill_category(change: RowChange) -> bool:
    if change.table != Split.__tablename__:
        return False
    return change.operation != "insert" or change.after["category_id"] is not None


def _build_cancelled_invoice_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice about printed invoices that were cancelled; only the user knows if they were posted."""
    if not any(change.table == Invoice.__tablename__ for change in unit.row_changes):
        return

    from secretariat.features.ledger.queries.invoices import is_credited

    printed = select(Message.paper).where(Message.state == MessageState.PRINTED)
    query = select(Invoice.number).where(Invoice.number.in_(printed), is_credited()).order_by(Invoice.id)
    if numbers := unit.session.scalars(query).all():
        yield _(
            "A letter is still to be posted for a cancelled invoice ({numbers}). Remove it in “Mail”.",
            numbers=" … ".join(sorted({numbers[0], numbers[-1]})),
        )


def _build_archived_debt_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice if newly archived members still owe dues, since archiving cancels no debt."""
    archived = {
        id_ for id_, (_before, after) in unit.find_changed_rows(Party, "is_archived").items() if after["is_archived"]
    }
    if not archived:
        return

    from secretariat.features.dues.queries import load_unpaid_dues  # every action comes here, and few need it

    of_archived = Due.party_id.in_(select(Party.id).where(Party.is_archived).correlate(None))
    unpaid = load_unpaid_dues(unit.session, load_today(unit), of_archived)
    owed = [due for due in unpaid if due.party_id in archived]
    if owed:
        yield ngettext(
            "{count} due is still owed ({amount}): see “Dues”.",
            "{count} dues are still owed ({amount}): see “Dues”.",
            len(owed),
            amount=format_money(sum((due.balance for due in owed), ZERO), load_currency(unit.session).code),
        )
