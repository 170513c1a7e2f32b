"""Remove an imported statement while keeping the lines that other files also contain."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.change_journal import RowChange
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.accounting.models import BankAccount, BankLayout, BankLine, BankMatch, BankStatement
from secretariat.features.association.models import Association
from secretariat.features.bank.queries import get_shared_line_ids


class LineStillMatchedError(UserError):
    """Raised when removing a statement would delete a matched or categorised line."""


class SharedLinesError(UserError):
    """Raised when undoing an import would delete lines that a later file also contains."""


def delete_statement(unit: WriteUnit, statement: BankStatement) -> None:
    """Delete a statement and its lines, moving shared lines to another statement that contains them.

    Deleting an account's last statement also deletes the account. Raises ``LineStillMatchedError``.
    """
    session = unit.session
    # serialise with concurrent matches and imports
    session.execute(select(Association.id).with_for_update())
    others = select(BankStatement).filter_by(account_id=statement.account_id).where(BankStatement.id != statement.id)
    new_owners = {
        id_: other for other in session.scalars(others.order_by(BankStatement.id)) for id_ in get_shared_line_ids(other)
    }
    in_statement = BankLine.statement_id == statement.id
    matched_ids = set(session.scalars(select(BankMatch.line_id).join(BankLine).where(in_statement)))
    for line in session.scalars(select(BankLine).where(in_statement).order_by(BankLine.id)).all():
        if (new_owner := new_owners.get(line.id)) is not None and new_owner.shared is not None:
            line.statement_id, line.fingerprint = (
                new_owner.id,
                new_owner.shared["prints"].get(str(line.id), line.fingerprint),
            )
        elif line.id in matched_ids:
            message = N_("The line “{text}” of {day} is explained: first have it decided again.")
            raise LineStillMatchedError(message, text=line.text, day=format_short_date(line.booked_on))
        else:
            session.delete(line)
    for layout in session.scalars(select(BankLayout).filter_by(layout=statement.layout)).all():
        layout.answers = {}  # a wrong answer may be the reason for the removal
    session.flush()
    unit.delete(statement)
    if session.scalar(others.limit(1)) is None:
        for layout in session.scalars(select(BankLayout).filter_by(account_id=statement.account_id)).all():
            layout.account_id = None
        session.flush()
        unit.delete(unit.get(BankAccount, statement.account_id))


def check_no_shared_lines(unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    """Raise ``SharedLinesError`` if undoing an import would delete lines that a later file contains."""
    blocks = [change for change in changes if change.table == BankLine.__tablename__ and change.operation == "block"]
    if unit.kind != "undo" or not blocks:
        return
    undone_ids = {change.first_id for change in changes if change.table == BankStatement.__tablename__}
    for later in unit.session.scalars(select(BankStatement).where(BankStatement.id.not_in(undone_ids))):
        id_ranges = (later.shared or {}).get("runs", ())
        if any(first <= block.last_id and block.first_id <= last for first, last in id_ranges for block in blocks):
            message = N_("“{file}” holds some of these lines too. Remove the file in “Bank”, “Files”: they stay.")
            raise SharedLinesError(message, file=later.file_name)
