"""What an action means for the money that members owe."""

from __future__ import annotations

from collections.abc import Iterator
from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.association.reads import time_zone
from secretariat.base.formats import money
from secretariat.base.i18n import ngettext
from secretariat.dues.records import Due
from secretariat.dues.rules import ZERO
from secretariat.members.records import Party
from secretariat.store.units import WriteUnit


def dues_entailed(unit: WriteUnit) -> Iterator[str]:
    """Putting a member away cancels nothing of what is owed."""
    archived = {id_ for id_, (_before, after) in unit.changed(Party, "is_archived").items() if after["is_archived"]}
    if not archived:
        return
    from secretariat.dues.reads import debts  # every action comes here, and few need it
    from secretariat.dues.reads.scales import currency_of

    today = unit.now.astimezone(ZoneInfo(time_zone(unit.session))).date()
    put_away = Due.party_id.in_(select(Party.id).where(Party.is_archived).correlate(None))
    if owed := [due for due in debts(unit.session, today, put_away) if due.party_id in archived]:
        yield ngettext(
            "{count} due is still owed ({amount}): see “Dues”.",
            "{count} dues are still owed ({amount}): see “Dues”.",
            len(owed),
            amount=money(sum((due.balance for due in owed), ZERO), currency_of(unit.session).code),
        )
