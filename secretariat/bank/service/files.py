"""A file is taken back without the lines that other files hold too."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select

from secretariat.association.records import Association
from secretariat.bank.reads import shared_ids
from secretariat.bank.records import BankAccount, BankLayout, BankLine, BankMatch, BankStatement
from secretariat.base.errors import Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_
from secretariat.store.journal import Image
from secretariat.store.units import WriteUnit


class StillExplained(Refusal):
    """A line that only this file holds was matched or classed."""


class SharedLines(Refusal):
    """Undoing an import would take lines away that a later file holds too."""


def remove_file(unit: WriteUnit, statement: BankStatement) -> None:
    """Delete a statement and its lines; those that another one holds become that one's. The last takes its account."""
    session = unit.session
    session.execute(select(Association.id).with_for_update())  # who matches or imports at the same moment waits
    others = select(BankStatement).filter_by(account_id=statement.account_id).where(BankStatement.id != statement.id)
    heirs = {id_: each for each in session.scalars(others.order_by(BankStatement.id)) for id_ in shared_ids(each)}
    its = BankLine.statement_id == statement.id
    explained = set(session.scalars(select(BankMatch.line_id).join(BankLine).where(its)))
    for line in session.scalars(select(BankLine).where(its).order_by(BankLine.id)).all():
        if (heir := heirs.get(line.id)) is not None and heir.shared is not None:
            line.statement_id, line.fingerprint = heir.id, heir.shared["prints"].get(str(line.id), line.fingerprint)
        elif line.id in explained:
            message = N_("The line “{text}” of {day} is explained: first have it decided again.")
            raise StillExplained(message, text=line.text, day=short_date(line.booked_on))
        else:
            session.delete(line)
    for layout in session.scalars(select(BankLayout).filter_by(layout=statement.layout)).all():
        layout.answers = {}  # a wrong answer may be why it goes
    session.flush()
    unit.delete(statement)
    if session.scalar(others.limit(1)) is None:
        for layout in session.scalars(select(BankLayout).filter_by(account_id=statement.account_id)).all():
            layout.account_id = None
        session.flush()
        unit.delete(unit.get(BankAccount, statement.account_id))


def keep_shared(unit: WriteUnit, images: Sequence[Image]) -> None:
    """Raise :class:`SharedLines` before an import is undone whose lines a later file counts on."""
    blocks = [each for each in images if each.table == BankLine.__tablename__ and each.operation == "block"]
    if unit.kind != "undo" or not blocks:
        return
    own = {each.first_id for each in images if each.table == BankStatement.__tablename__}
    for later in unit.session.scalars(select(BankStatement).where(BankStatement.id.not_in(own))):
        held = (later.shared or {}).get("runs", ())
        if any(first <= each.last_id and each.first_id <= last for first, last in held for each in blocks):
            message = N_("“{file}” holds some of these lines too. Remove the file in “Bank”, “Files”: they stay.")
            raise SharedLines(message, file=later.file_name)
