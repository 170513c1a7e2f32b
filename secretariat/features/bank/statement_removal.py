"""Remove a bank statement without losing the lines that another file also contains."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.change_journal import RowChange
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import Association
from secretariat.features.bank.opening_balances import give_opening_balance, take_back_opening_balance
from secretariat.features.bank.queries.statements import (
    get_shared_line_ids,
)
from secretariat.features.ledger.bank_models import BankLayout, BankLine, BankMatch, BankStatement
from secretariat.features.ledger.models import Account, Split, Transaction
from secretariat.features.ledger.queries.accounts import load_default_account_id


class LineStillMatchedError(UserError):
    """Raised when removing a statement would delete a matched or categorised line."""


class SharedLinesError(UserError):
    """Raised when undoing an import would delete lines that a later file also contains."""


def delete_statement(unit: WriteUnit, statement: BankStatement) -> None:
    """Delete a statement and its lines, moving shared lines to another statement that contains them.

    An account that only this file had brought is deleted too. Raises ``LineStillMatchedError``.
    """
    session = unit.session
    # Serialise with concurrent matches and imports.
    session.execute(select(Association.id).with_for_update())
    others = select(BankStatement).filter_by(account_id=statement.account_id).where(BankStatement.id != statement.id)
    _delete_or_move_lines(unit, statement, session.scalars(others.order_by(BankStatement.id)))

    for layout in session.scalars(select(BankLayout).filter_by(layout=statement.layout)).all():
        layout.answers = {}  # a wrong answer may be the reason for the removal
    session.flush()

    account = unit.get(Account, statement.account_id)
    take_back_opening_balance(unit, account, statement)
    unit.delete(statement)
    give_opening_balance(unit, account)

    if session.scalar(others.limit(1)) is None:
        _release_account(unit, account)


def _delete_or_move_lines(unit: WriteUnit, statement: BankStatement, others: Iterable[BankStatement]) -> None:
    """Move each line of a statement to the last of the others that contains it, or else delete it."""
    session = unit.session
    new_owners = {line_id: other for other in others for line_id in get_shared_line_ids(other)}
    in_statement = BankLine.statement_id == statement.id
    matched_ids = set(session.scalars(select(BankMatch.line_id).join(BankLine).where(in_statement)))

    deleted = []
    for line in session.scalars(select(BankLine).where(in_statement).order_by(BankLine.id)).all():
        new_owner = new_owners.get(line.id)
        if new_owner is not None and new_owner.shared is not None:
            line.statement_id = new_owner.id
            line.fingerprint = new_owner.shared["prints"].get(str(line.id), line.fingerprint)
        elif line.id in matched_ids:
            message = N_("The line “{text}” of {day} is matched. Unmatch it first.")
            raise LineStillMatchedError(message, text=line.text, day=format_short_date(line.booked_on))
        else:
            deleted.append(line)

    deleted_ids = {line.id for line in deleted}
    for refund in session.scalars(select(BankLine).where(BankLine.refunded_line_id.is_not(None))).all():
        if refund.refunded_line_id in deleted_ids:
            refund.refunded_line_id = None
    session.flush()
    for line in deleted:
        session.delete(line)


def _release_account(unit: WriteUnit, account: Account) -> None:
    """Delete an account that has lost its last statement or, if it is in use, forget its number."""
    session = unit.session
    for layout in session.scalars(select(BankLayout).filter_by(account_id=account.id)).all():
        layout.account_id = None
    session.flush()

    is_used = (
        account.opened_on
        or account.id == load_default_account_id(session)
        or session.scalar(select(Transaction.id).filter_by(account_id=account.id).limit(1))
        or session.scalar(select(Split.id).filter_by(account_id=account.id).limit(1))
    )
    if is_used:
        account.number = ""  # the file may have been of another account
    else:
        unit.delete(account)


def check_no_shared_lines(unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    """Raise ``SharedLinesError`` if undoing an import would delete lines that a later file contains."""
    blocks = [change for change in changes if change.table == BankLine.__tablename__ and change.operation == "block"]
    if unit.kind != "undo" or not blocks:
        return

    undone_ids = {change.first_id for change in changes if change.table == BankStatement.__tablename__}
    for later in unit.session.scalars(select(BankStatement).where(BankStatement.id.not_in(undone_ids))):
        id_ranges = (later.shared or {}).get("runs", ())
        if any(first <= block.last_id and block.first_id <= last for first, last in id_ranges for block in blocks):
            message = N_(
                "Some of these lines are also in “{file}”. To remove the file and keep them, use “Bank”, then “Files”."
            )
            raise SharedLinesError(message, file=later.file_name)
