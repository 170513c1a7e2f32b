"""Test that the work of saving a payment does not depend on what other families paid."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from sqlalchemy import event

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.pipeline import Pipeline
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services.accounting_sample import pay
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines

NAMES = ("Aubert", "Blanchard", "Costa", "Dufresne", "Etienne", "Fontaine", "Gauthier", "Hamelin", "Imbert")
Action = Callable[[], object]


def count_work(app: Application, action: Action) -> Counter[str]:
    """Count the SQL statements that an action runs, and the rows that they return."""
    work = Counter[str]()

    def count_row(_cursor: object, row: tuple[Any, ...]) -> tuple[Any, ...]:
        work["rows"] += 1
        return row

    def count_statement(_connection: object, cursor: Any, *_more: object) -> None:
        work["statements"] += 1
        cursor.row_factory = count_row

    event.listen(app.store.engine, "before_cursor_execute", count_statement)
    action()
    event.remove(app.store.engine, "before_cursor_execute", count_statement)
    assert work["rows"]
    return work


def prepare_cheques(app: Application, party_ids: Sequence[int]) -> Action:
    return lambda: [
        pay(app, id_, 40, method=PaymentMethod.CHEQUE, cheque_number=f"00{id_}", bank="Banque du Val")
        for id_ in party_ids
    ]


def prepare_dues_with_gifts(app: Application, party_ids: Sequence[int]) -> Action:
    return lambda: [pay(app, id_, 50, rest_category=CategoryKey.GIFTS) for id_ in party_ids]


def prepare_has_paid(app: Application, party_ids: Sequence[int]) -> Action:
    return lambda: app.dues.mark_paid(party_ids, PaymentMethod.CHEQUE, app.today)


def prepare_bank_matches(app: Application, party_ids: Sequence[int]) -> Action:
    names = [row.name.upper() for row in app.dues.season_list().rows if row.id in party_ids]
    rows = import_bank_lines(app, *(f"{app.today:%d/%m/%Y};VIR SEPA {name} COTISATION;;40,00" for name in names))
    return lambda: accept_first_proposals(app, *rows)


@pytest.mark.parametrize("is_renewal", [False, True])
@pytest.mark.parametrize("prepare", [prepare_cheques, prepare_dues_with_gifts, prepare_has_paid, prepare_bank_matches])
def test_a_payment_costs_the_same_after_others_have_paid_the_same_amount(
    app: Application,
    clock: FixedClock,
    monkeypatch: pytest.MonkeyPatch,
    prepare: Callable[[Application, Sequence[int]], Action],
    is_renewal: bool,
) -> None:
    monkeypatch.setattr(Pipeline, "is_strict", False)
    create_club(app)
    party_ids = [add_person(app, f"Camille {name}") for name in NAMES]
    if is_renewal:
        app.dues.mark_paid(party_ids, PaymentMethod.CASH, app.today)
        clock.instant = datetime(2027, 9, 20, 10, tzinfo=UTC)
    prepare(app, party_ids[:1])()  # the first payment creates an account or a counter

    early = count_work(app, prepare(app, party_ids[1:3]))
    prepare(app, party_ids[3:5])()
    pay(app, party_ids[5], 55, keep_credit=True)
    pay(app, party_ids[6], 40, method=PaymentMethod.CHEQUE, deposit_from=app.today + timedelta(days=30))
    pay(app, None, 40, payer="Un inconnu", keep_credit=True)
    late = count_work(app, prepare(app, party_ids[7:]))

    assert late == early
    assert app.dues.season_list().counts.enrolled == len(NAMES)
    assert all(row.paid == 40 for row in app.dues.season_list().rows if row.id in party_ids[7:])
