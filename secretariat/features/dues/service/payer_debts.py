"""Lock and load the debts that a payer may pay."""

from __future__ import annotations

from collections.abc import Collection
from itertools import chain

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.queries.other_debts import (
    is_other_debt,
    is_owed_by,
    load_other_charges,
)
from secretariat.features.dues.rows.payment_entry import PayerKey, get_payer_key
from secretariat.features.dues.rules.payment_season import PaymentSeason
from secretariat.features.dues.rules.settlement import (
    Charge,
)
from secretariat.features.ledger.models import (
    Receivable,
)


def lock_debts(unit: WriteUnit, party_id: int | None, payer: str = "", ids: Collection[int] = ()) -> None:
    """Lock a payer's debts and those with the ``ids``, which another workstation may be paying on a server."""
    lock_debts_of_payers(unit, [get_payer_key(party_id, payer)], ids)


def lock_debts_of_payers(unit: WriteUnit, keys: Collection[PayerKey], ids: Collection[int] = ()) -> None:
    """Do what :func:`lock_debts` does for several payers."""
    if unit.session.get_bind().dialect.name == "sqlite":
        return  # a file has one writer at a time

    party_ids = [key for key in keys if isinstance(key, int)]
    own_dues = Receivable.id.in_(select(Due.id).where(is_due_of(party_ids)).correlate(None))
    others = is_other_debt() & is_owed_by(keys)
    query = select(Receivable.id).where(own_dues | others | Receivable.id.in_(ids)).order_by(Receivable.id)
    unit.session.execute(query.with_for_update())


def load_payer_debts(
    unit: WriteUnit, party_id: int | None, season: PaymentSeason, payer: str = "", ids: Collection[int] = ()
) -> tuple[Charge, ...]:
    """Load the dues, places and sales that a payer's payment of a season can pay, and those with the ``ids``."""
    dues = load_open_charges(unit.session, [party_id], ids, with_covered=True, season=season)
    others = load_other_charges(unit.session, get_payer_key(party_id, payer), ids)
    return tuple(dict.fromkeys(chain(*dues.values(), others)))


def load_payer_dues(unit: WriteUnit, party_id: int | None) -> tuple[Charge, ...]:
    """Load the open dues of a member, her household's included."""
    dues = load_open_charges(unit.session, [party_id], with_covered=True)
    return () if party_id is None else dues.get(party_id, ())
