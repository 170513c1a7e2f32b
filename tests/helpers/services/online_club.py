"""Drive a club that imports HelloAsso's files, and read its figures."""

from datetime import UTC, datetime
from decimal import Decimal
from typing import Any

from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.bank.service import BankService
from secretariat.features.dues.queries.open_charges import load_called_dues
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.member_import.rows import ImportReport, RateAnswer
from secretariat.features.members.models import Party
from secretariat.importing.payment_questions import PaymentAnswers
from tests.helpers.club import create_club
from tests.helpers.services.bank_sample import accept_first_proposals
from tests.helpers.services.online_orders import (
    SampleOrder,
    build_members_list,
    build_payments_list,
    import_members_list,
)


class Club:
    def __init__(self, app: Application) -> None:
        self.app = app
        self.bank = app.service(BankService)
        self.go_to(2026, 11, 25)
        create_club(app, (Rate(name="Adulte", amount=Decimal(120)), Rate(name="Enfant", amount=Decimal(80))))

    def go_to(self, year: int, month: int, day: int) -> None:
        self.app.store.clock = FixedClock(datetime(year, month, day, 10, tzinfo=UTC))

    def import_members(self, *orders: SampleOrder, with_gifts: bool = True, **answers: Any) -> ImportReport:
        activities = {"Piano": RateAnswer(name="Piano", amount=Decimal(150))}
        content = build_members_list(*orders, with_gifts=with_gifts)
        return import_members_list(self.app, content, activities=activities, **answers)

    def import_payments(self, *orders: SampleOrder, **answers: Any) -> str:
        result = self.bank.import_file(build_payments_list(*orders), payments=PaymentAnswers(**answers))
        return " ".join((*result.order_notes, *result.order_advice))

    def accept_proposals(self) -> None:
        """Accept the first proposal of each waiting line, one after the other."""
        while proposed := [row for row in self.bank.unmatched_lines() if row.proposals]:
            accept_first_proposals(self.app, proposed[0])

    def import_ordinary_list(self, order: SampleOrder) -> None:
        """Import an order without its reference, which leaves a card payment per member in the bank account."""
        content = build_members_list(order, with_gifts=False).replace("Référence commande".encode(), b"Lot")
        import_members_list(self.app, content)

    def find(self, first_name: str) -> int:
        with self.app.store.read() as unit:
            return unit.session.scalars(select(Party.id).filter_by(first_name=first_name)).one()

    def add_adult(self, first_name: str, last_name: str) -> int:
        import_members_list(self.app, f"Nom;Prénom;Tarif\n{last_name};{first_name};Adulte\n".encode())
        return max(row.id for row in self.app.overview.rows())

    def figures(self, year: int = 2026) -> dict[str, Decimal]:
        """Return by name the balances, income and credits that are not zero, in the financial year ``year``."""
        report = self.app.ledger.report(year)
        figures = {row.name: row.closing for row in report.accounts} | {"credits": report.credits}
        figures |= {row.name: row.amount for row in report.categories}
        return {name: amount for name, amount in figures.items() if amount}

    def dues(self, year: int = 2026) -> dict[str, tuple[Decimal, Decimal]]:
        """Return what is asked and received for the season that starts in ``year``, by first name."""
        with self.app.store.read() as unit:
            dues = load_called_dues(unit.session, [year]).values()
            return {unit.get(Party, due.party_id).first_name: (due.amount, due.received) for due in dues}
