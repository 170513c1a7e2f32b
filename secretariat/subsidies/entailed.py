"""What classing a line of the bank as a grant means for subsidies."""

from __future__ import annotations

from collections.abc import Iterator
from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.association.reads import time_zone
from secretariat.bank.records import BankMatch
from secretariat.bank.rules.kinds import Heading
from secretariat.base.formats import money
from secretariat.base.i18n import _
from secretariat.store.units import WriteUnit


def follow_grants(unit: WriteUnit) -> None:
    """Let the grants that a unit classed pay the instalments that wait for them."""
    made = [
        each for each in unit.images if each.table == BankMatch.__tablename__ and each.operation in ("insert", "block")
    ]
    if not made or unit.kind != "do":
        return
    theirs = BankMatch.id.between(min(each.first_id for each in made), max(each.last_id for each in made))
    if lines := set(unit.session.scalars(select(BankMatch.line_id).where(BankMatch.heading == Heading.GRANT, theirs))):
        from secretariat.subsidies.changes import tie_grants  # every action comes here, and few need it

        today = unit.now.astimezone(ZoneInfo(time_zone(unit.session))).date()
        unit.session.info["grants"] = tie_grants(unit, lines, today)


def grants_entailed(unit: WriteUnit) -> Iterator[str]:
    """Which subsidy received what, and what a last payment leaves unpaid."""
    for line, row in unit.session.info.get("grants", ()):
        yield _("{amount} received for “{title}”.", amount=money(line.amount, row.currency), title=row.title)
    given_up, currency = unit.session.info.get("given_up", (0, ""))
    if given_up > 0:
        yield _(
            "{amount} that were granted are no longer awaited. If they are to come, note this one as an advance.",
            amount=money(given_up, currency),
        )
