"""Build a club whose dues were settled before its list was imported."""

from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path
from typing import Any

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.commands import CancelPayment, RecordPayment, SaveEnrolment
from secretariat.features.dues.rows.season_list import SeasonMemberRow
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.ledger.rules.kinds import PaymentReversal
from secretariat.features.member_import.rows import ImportAnswers, ImportReport
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.enrolments import lower_in_full

RATES = (Rate(name="Adulte", amount=Decimal(80)), Rate(name="Jeune", amount=Decimal(50)))
ACTIVITIES = (PricedActivity(name="Piano", amount=Decimal(150)), PricedActivity(name="Yoga", amount=Decimal(30)))
MEMBERS_LIST = "Nom;Prénom;Tarif;Activités\nAubert;Alice;Adulte;Piano\nBlanc;Bruno;Adulte;\nCosta;Carla;Adulte;\n"
BRUNO_LINE = 3
OCTOBER = date(2026, 10, 1)


class MarkedClub:
    """Hold a club that imported three members in January, of whom only Bruno still owes."""

    def __init__(self, app: Application, folder: Path) -> None:
        self.app = app
        self._path = folder / "liste.csv"
        app.store.clock = FixedClock(datetime(2027, 1, 2, 10, tzinfo=UTC))
        self.rate_ids = create_club(app, RATES)
        app.dues.save_activities(ACTIVITIES)
        self.yoga = frozenset({app.dues.activities()[1].activity_id})
        self.report = self.import_list(MEMBERS_LIST, owing=frozenset({BRUNO_LINE}))

    def import_list(self, text: str, **answers: Any) -> ImportReport:
        """Import a list, and check that its preview gave the totals that « Cotisations » then shows."""
        self._path.write_text(text, encoding="utf-8")
        before = self.app.dues.season_list()
        preview = member_imports.import_file(self.app, self._path, dry_run=True, answers=ImportAnswers(**answers))
        assert self.app.dues.season_list() == before

        report = member_imports.import_file(self.app, self._path, answers=ImportAnswers(**answers))
        shown = self.app.dues.season_totals()
        assert preview.totals is not None
        assert preview.totals == report.totals
        assert (preview.totals.season_asked, preview.totals.season_received) == (shown.asked, shown.received)
        return report

    def find(self, first_name: str) -> SeasonMemberRow:
        return next(row for row in self.app.dues.season_list().rows if row.name.startswith(first_name))

    def read_money(self, first_name: str) -> tuple[Decimal, Decimal, Decimal]:
        """Return what a member has paid, owes and holds as credit."""
        row = self.find(first_name)
        return row.paid, row.owed, row.credit

    def read_mark(self, first_name: str) -> Decimal:
        due = self.find(first_name).due
        assert due is not None
        return due.settled

    def edit(self, first_name: str, **changes: Any) -> None:
        command = SaveEnrolment(party_ids=(self.find(first_name).id,), year=2026, edit=EnrolmentEdit(**changes))
        self.app.dues.save_enrolment(lower_in_full(self.app, command))

    def set_settled(self, first_name: str, *, is_settled: bool) -> None:
        due = self.find(first_name).due
        assert due is not None
        self.app.dues.set_settled_before_import([due.id], is_settled=is_settled)

    def pay(self, party_id: int, amount: int, on: date | None = None, **details: Any) -> int:
        command = RecordPayment(
            party_id=party_id, paid_on=on or self.app.today, amount=Decimal(amount), keep_credit=True, **details
        )
        return self.app.dues.record_payment(command)

    def cancel(self, payment_id: int, ending: PaymentReversal | None = None) -> None:
        (payment,) = self.app.dues.payments(ids=[payment_id])
        self.app.dues.cancel_payment(
            CancelPayment(id=payment_id, version=payment.version, reason="Test", ending=ending)
        )

    def move_to(self, day: date) -> None:
        self.app.store.clock = FixedClock(datetime(day.year, day.month, day.day, 10, tzinfo=UTC))
