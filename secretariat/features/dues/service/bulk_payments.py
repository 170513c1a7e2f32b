"""Insert many payments at once, for members who are enrolled already."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal

from secretariat.core.progress import Progress
from secretariat.db.id_chunks import MAX_IDS_IN_QUERY
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.commands import (
    RecordPayment,
)
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.queries.other_debts import (
    build_charge,
    load_other_debts,
)
from secretariat.features.dues.rules.settlement import (
    Charge,
    apply_allocations,
)
from secretariat.features.dues.service.payment_checks import (
    split_checked,
    validate_payment,
)
from secretariat.features.dues.service.payment_drafts import build_payment_values, build_splits, load_rest_category_id
from secretariat.features.ledger.queries.allocations import (
    UNKNOWN_PAYER_ID,
)
from secretariat.features.ledger.receiving import IncomingMoney, receive_money_in_bulk
from secretariat.features.ledger.rules.kinds import (
    LATEST,
)

_PROGRESS_STEP = 1_000


def insert_payments(
    unit: WriteUnit, commands: Sequence[RecordPayment], day: date, progress: Progress | None = None
) -> list[int]:
    """Bulk-insert payments with their allocations and return their ids; ``day`` is today's date.

    The payers must be enrolled already. Raises ``ValidationError`` or ``OverpaidError``.
    """
    currency = load_currency(unit.session)
    debts = _OpenDebts(unit, commands)

    entries = []
    for index, command in enumerate(commands):
        if progress is not None and index % _PROGRESS_STEP == 0:
            progress.update(index, len(commands))
        validate_payment(command, currency, day)

        payable = debts.list_payable(command)
        first_ids = [debt.id for debt in payable if debt.is_due and debt.year == command.year]
        split = split_checked(command, payable, first_ids, command.reference or str(command.party_id), currency)
        debts.deduct(split.parts)

        splits = build_splits(split, load_rest_category_id(unit, command))
        entries.append(IncomingMoney(build_payment_values(command), splits, command.is_online))
    return receive_money_in_bulk(unit, entries)


class _OpenDebts:
    """Follow the balances of the debts that a batch of payments may pay."""

    def __init__(self, unit: WriteUnit, commands: Sequence[RecordPayment]) -> None:
        party_ids = {command.party_id for command in commands}
        named_ids = {debt_id for command in commands for debt_id in command.allocation or ()}
        party_filter = party_ids if len(party_ids) + len(named_ids) < MAX_IDS_IN_QUERY else None
        dues = load_open_charges(unit.session, party_filter, named_ids, with_covered=True)

        # Places and sales are paid only where a command names them, so they are kept under no party.
        self._by_party: dict[int | None, tuple[Charge, ...]] = {}
        self._by_party.update(dues.items())
        if named_ids - {due.id for party_dues in dues.values() for due in party_dues}:
            self._by_party[None] = tuple(build_charge(debt) for debt in load_other_debts(unit.session, LATEST))

        self._debtor_ids: dict[int, list[int | None]] = {}  # by debt id; a household's due has several
        for party_id, debts in self._by_party.items():
            for debt in debts:
                self._debtor_ids.setdefault(debt.id, []).append(party_id)

    def list_payable(self, command: RecordPayment) -> list[Charge]:
        """List the debts of a command's payer, and those of the debtors whom its allocation names."""
        debtor_ids: set[int | None] = {command.party_id or UNKNOWN_PAYER_ID}  # None would give the places and sales
        for debt_id in command.allocation or ():
            if debt_id in self._debtor_ids:
                debtor_ids.add(self._debtor_ids[debt_id][0])

        by_id = {debt.id: debt for party_id in debtor_ids for debt in self._by_party.get(party_id, ())}
        return list(by_id.values())

    def deduct(self, parts: Mapping[int, Decimal]) -> None:
        """Count amounts, by debt id, as paid."""
        debtor_ids = {party_id for debt_id in parts for party_id in self._debtor_ids[debt_id]}
        for party_id in debtor_ids:
            self._by_party[party_id] = apply_allocations(self._by_party[party_id], parts)
