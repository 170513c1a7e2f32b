"""Update grants when a bank line is categorised as a grant payment."""

from __future__ import annotations

from collections.abc import Iterator
from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.accounting.models import BankMatch
from secretariat.features.accounting.rules.bank_lines import BankCategory
from secretariat.features.association.queries import load_time_zone


def link_new_grant_payments(unit: WriteUnit) -> None:
    """Link the bank lines that this unit categorised as grants to their expected instalments."""
    inserts = [
        change
        for change in unit.row_changes
        if change.table == BankMatch.__tablename__ and change.operation in ("insert", "block")
    ]
    if not inserts or unit.kind != "do":
        return
    is_new_match = BankMatch.id.between(
        min(change.first_id for change in inserts), max(change.last_id for change in inserts)
    )
    if lines := set(
        unit.session.scalars(select(BankMatch.line_id).where(BankMatch.heading == BankCategory.GRANT, is_new_match))
    ):
        from secretariat.features.grants.mutations import (
            link_bank_lines_to_grants,  # every action comes here, and few need it
        )

        today = unit.now.astimezone(ZoneInfo(load_time_zone(unit.session))).date()
        unit.session.info["grants"] = link_bank_lines_to_grants(unit, lines, today)


def build_grant_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about the grant payments received and any amount that a final payment leaves unpaid."""
    for line, row in unit.session.info.get("grants", ()):
        yield _("{amount} received for “{title}”.", amount=format_money(line.amount, row.currency), title=row.title)
    given_up, currency = unit.session.info.get("given_up", (0, ""))
    if given_up > 0:
        yield _(
            "{amount} that were granted are no longer awaited. If they are to come, note this one as an advance.",
            amount=format_money(given_up, currency),
        )
