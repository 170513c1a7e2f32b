"""Play a dance club's two seasons, entering each fact on its day. Every figure was worked out by hand."""

from datetime import UTC, date, datetime
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.commands import SaveEnrolment, StartSeason
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import NewGuardian
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.reports.text import format_figure_value
from tests.helpers.due_shares import LicenceClub
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.dues_letters_sample import read_letter_texts


class Scenario:
    """Hold the club on 16 June 2027, when the two sisters have renewed."""

    def __init__(self, app: Application) -> None:
        self.app = app
        self.go_to(date(2026, 9, 5))
        self.club = LicenceClub(app)
        self._play_autumn()
        self._play_winter()
        self._play_june()

    def go_to(self, day: date) -> None:
        self.app.store.clock = FixedClock(datetime(day.year, day.month, day.day, 10, tzinfo=UTC))

    def renew_cyril(self) -> None:
        self.go_to(date(2027, 11, 15))
        self.club.pay(self.cyril, 320, method=PaymentMethod.TRANSFER)

    def list_pupils(self, activity: str) -> set[str]:
        activity_id = self.club.activity_ids[activity]
        return {row.first_name for row in self.app.overview.rows() if activity_id in row.activities}

    def _play_autumn(self) -> None:
        app = self.app
        club = self.club
        anne = NewGuardian(first_name="Anne", last_name="Marin", email="anne@example.org")
        self.lou = club.add(
            "Lou Marin", "Éveil", "Licence", joined_on=app.today, born_on=date(2021, 1, 1), guardian=anne
        )
        self.bea = club.add("Bea Noel", "Jazz", "Licence", joined_on=app.today, discount=Discount(percent=10))
        self.cyril = club.add("Cyril Ozan", "Jazz", joined_on=app.today)

        self.go_to(date(2026, 9, 6))
        club.pay(self.lou, 270, method=PaymentMethod.CHEQUE)
        club.pay(self.bea, 338, method=PaymentMethod.TRANSFER)
        club.pay(self.cyril, 230, method=PaymentMethod.CHEQUE)

        self.go_to(date(2026, 9, 10))
        app.dues.create_deposit_slip(app.dues.undeposited_cheques().ids)

        self.go_to(date(2026, 10, 3))
        family = {"housemate_id": self.lou, "guardian": app.members.member(self.lou).guardian.party_id}
        self.mia = club.add("Mia Marin", "Jazz", "Licence", joined_on=app.today, born_on=date(2016, 1, 1), **family)
        club.pay(self.mia, 350, method=PaymentMethod.TRANSFER)

    def _play_winter(self) -> None:
        self.go_to(date(2027, 1, 15))
        stop = EnrolmentEdit(removed_ids=frozenset({self.club.activity_ids["Jazz"]}))
        self.app.dues.save_enrolment(
            SaveEnrolment(
                party_ids=(self.bea,), year=2026, edit=stop, amount=Decimal(178), refund_method=PaymentMethod.TRANSFER
            )
        )

        self.go_to(date(2027, 1, 20))
        self.club.pay(self.cyril, 90, method=PaymentMethod.CASH)

    def _play_june(self) -> None:
        dues = self.app.dues
        activity_ids = self.club.activity_ids
        self.go_to(date(2027, 6, 10))
        dues.start_season(StartSeason(year=2027, rates=dues.rates()))
        move = EnrolmentEdit(
            added_ids=frozenset({activity_ids["Jazz"]}), removed_ids=frozenset({activity_ids["Éveil"]})
        )
        dues.save_enrolment(SaveEnrolment(party_ids=(self.lou,), year=2027, edit=move, is_choice_only=True))

        self.go_to(date(2027, 6, 15))
        self.club.pay(self.lou, 720, method=PaymentMethod.TRANSFER, year=2027)
        self.go_to(date(2027, 6, 16))


@pytest.fixture
def scenario(app: Application) -> Scenario:
    return Scenario(app)


@pytest.fixture
def finished(scenario: Scenario) -> Scenario:
    scenario.renew_cyril()
    scenario.go_to(date(2028, 10, 10))
    return scenario


def test_class_lists_follow_the_running_season(scenario: Scenario) -> None:
    assert scenario.list_pupils("Éveil") == {"Lou"}
    assert scenario.list_pupils("Jazz") == {"Mia", "Cyril"}

    scenario.renew_cyril()
    scenario.go_to(date(2027, 11, 16))
    assert scenario.list_pupils("Jazz") == {"Lou", "Mia", "Cyril"}


def test_a_renewal_letter_drops_the_stopped_class_and_keeps_the_discount(app: Application, scenario: Scenario) -> None:
    text = read_letter_texts(app.dues_letters.prepare_renewals(2027), scenario.bea)[0]

    for line in ("18,00 €", "Licence 50,00 €", "68,00 €"):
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
    app: Application, finished: Scenario, year: int, total: int, by_activity: dict[str, int]
) -> None:
    season = app.dues.season_list(year)

    assert (season.totals.asked, season.totals.received, season.totals.owed) == (total, total, 0)
    for name, activity_id in finished.club.activity_ids.items():
        assert season.activity_totals.get(activity_id, 0) == by_activity[name]


def test_the_activity_report_counts_those_who_enrolled(app: Application, finished: Scenario) -> None:
    second = app.reports.report(2027)

    assert app.reports.report(2026).value("members") == 4
    assert second.value("members") == 3
    assert flat(format_figure_value(second, second.get("loyalty"))) == "75 %"


def test_a_childs_certificate_gives_her_share_and_the_rate_apart(app: Application, finished: Scenario) -> None:
    text = read_letter_texts(app.dues_letters.prepare_certificates(2026, [finished.mia]), finished.mia)[0]

    assert "Total 350,00 €" in text
    assert "séparément : 20,00 €" in text


def test_nobody_is_enrolled_or_in_credit_in_the_third_season(app: Application, finished: Scenario) -> None:
    season = app.dues.season_list(2028)

    assert [row.is_enrolled for row in season.rows] == [False] * 4
    assert season.totals.credit == 0
