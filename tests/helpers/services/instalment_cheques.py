"""Provide a club whose members gave cheques in instalments, and whose treasurer made no slip."""

from datetime import date
from decimal import Decimal

from secretariat.application import Application
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.ledger.queries.accounts import load_account_balances, load_default_account_id
from secretariat.features.ledger.rules.kinds import PaymentMethod
from tests.helpers.renewing_club import RenewingClub

JANUARY = date(2028, 1, 5)
APRIL = date(2028, 4, 5)


class InstalmentClub(RenewingClub):
    """Hold the club on 20 June 2028, with bank statements switched on. Anne and Paul owe 40 for 2027-2028."""

    def __init__(self, app: Application) -> None:
        super().__init__(app)
        self.go_to(date(2027, 9, 10))
        app.dues.enrol([self.anne, self.paul, self.michel])
        self.go_to(date(2028, 6, 20))
        app.association.set_feature_enabled("bank", True)

    def pay(self, party_id: int, *days: date, amount: int = 20) -> list[int]:
        """Record a cheque received in September for each of the days on which one may be deposited."""
        return [
            self._app.dues.record_payment(
                RecordPayment(
                    party_id=party_id,
                    paid_on=date(2027, 9, 14),
                    amount=Decimal(amount),
                    method=PaymentMethod.CHEQUE,
                    cheque_number=f"{party_id}1000{day.month:02d}",
                    deposit_from=day,
                    year=2027,
                )
            )
            for day in days
        ]

    def bank_balance(self, day: date) -> Decimal:
        with self._app.store.read() as unit:
            return load_account_balances(unit.session, day)[load_default_account_id(unit.session)]
