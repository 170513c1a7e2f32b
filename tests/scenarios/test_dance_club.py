"""Enter a dance club's two seasons on time, late, and with mistakes. Every figure was worked out by hand.

The season starts in September, and the accounts close in December, on the cash basis.
"""

import re
from datetime import UTC, date, datetime
from decimal import Decimal
from enum import StrEnum, auto

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.annual_report.text import format_figure_value
from secretariat.features.bank.service import BankService
from secretariat.features.dues.commands import EditPayment, SaveEnrolment, StartSeason
from secretariat.features.dues.documents.deposit_slips import build_deposit_slip_document
from secretariat.features.dues.queries.payment_batches import load_slip_lines
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.ledger.commands import SaveAccount, SaveTransaction, SplitDraft
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from secretariat.features.members.commands import NewGuardian
from secretariat.features.members.rules.discounts import Discount
from tests.helpers.due_shares import LicenceClub
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services import event_tickets
from tests.helpers.services.bank_sample import accept_first_proposals, statement
from tests.helpers.services.dues_letters_sample import read_letter_texts
from tests.helpers.services.events import draft, edited

SLIP_DAY = date(2026, 9, 10)
READING_DAY = date(2028, 10, 10)


class EntryMode(StrEnum):
    """How the facts are entered."""

    ON_TIME = auto()
    LATE = auto()  # what follows the deposit slip is typed on the reading day
    MISTAKEN = auto()


class Scenario:
    """Hold the club with its facts up to 16 June 2027, when the two sisters have renewed."""

    def __init__(self, app: Application, mode: EntryMode) -> None:
        self.app = app
        self.mode = mode

        day = self.go_to(date(2026, 9, 1))
        self.club = LicenceClub(app, accounts_start_month=1)
        self.bank_id = app.ledger.save_account(SaveAccount(name="Banque", opening_balance=Decimal(500), opened_on=day))

        self._play_september()
        self._play_autumn()
        self._play_winter()
        self._play_dinner()
        self._play_june()

    def go_to(self, day: date) -> date:
        """Move the clock to when the facts of a day are typed, and return that day."""
        typed_on = READING_DAY if self.mode is EntryMode.LATE and day > SLIP_DAY else day
        self.app.store.clock = FixedClock(datetime(typed_on.year, typed_on.month, typed_on.day, 10, tzinfo=UTC))
        return day

    def play_second_autumn(self) -> None:
        self.go_to(date(2027, 11, 15))
        if self.mode is EntryMode.LATE:
            bank = self.app.service(BankService)
            content = statement("15/11/2027;VIR CYRIL OZAN;;320,00")
            bank.import_file(content, file_name="relevé.csv", account_id=self.bank_id)
            accept_first_proposals(self.app, *bank.unmatched_lines())
        else:
            self.club.pay(self.cyril, 320, method=PaymentMethod.TRANSFER, keep_credit=self.mode is EntryMode.MISTAKEN)

        self._pay_rent(420, self.go_to(date(2027, 12, 1)))

    def correct_mistakes(self) -> None:
        self.app.dues.edit_payment(EditPayment(id=self.cyril_cheque, amount=Decimal(230)))
        self.app.dues.edit_payment(EditPayment(id=self.yves_cheque, payer_name="Yves Marin"))
        self.app.dues.edit_payment(EditPayment(id=self.anne_transfer, paid_on=date(2026, 10, 3)))

    def list_pupils(self, activity: str) -> set[str]:
        activity_id = self.club.activity_ids[activity]
        return {row.first_name for row in self.app.overview.rows() if activity_id in row.activities}

    def _play_september(self) -> None:
        club = self.club
        day = self.go_to(date(2026, 9, 5))
        anne = NewGuardian(first_name="Anne", last_name="Marin", email="anne@example.org")
        self.lou = club.add("Lou Marin", "Éveil", "Licence", joined_on=day, born_on=date(2021, 1, 1), guardian=anne)
        self.bea = club.add("Bea Noel", "Jazz", "Licence", joined_on=day, discount=Discount(percent=10))
        self.cyril = club.add("Cyril Ozan", "Jazz", joined_on=day)

        self.go_to(date(2026, 9, 6))
        club.pay(self.bea, 338, method=PaymentMethod.TRANSFER)
        if self.mode is EntryMode.MISTAKEN:
            self.yves_cheque = club.pay(self.lou, 270, method=PaymentMethod.CHEQUE)
            self.cyril_cheque = club.pay(self.cyril, 320, method=PaymentMethod.CHEQUE)
        else:
            club.pay(self.lou, 270, method=PaymentMethod.CHEQUE, payer_name="Yves Marin")
            club.pay(self.cyril, 230, method=PaymentMethod.CHEQUE)

        self.go_to(SLIP_DAY)
        self.app.dues.create_deposit_slip(self.app.dues.undeposited_cheques().ids)

    def _play_autumn(self) -> None:
        day = self.go_to(date(2026, 10, 3))
        family = {"housemate_id": self.lou, "guardian": self.app.members.member(self.lou).guardian.party_id}
        self.mia = self.club.add(
            "Mia Marin", "Jazz", "Licence", joined_on=day, season_year=2026, born_on=date(2016, 1, 1), **family
        )
        if self.mode is not EntryMode.MISTAKEN:
            self.club.pay(self.mia, 350, day, method=PaymentMethod.TRANSFER)

        self._pay_rent(400, self.go_to(date(2026, 12, 1)))

        if self.mode is EntryMode.MISTAKEN:
            self.go_to(date(2027, 1, 3))
            self.anne_transfer = self.club.pay(self.mia, 350, method=PaymentMethod.TRANSFER)

    def _play_winter(self) -> None:
        day = self.go_to(date(2027, 1, 15))
        stop = SaveEnrolment(
            party_ids=(self.bea,),
            year=2026,
            edit=EnrolmentEdit(removed_ids=frozenset({self.club.activity_ids["Jazz"]})),
            changed_on=day,
            lowerings={self.club.activity_ids["Jazz"]: Decimal(160)},
            refund_method=PaymentMethod.TRANSFER,
            refunded_on=day,
        )
        self.app.dues.save_enrolment(stop)

        day = self.go_to(date(2027, 1, 20))
        self.club.pay(self.cyril, 90, day, method=PaymentMethod.CASH, keep_credit=self.mode is EntryMode.MISTAKEN)

    def _play_dinner(self) -> None:
        events = self.app.events
        held_on = date(2027, 3, 13)
        self.go_to(date(2027, 3, 1))
        prices = {} if self.mode is EntryMode.MISTAKEN else {"member_price": Decimal(25)}
        event_id = events.create_event(draft("Repas", held_on, **prices))
        for person_id in (self.bea, self.cyril):
            events.register(RegisterParticipant(event_id=event_id, person_id=person_id))

        if self.mode is EntryMode.MISTAKEN:
            self.go_to(date(2027, 3, 8))
            events.edit_event(edited(self.app, event_id, member_price=Decimal(25)))

        self.go_to(held_on)
        for place in events.registrations(event_id):
            event_tickets.pay(self.app, place, 25, paid_on=held_on)

    def _play_june(self) -> None:
        dues = self.app.dues
        activity_ids = self.club.activity_ids
        self.go_to(date(2027, 6, 10))
        if self.mode is not EntryMode.LATE:
            dues.start_season(StartSeason(year=2027, rates=dues.rates()))
        move = EnrolmentEdit(
            added_ids=frozenset({activity_ids["Jazz"]}), removed_ids=frozenset({activity_ids["Éveil"]})
        )
        dues.save_enrolment(SaveEnrolment(party_ids=(self.lou,), year=2027, edit=move, is_choice_only=True))

        day = self.go_to(date(2027, 6, 15))
        self.club.pay(self.lou, 720, day, method=PaymentMethod.TRANSFER, year=2027)
        self.go_to(date(2027, 6, 16))

    def _pay_rent(self, amount: int, day: date) -> None:
        ledger = self.app.ledger
        rent = next(category for category in ledger.categories() if category.key is CategoryKey.RENT)
        splits = (SplitDraft(-Decimal(amount), category_id=rent.id),)
        ledger.save_transaction(
            SaveTransaction(paid_on=day, splits=splits, account_id=self.bank_id, description="Loyer")
        )


@pytest.fixture
def scenario(app: Application) -> Scenario:
    return Scenario(app, EntryMode.ON_TIME)


@pytest.fixture(params=EntryMode)
def finished_scenario(app: Application, request: pytest.FixtureRequest) -> Scenario:
    scenario = Scenario(app, request.param)
    scenario.play_second_autumn()

    scenario.go_to(READING_DAY)
    if scenario.mode is EntryMode.MISTAKEN:
        scenario.correct_mistakes()
    return scenario


def read_report(app: Application, year: int) -> dict[str, Decimal]:
    """Return by name the figures of a financial report that are not zero."""
    report = app.ledger.report(year)
    figures = {category.name: category.amount for category in report.categories if category.key is not CategoryKey.RENT}
    figures |= {account.name: account.closing for account in report.accounts}
    figures |= {"expenses": report.expenses, "result": report.result, "owed": report.owed}
    figures |= {"advances": report.credits, "dues in advance": report.advance_dues}
    return {name: amount for name, amount in figures.items() if amount}


def test_the_financial_reports_follow_calendar_years(app: Application, finished_scenario: Scenario) -> None:
    assert read_report(app, 2026) == {"Cotisations": 1188, "expenses": 400, "result": 788, "Banque": 1288, "owed": 90}
    assert read_report(app, 2027) == {
        "Cotisations": 970,
        "Événements": 50,
        "expenses": 420,
        "result": 600,
        "Banque": 1748,
        "Caisse": 140,
    }
    assert read_report(app, 2028) == {"Banque": 1748, "Caisse": 140}


def test_the_slip_names_who_wrote_each_cheque_after_a_change_of_guardian(
    app: Application, finished_scenario: Scenario
) -> None:
    app.members.set_guardian(
        finished_scenario.lou, NewGuardian(first_name="Paul", last_name="Roy", email="paul@example.org")
    )

    (slip,) = app.dues.deposit_slips()
    with app.store.read() as unit:
        lines = load_slip_lines(unit.session, app.today, slip.id)
    document = build_deposit_slip_document(app.association.detail(), None, slip, lines)
    text = flat(" ".join(cell for row in document.copies[-1].rows for cell in row))

    assert re.search(r"Yves Marin[^€]* 270,00 €", text)
    assert re.search(r"Cyril Ozan[^€]* 230,00 €", text)
    assert slip.total == 500


def test_class_lists_follow_the_running_season(scenario: Scenario) -> None:
    assert scenario.list_pupils("Éveil") == {"Lou"}
    assert scenario.list_pupils("Jazz") == {"Mia", "Cyril"}

    scenario.play_second_autumn()
    scenario.go_to(date(2027, 11, 16))
    assert scenario.list_pupils("Jazz") == {"Lou", "Mia", "Cyril"}


def test_a_renewal_letter_drops_the_stopped_class_and_keeps_the_discount(app: Application, scenario: Scenario) -> None:
    text = read_letter_texts(app.dues_letters.prepare_renewals(2027), scenario.bea)[0]

    for line in ("20,00 €", "Licence 50,00 €", "Réduction −2,00 €", "68,00 €"):
        assert line in text
    assert "Jazz" not in text


@pytest.mark.parametrize(
    ("year", "total", "by_activity"),
    [
        (2026, 1118, {"Éveil": 200, "Jazz": 710, "Licence": 150}),
        (2027, 1040, {"Éveil": 0, "Jazz": 900, "Licence": 100}),
    ],
)
def test_a_season_gives_its_total_and_that_of_each_activity(
    app: Application, finished_scenario: Scenario, year: int, total: int, by_activity: dict[str, int]
) -> None:
    season = app.dues.season_list(year)

    assert (season.totals.asked, season.totals.received, season.totals.owed) == (total, total, 0)
    for name, activity_id in finished_scenario.club.activity_ids.items():
        assert season.activity_totals.get(activity_id, 0) == by_activity[name]


def test_the_activity_report_counts_those_who_enrolled(app: Application, finished_scenario: Scenario) -> None:
    second = app.annual_report.report(2027)

    assert app.annual_report.report(2026).value("members") == 4
    assert second.value("members") == 3
    assert flat(format_figure_value(second, second.get("loyalty"))) == "75 %"


def test_a_childs_certificate_gives_her_share_and_the_rate_apart(app: Application, finished_scenario: Scenario) -> None:
    text = read_letter_texts(
        app.dues_letters.prepare_certificates(2026, [finished_scenario.mia]), finished_scenario.mia
    )[0]

    assert "Total 350,00 €" in text
    assert "séparément : 20,00 €" in text


def test_nobody_is_enrolled_or_in_credit_in_the_third_season(app: Application, finished_scenario: Scenario) -> None:
    season = app.dues.season_list(2028)

    assert [row.is_enrolled for row in season.rows] == [False] * 4
    assert season.totals.credit == 0
