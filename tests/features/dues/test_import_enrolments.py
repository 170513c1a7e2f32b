"""Test that an imported list enrols its members for one season, with activities, discounts and amounts due."""

from datetime import UTC, datetime
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest

from secretariat.application.facade import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.core.questions import answering_choices
from secretariat.core.roles import Role
from secretariat.features.dues.commands import RecordPayment, StartSeason
from secretariat.features.dues.models import Enrolment
from secretariat.features.dues.queries.enrolments import load_enrollees
from secretariat.features.dues.queries.open_charges import load_called_dues
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.member_import.rate_matching import UnknownActivitiesError
from secretariat.features.member_import.rows import ImportAnswers, ImportReport, RateAnswer
from secretariat.features.members.mutations.dues_options import set_discount
from secretariat.features.members.queries.dues_options import load_activity_names, load_discounts
from secretariat.features.members.rules.discounts import Discount
from tests.helpers import member_imports
from tests.helpers.club import create_club, give_discount
from tests.helpers.enrolments import load_unrenewed_ids, save_discount, set_prorata
from tests.helpers.tables import assert_undoable

RATES = (
    Rate(name="Adulte", amount=Decimal(60)),
    Rate(name="Enfant", amount=Decimal(40)),
    Rate(name="Famille", amount=Decimal(100), is_per_household=True),
)
ACTIVITIES = {
    "Piano": RateAnswer(name="Piano", amount=Decimal(150)),
    "Chorale": RateAnswer(name="Chorale", amount=Decimal(30)),
}
SCHOOL_LIST = """Nom;Prénom;Foyer;Tarif;Activités;Réduction;Montant dû
Aubert;Alice;Aubert;Adulte;Chorale, piano;;240
Aubert;Zoé;Aubert;Enfant;Piano;10 %;171
Blanc;Bruno;;Adulte;;100 %;0
Costa;Carla;Costa;Famille;;;130
Dumas;Denis;Costa;Famille;Chorale;;
"""
PAID_LIST = "Nom;Prénom;Tarif;Payé\nRoux;Léa;Enfant;40\n"
ORDER_LIST = """Date de la commande;Nom adhérent;Prénom adhérent;Moyen de paiement;Tarif;Montant tarif
20/06/2027 11:02;Roux;Léa;Carte bancaire;Enfant;40,00
"""


class Club:
    """Create a club in September 2026, import lists into it and read its dues."""

    def __init__(self, app: Application, folder: Path) -> None:
        self.app = app
        self._path = folder / "liste.csv"
        self.go_to(2026, 9)
        create_club(app, RATES)

    def go_to(self, year: int, month: int) -> None:
        self.app.store.clock = FixedClock(datetime(year, month, 25, 10, tzinfo=UTC))

    def import_list(self, text: str, **answers: Any) -> ImportReport:
        self._path.write_text(text, encoding="utf-8")
        return member_imports.import_file(self.app, self._path, answers=ImportAnswers(**answers))

    def dues(self, year: int = 2026) -> list[tuple[Decimal, Decimal]]:
        """Return what is asked and received for each due, in the order in which their holders were imported."""
        with self.app.store.read() as unit:
            return [(due.amount, due.received) for _key, due in sorted(load_called_dues(unit.session, [year]).items())]

    def enrolment(self) -> tuple[list[str], Discount | None, Decimal]:
        """Return the activities, the discount and the surcharge of the only enrolment for 2026."""
        with self.app.store.read() as unit:
            (member,) = load_enrollees(unit.session, self.app.today, Enrolment.year == 2026).values()
            names = load_activity_names(unit.session)
            return sorted(names[id_] for id_ in member.activities), member.discount, member.surcharge

    def discounts(self) -> list[Discount]:
        with self.app.store.read() as unit:
            return [discount for _id, discount in sorted(load_discounts(unit.session).items())]


@pytest.fixture
def club(app: Application, tmp_path: Path) -> Club:
    return Club(app, tmp_path)


def test_a_list_with_unknown_activities_is_refused_without_their_prices(club: Club) -> None:
    with pytest.raises(UnknownActivitiesError, match="Chorale"):
        club.import_list(SCHOOL_LIST)


def test_amounts_explained_by_activities_discounts_and_households_need_no_adjustment(club: Club) -> None:
    report = club.import_list(SCHOOL_LIST, activities=ACTIVITIES, takes_family_discount=False)
    assert club.dues() == [(240, 0), (171, 0), (0, 0), (130, 0)]
    assert club.discounts() == [Discount(percent=10), Discount(percent=100)]
    assert report.new_fields == ()
    assert report.warnings == 0
    assert report.totals is not None
    assert report.totals.asked == 541
    assert "171,00" in report.lines[1].summary

    # The same rows in a file that differs by a blank line change nothing.
    assert club.import_list(SCHOOL_LIST + "\n").unchanged == 5


def test_import_with_new_activities_and_amounts_is_one_undo_step(club: Club) -> None:
    assert_undoable(club.app, lambda: club.import_list(SCHOOL_LIST.replace("240", "200"), activities=ACTIVITIES))


@pytest.mark.parametrize(
    ("is_kept", "renewed"), [(False, [60, 60, 60]), (True, [54, 50, 60])], ids=["discounts ended", "discounts kept"]
)
def test_lower_amount_becomes_a_discount_and_higher_one_applies_for_one_season(
    club: Club, is_kept: bool, renewed: list[int]
) -> None:
    text = "Nom;Prénom;Tarif;Cotis.;Payé\nRoux;Léa;Adulte;54;54\nBlanc;Bruno;Adulte;50;\nFaure;Farid;Adulte;75;20\n"
    report = club.import_list(text)
    assert report.warnings == 0
    assert club.dues() == [(54, 54), (50, 0), (75, 20)]
    assert club.discounts() == [Discount(amount=Decimal(6), year=2026), Discount(amount=Decimal(10), year=2026)]

    club.go_to(2027, 6)
    season = club.app.dues.season_draft()
    assert [entry.name for entry in season.discounts if entry.is_proposed] == ["Bruno Blanc", "Léa Roux"]
    kept = {entry.party_id: is_kept for entry in season.discounts}
    club.app.dues.start_season(StartSeason(year=2027, rates=season.rates, kept_discounts=kept))
    assert {discount.year for discount in club.discounts()} == {None if is_kept else 2026}
    assert club.dues() == [(54, 54), (50, 0), (75, 20)]
    assert not club.app.dues.season_draft().discounts

    club.go_to(2027, 9)
    assert club.import_list(text).unchanged == 3
    club.app.dues.enrol()
    assert club.dues(2027) == [(amount, 0) for amount in renewed]


@pytest.mark.parametrize("amount", [30, 60, 70], ids=["below the rate", "the rate", "above the rate"])
def test_amount_for_one_season_keeps_the_lasting_discount(club: Club, amount: int) -> None:
    club.import_list(f"Nom;Prénom;Tarif;Réduction;À payer\nRoux;Léa;Adulte;10 %;{amount - 1}\n")
    assert club.dues() == [(amount - 1, 0)]

    # A later list changes the amount by one euro, and has no column of discounts.
    club.import_list(f"Nom;Prénom;Montant dû\nRoux;Léa;{amount}\n")
    assert club.dues() == [(amount, 0)]
    assert club.discounts() == [Discount(percent=10)]


@pytest.mark.parametrize(
    ("headers", "cells", "expected"),
    [
        ("Payé;Reste à payer", "50;10", (60, 50)),
        ("Montant;Date de paiement", "20;12/09/2026", (60, 20)),
        ("Cotisation;Réduction;Payé", "60;10 %;oui", (54, 54)),
        ("Montant dû;Payé", "45;oui", (45, 45)),
    ],
)
def test_only_a_column_of_amounts_due_sets_the_due(
    club: Club, headers: str, cells: str, expected: tuple[int, int]
) -> None:
    club.import_list(f"Nom;Prénom;Tarif;{headers}\nRoux;Léa;Adulte;{cells}\n")
    assert club.dues() == [expected]


@pytest.mark.parametrize(
    ("first", "second", "total"),
    [
        pytest.param(100, 100, 100, id="rate repeated"),
        pytest.param(50, 50, 100, id="rate spread"),
        pytest.param(90, 90, 90, id="lower amount repeated"),
        pytest.param(90, 0, 90, id="lower amount on one line"),
    ],
)
def test_household_amount_may_be_repeated_or_spread(club: Club, first: int, second: int, total: int) -> None:
    club.import_list(f"Nom;Prénom;Foyer;Tarif;Dû\nCosta;Carla;A;Famille;{first}\nDumas;Denis;A;Famille;{second}\n")
    assert club.dues() == [(total, 0)]


def test_late_joining_explains_an_amount_and_applies_after_a_discount(club: Club) -> None:
    set_prorata(club.app, Prorata.QUARTER)
    club.go_to(2027, 3)
    club.import_list(
        "Nom;Prénom;Tarif;Date d'adhésion;Dû\nRoux;Léa;Adulte;10/03/2027;30\nBlanc;Luc;Adulte;10/03/2027;25\n"
    )
    assert club.dues() == [(30, 0), (25, 0)]
    assert club.discounts() == [Discount(amount=Decimal(10), year=2026)]


def test_season_list_enrols_its_known_members_unless_they_have_left(club: Club) -> None:
    names = "Nom;Prénom;Statut\nRoux;Léa;Actif\nBlanc;Bruno;Actif\nFaure;Farid;Actif\nHenry;Hana;Démissionnaire\n"
    club.import_list(names)
    assert len(club.dues()) == 3

    club.go_to(2027, 9)
    club.import_list("Nom;Prénom;Ville;Cotisation;Payé\nRoux;Léa;Niort;;60\nBlanc;Bruno;Niort;;\nHenry;Hana;Niort;;\n")
    assert club.dues(2027) == [(60, 60), (60, 0)]

    assert club.import_list(names, year=2027).changed == 1
    assert club.dues(2027) == [(60, 60), (60, 0), (60, 0)]


@pytest.mark.parametrize(
    "text",
    ["Nom;Prénom;Tarif\nRoux;Léa;Adulte\n", "Nom;Prénom;Montant dû\nRoux;Léa;60\n"],
    ids=["other rate", "other amount"],
)
@pytest.mark.parametrize(("is_approved", "asked"), [(False, 40), (True, 60)])
def test_paid_due_changes_only_on_request(club: Club, text: str, is_approved: bool, asked: int) -> None:
    club.import_list(PAID_LIST)
    report = club.import_list(text, changes_protected_dues=is_approved)
    assert club.dues() == [(asked, 40)]
    assert "60,00" in report.season.protected_changes[0]
    assert "60,00" in report.lines[0].summary


CHOIR_LIST = "Nom;Prénom;Tarif;Activités;Payé\nRoux;Léa;Enfant;Chorale;70\n"
PIANO_LIST = "Nom;Prénom;Tarif;Activités;Réduction\nRoux;Léa;Adulte;Piano;10 %\n"
PRICED_PIANO_LIST = "Nom;Prénom;Tarif;Activités;Réduction;Montant dû\nRoux;Léa;Adulte;Piano;10 %;189\n"


@pytest.mark.parametrize("text", [PIANO_LIST, PRICED_PIANO_LIST], ids=["without amounts", "with amounts"])
def test_change_approved_at_a_second_import_gives_the_rate_activities_and_discount(club: Club, text: str) -> None:
    club.import_list(CHOIR_LIST, activities=ACTIVITIES)
    club.import_list(text, activities=ACTIVITIES)
    with answering_choices(lambda _question: (2,)):  # without amounts, it asks; the choir was a mistake
        report = club.import_list(text, changes_protected_dues=True)

    assert club.enrolment() == (["Piano"], Discount(percent=10), 0)
    assert club.dues() == [(189, 70)]
    assert "Chorale → Piano" in report.lines[0].summary


def test_line_whose_due_is_kept_says_that_its_activities_are_kept_too(club: Club) -> None:
    club.import_list(CHOIR_LIST, activities=ACTIVITIES)
    report = club.import_list(PIANO_LIST, activities=ACTIVITIES)

    assert club.enrolment() == (["Chorale"], None, 0)
    assert "Piano, à partir de la saison prochaine" in report.lines[0].summary


def test_new_amount_brings_the_activities_that_only_the_record_had(club: Club) -> None:
    club.app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    club.import_list(CHOIR_LIST, activities=ACTIVITIES)
    club.go_to(2027, 6)
    club.import_list(PIANO_LIST, activities=ACTIVITIES, year=2027)

    club.import_list(PRICED_PIANO_LIST, year=2026, changes_protected_dues=True)
    assert club.enrolment() == (["Piano"], Discount(percent=10), 0)


def test_next_seasons_list_imported_again_without_its_season_leaves_this_one_alone(club: Club) -> None:
    club.app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    club.import_list(CHOIR_LIST, activities=ACTIVITIES)
    club.go_to(2027, 6)
    club.import_list(PRICED_PIANO_LIST, activities=ACTIVITIES, year=2027)

    club.import_list(PRICED_PIANO_LIST, changes_protected_dues=True)
    assert club.enrolment() == (["Chorale"], None, 0)


def test_list_for_next_season_does_not_change_the_current_one(club: Club) -> None:
    # In September, there is no season to choose.
    assert not club.import_list(PAID_LIST + "Blanc;Bruno;Enfant;\n").season.choices

    club.go_to(2027, 6)
    report = club.import_list(
        "Nom;Prénom;Tarif;Payé\nRoux;Léa;Adulte;60\nBlanc;Bruno;Adulte;\nHenry;Hana;Enfant;40\n", year=2027
    )
    assert list(report.season.choices) == [2026, 2027]
    assert club.dues() == [(40, 40), (40, 0)]
    assert club.dues(2027) == [(60, 60), (60, 0), (40, 40)]


def test_renewal_paid_in_june_is_reported_then_recorded_once(club: Club) -> None:
    club.import_list(PAID_LIST)
    club.go_to(2027, 6)

    report = club.import_list(ORDER_LIST)
    assert report.count_left_out() == 1
    assert "20/06/2027" in report.lines[0].warnings[0]
    assert club.import_list(ORDER_LIST, year=2027).count_left_out() == 0

    club.go_to(2027, 9)
    assert club.import_list(ORDER_LIST + "\n").count_left_out() == 0
    assert club.dues() == [(40, 40)]
    assert club.dues(2027) == [(40, 40)]
    assert len(club.app.dues.payments()) == 2


def test_dated_payment_is_not_recorded_again_for_another_season(club: Club) -> None:
    club.go_to(2027, 6)
    club.import_list(ORDER_LIST)

    club.go_to(2027, 9)
    assert "2026-2027" in club.import_list(ORDER_LIST + "\n").lines[0].warnings[0]
    assert club.dues(2027) == []
    assert len(club.app.dues.payments()) == 1


def test_reimport_keeps_a_discount_that_was_changed_by_hand(club: Club) -> None:
    text = "Nom;Prénom;Tarif;Réduction;Montant dû\nRoux;Léa;Adulte;10 %;54\n"
    club.import_list(text)
    party_id = club.app.overview.rows()[0].id
    with club.app.store.write("Discount") as unit:
        set_discount(unit, party_id, Discount(percent=50))

    assert "54,00" in club.import_list(text + "Blanc;Bruno;Adulte;;60\n").lines[0].warnings[0]
    assert club.dues() == [(30, 0), (60, 0)]


def test_discount_cells_are_parsed_or_refused(club: Club) -> None:
    with pytest.raises(UserError, match="2e enfant"):
        club.import_list("Nom;Prénom;Réduction\nRoux;Léa;2e enfant\nFaure;Farid;15\n")

    report = club.import_list(
        "Nom;Prénom;Réduction\nBlanc;Bruno;-50% (arbitre)\nFaure;Farid;15\nHenry;Hana;0,1\n"
        "Costa;Carla;20,00 € (étudiante, 2026-2027 seulement)\n"
    )
    assert [len(line.warnings) for line in report.lines] == [0, 0, 0, 0]
    assert club.discounts() == [
        Discount(percent=50, reason="arbitre"),
        Discount(amount=Decimal(15)),
        Discount(percent=10),
        Discount(amount=Decimal(20), reason="étudiante", year=2026),
    ]


def test_role_without_money_rights_imports_the_records_and_leaves_the_amounts_to_a_later_import(club: Club) -> None:
    club.import_list(PAID_LIST)
    text = "Nom;Prénom;Tarif;Réduction;Cotis.;Payé\nBlanc;Bruno;Adulte;10 %;54;54\nFaure;Farid;Adulte;;30;30\n"

    club.app.store.role = Role.SECRETARIAT
    assert "montants dus" in club.import_list(text).notes[0]
    assert club.dues() == [(40, 40), (54, 0), (60, 0)]

    club.app.store.role = Role.FULL
    club.import_list(text, lowers_dues=True)
    assert club.dues() == [(40, 40), (54, 54), (30, 30)]


FAMILY_LIST = "Nom;Prénom;Foyer;Tarif;Activités;Réduction;Payé\nCosta;Carla;C;Famille;;;oui\nCosta;Denis;C;Famille;;;\n"


def test_housemate_who_is_not_on_the_list_is_not_added_to_a_paid_due(club: Club) -> None:
    club.app.dues.save_activities([PricedActivity(name="Chorale", amount=Decimal(30))])
    club.import_list(FAMILY_LIST)
    club.go_to(2027, 6)
    club.import_list(FAMILY_LIST + "Costa;Fanny;C;Famille;Chorale;;\n", year=2027)
    club.import_list(FAMILY_LIST + "Roux;Léa;;Enfant;;;oui\n")
    assert club.dues() == [(100, 100), (40, 40)]


def test_newcomer_in_a_renewing_household_does_not_bring_her_discount_to_its_rate(club: Club) -> None:
    club.import_list(FAMILY_LIST)
    club.go_to(2027, 6)
    club.import_list(FAMILY_LIST + "Costa;Fanny;C;Famille;Chorale;50 %;\n", year=2027, activities=ACTIVITIES)
    assert club.dues(2027) == [(115, 115)]


@pytest.mark.release
@pytest.mark.parametrize(("listed", "received"), [(20, 30), (30, 40), (40, 40)])
def test_credit_from_last_season_is_not_mistaken_for_a_listed_payment(club: Club, listed: int, received: int) -> None:
    app = club.app
    club.import_list(PAID_LIST.replace("40", ""))

    # Paying 50 for a due of 40 leaves a credit of 10.
    party_id = app.dues.debts()[0].party_id
    app.dues.record_payment(RecordPayment(party_id=party_id, amount=Decimal(50), paid_on=app.today, keep_credit=True))

    club.go_to(2027, 9)
    for _import in ("first", "repeated"):
        club.import_list(PAID_LIST.replace("40", str(listed)))
        assert club.dues(2027) == [(40, received)]
        assert app.dues.season_totals().credit == 0


def test_member_of_last_season_is_no_late_joiner_whatever_date_the_list_gives(club: Club) -> None:
    set_prorata(club.app, Prorata.MONTH)
    club.import_list(PAID_LIST)
    club.go_to(2028, 3)
    club.import_list("Nom;Prénom;Date d'adhésion;Payé\nRoux;Léa;10/03/2028;40\n")
    assert club.dues(2027) == [(40, 40)]


def test_late_order_does_not_make_a_known_member_a_late_joiner(club: Club) -> None:
    set_prorata(club.app, Prorata.MONTH)
    club.import_list(PAID_LIST.replace("40", ""))
    club.go_to(2027, 6)
    club.import_list(ORDER_LIST)
    assert club.dues() == [(40, 40)]


@pytest.mark.parametrize(
    ("other_line", "count"), [("", 1), ("Blanc;Bruno;;\n", 2)], ids=["everybody has a rate", "somebody has none"]
)
def test_first_imported_rates_replace_the_default_category_unless_it_is_needed(
    app: Application, tmp_path: Path, other_line: str, count: int
) -> None:
    create_club(app, ())
    path = tmp_path / "liste.csv"
    path.write_text(PAID_LIST + other_line, encoding="utf-8")
    answers = ImportAnswers(rates={"Enfant": RateAnswer(name="Enfant", amount=Decimal(40))})

    member_imports.import_file(app, path, answers=answers)
    categories = app.members.categories()
    assert (categories[0].name, len(categories)) == ("Enfant", count)

    app.undo()
    assert len(app.members.categories()) == 1


@pytest.mark.release
@pytest.mark.parametrize("is_typed_on_record", [False, True], ids=["in the enrolment", "on the record"])
def test_a_discount_typed_for_one_season_is_not_proposed_for_later_ones_even_after_an_import(
    club: Club, is_typed_on_record: bool
) -> None:
    text = "Nom;Prénom;Tarif;Montant dû\nRoux;Léa;Adulte;54\nBlanc;Bruno;Adulte;50\nFaure;Farid;Adulte;60\n"
    club.import_list(text)
    bruno, farid, lea = (row.id for row in club.app.dues.season_list().rows)
    once = Discount(amount=Decimal(30), reason="Cours arrêté", year=2026)
    if is_typed_on_record:
        give_discount(club.app, lea, once)
        give_discount(club.app, farid, once)
    else:
        save_discount(club.app, (lea, farid), 2026, once)
    club.import_list(text)

    club.go_to(2027, 6)
    season = club.app.dues.season_draft()
    kept = {entry.party_id: entry.is_proposed for entry in season.discounts}
    assert [party_id for party_id, is_kept in kept.items() if is_kept] == [bruno]

    club.app.dues.start_season(StartSeason(year=2027, rates=season.rates, kept_discounts=kept))
    club.go_to(2027, 9)
    club.app.dues.enrol()
    assert club.dues(2027) == [(60, 0), (50, 0), (60, 0)]


SIBLINGS_HEADER = "Nom;Prénom;Foyer;Tarif;Activités;Dû;Payé\n"


@pytest.mark.parametrize(("elder", "younger"), [(250, 130), (150, 230)], ids=["rate on the elder", "on the younger"])
def test_a_discount_within_a_household_goes_to_the_child_whose_line_has_it(
    club: Club, elder: int, younger: int
) -> None:
    lines = f"Costa;Carla;C;Famille;Piano;{elder};\nCosta;Denis;C;Famille;Piano;{younger};\n"
    club.import_list(SIBLINGS_HEADER + lines, activities=ACTIVITIES, takes_family_discount=False)

    assert club.dues() == [(380, 0)]
    with club.app.store.read() as unit:
        members = load_enrollees(unit.session, club.app.today, Enrolment.year == 2026).values()
    assert [member.name for member in members if member.discount] == ["Denis Costa"]


@pytest.mark.parametrize(
    ("lines", "due"),
    [
        ("Costa;Denis;C;Famille;Piano;250;250\n", (250, 250)),
        ("Costa;Denis;C;Famille;Piano;240;\n", (240, 0)),
        ("Costa;Denis;C;Famille;Piano;250;250\nCosta;Fanny;C;Famille;Chorale;30;30\n", (280, 280)),
    ],
    ids=["paid", "with a discount", "with a newcomer"],
)
def test_a_list_of_pupils_does_not_enrol_the_sister_who_stopped(club: Club, lines: str, due: tuple[int, int]) -> None:
    first = "Costa;Carla;C;Famille;Chorale;130;130\nCosta;Denis;C;Famille;Piano;150;150\n"
    club.import_list(SIBLINGS_HEADER + first, activities=ACTIVITIES)
    club.go_to(2027, 9)
    club.import_list(SIBLINGS_HEADER + lines, year=2027)

    with club.app.store.read() as unit:
        members = load_enrollees(unit.session, club.app.today, Enrolment.year == 2027).values()
    assert "Carla Costa" not in [member.name for member in members]
    assert club.dues(2027) == [due]


def test_an_order_does_not_enrol_the_sister_who_stopped(club: Club) -> None:
    first = "Roux;Carla;C;Famille;Chorale;130;130\nRoux;Léa;C;Famille;;;\n"
    club.import_list(SIBLINGS_HEADER + first, activities=ACTIVITIES)
    club.go_to(2027, 9)
    club.import_list(ORDER_LIST.replace("20/06", "20/09").replace("Enfant;40", "Famille;100"))

    assert club.dues(2027) == [(100, 100)]
    assert len(load_unrenewed_ids(club.app)) == 1


@pytest.mark.parametrize(("listed", "sum_off"), [(152, 38), (0, 190)])
def test_sum_off_a_listed_amount_does_not_grow_with_a_further_class(club: Club, listed: int, sum_off: int) -> None:
    header = "Nom;Prénom;Tarif;Activités"
    club.import_list(
        f"{header};Montant dû\nRoux;Léa;Enfant;Piano;{listed}\nBlanc;Bruno;Adulte;;60\n", activities=ACTIVITIES
    )
    club.import_list(f"{header}\nRoux;Léa;Enfant;Piano, Chorale\n", activities=ACTIVITIES)

    assert club.dues() == [(listed + 30, 0), (60, 0)]
    assert club.discounts() == [Discount(amount=Decimal(sum_off), year=2026)]
