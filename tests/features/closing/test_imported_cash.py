"""Test the check of the cash box after a list of payments was imported."""

from datetime import UTC, date, datetime
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.closing.rows import ClosingIssueKind
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.member_import.commands import ImportMembers
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.club_year import record
from tests.helpers.services.accounting import lacking

SEASON = AccountingPeriod(date(2025, 9, 1), date(2026, 8, 31))


@pytest.mark.parametrize(
    ("paid_on", "spent", "issue"), [("", 100, None), ("", 200, (1, -35)), ("02/06/2026", 100, (1, -100))]
)
def test_cash_that_a_list_does_not_date_may_have_paid_an_earlier_expense(
    app: Application, paid_on: str, spent: int, issue: tuple[int, int] | None
) -> None:
    app.store.clock = FixedClock(datetime(2025, 10, 20, 10, tzinfo=UTC))
    create_club(app, (Rate(name="Adhésion", amount=Decimal(165)),))
    record(app, f"-{spent}", CategoryKey.SUPPLIES, app.today, method=PaymentMethod.CASH)

    app.store.clock = FixedClock(datetime(2026, 6, 20, 10, tzinfo=UTC))
    text = f"Nom;Prénom;Montant dû;Montant payé;Mode;Payé le\nRoy;Anne;165;165;espèces;{paid_on}\n"
    source = app.imports.read_source(text.encode())
    member_imports.run(app, ImportMembers(source=source, mapping=source.mapping))
    assert len(app.dues.payments()) == 1

    assert lacking(app, SEASON).get(ClosingIssueKind.NEGATIVE_CASH) == issue
