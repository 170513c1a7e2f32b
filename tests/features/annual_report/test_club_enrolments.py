"""Test that a club's report counts the season's enrolments."""

import io
import re
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from python_calamine import CalamineWorkbook
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.annual_report.indicators import get_indicator_key
from secretariat.features.annual_report.models import ReportFigure
from secretariat.features.annual_report.rules import ENROLMENT_INDICATORS, ReportCard
from secretariat.features.annual_report.text import format_card_title, format_figure_definition, format_figure_value
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.rules.repetition import Frequency
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import ChangeState, EditMember
from secretariat.features.members.rules.members import State
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services.events import draft, edited

pytestmark = pytest.mark.both_databases


@pytest.fixture
def club(app: Application) -> RenewingClub:
    """Add to the five members a girl, a boy who turns 18 during the season and a man, then hold one outing."""
    club = RenewingClub(app)
    piano = (app.dues.activities()[0].activity_id,)
    add_person(app, "Lou Marin", born_on=date(2016, 1, 5), civility="Mme", city="Saint-Rémy", activity_ids=piano)
    add_person(app, "Tom Noel", born_on=date(2008, 9, 2), extra={"Sexe": "Garçon"}, city="ST REMY")
    add_person(app, "Yves Ozan", born_on=date(2008, 9, 1), civility="M.", city="Saint-Rémy")

    outing = app.events.create_event(draft("Sortie", app.today))
    app.events.add_walk_in(RegisterParticipant(event_id=outing, person_id=club.anne))
    club.go_to(date(2027, 9, 10))
    return club


def print_report(app: Application, year: int) -> str:
    file = io.BytesIO()
    app.annual_report.write_pdf(app.annual_report.report(year), file)
    return collapse_spaces(extract_pdf_text(file.getvalue()))


def test_members_who_did_not_renew_are_counted_separately(app: Application, club: RenewingClub) -> None:
    app.dues.enrol([club.anne, club.paul, club.michel], 2027)
    add_person(app, "Karim Amar")
    club.go_to(date(2028, 10, 1))

    report = app.annual_report.report(2027)
    keys = ("first_members", "not_renewed", "joined", "members", "balance", "year:2026")
    assert [report.value(key) for key in keys] == [8, 4, 1, 5, -3, 8]

    loyalty = report.get("loyalty")
    assert loyalty is not None
    assert collapse_spaces(format_figure_value(report, loyalty)) == "50 %"
    assert "réinscrits" in format_figure_definition(report, loyalty)


def test_a_member_who_paid_and_left_counts_for_that_season(app: Application, club: RenewingClub) -> None:
    app.members.change_state(ChangeState(party_id=club.anne, state=State.RESIGNED, since=date(2027, 8, 31)))

    report = app.annual_report.report(2026)
    assert (report.value("members"), report.value("left")) == (8, 1)


def test_a_season_without_enrolments_counts_the_members(app: Application, club: RenewingClub) -> None:
    report = app.annual_report.report(2027)
    assert report.value("members") == 8
    assert not report.counts_enrolments


def test_the_paper_gives_members_by_activity_age_sex_and_town(app: Application, club: RenewingClub) -> None:
    printed = print_report(app, 2026)

    assert "Piano (2)" in printed
    assert "Moins de 18 ans (2), 18 ans et plus (1), Âge non renseigné (5)" in printed
    assert re.search(r"par tranche d’âge Âge 2026-2027 0 à 5 ans 0 6 à 11 ans \d .* Âge non renseigné 5", printed)
    assert "Femmes et filles (1), Hommes et garçons (2), Sexe non renseigné (5)" in printed
    assert "Clermont-Ferrand (5), Saint-Rémy (3)" in printed
    assert "venus au moins une fois" not in printed


def edit_address(app: Application, party_id: int, **address: str) -> None:
    app.members.edit_member(EditMember(party_id=party_id, version=app.members.member(party_id).version, **address))


def test_moves_after_the_season_leave_its_towns(app: Application, club: RenewingClub) -> None:
    edit_address(app, club.anne, street="40 rue Neuve", postcode="81200", city="Mazamet")
    edit_address(app, club.anne, street="2 rue du Port", postcode="79000", city="Niort")

    assert "Clermont-Ferrand (5), Saint-Rémy (3)" in print_report(app, 2026)


def test_a_move_during_the_season_counts_for_it(app: Application, club: RenewingClub) -> None:
    club.go_to(date(2027, 8, 31))
    edit_address(app, club.anne, street="40 rue Neuve", postcode="81200", city="Mazamet")
    club.go_to(date(2027, 9, 10))

    assert app.annual_report.report(2026).value("town:mazamet") == 1


def test_a_town_corrected_after_the_season_counts_for_it(app: Application, club: RenewingClub) -> None:
    edit_address(app, club.anne, postcode="63400", city="Chamalières")

    assert app.annual_report.report(2026).value("town:chamalieres") == 1


def test_the_workbook_has_a_sheet_for_each_breakdown(app: Application, club: RenewingClub, tmp_path: Path) -> None:
    target = tmp_path / "rapport.xlsx"
    app.annual_report.write_workbook(app.annual_report.report(2026), target)

    expected = {f"Adhérents par {subject}" for subject in ("activité", "âge", "sexe", "commune")}
    assert expected <= set(CalamineWorkbook.from_path(target).sheet_names)


def test_a_report_frozen_without_enrolment_figures_stays_as_it_was(app: Application, club: RenewingClub) -> None:
    app.annual_report.freeze(2026)
    with app.store.write("Ancienne version") as unit:
        for figure in unit.session.scalars(select(ReportFigure)).all():
            if get_indicator_key(figure.key) in ENROLMENT_INDICATORS:
                unit.delete(figure)

    detail = app.annual_report.detail(2026)
    assert detail.changed == ()
    assert detail.report.get_card_figures(ReportCard.AGES) == ()
    assert "venus au moins une fois" in print_report(app, 2026)


@pytest.mark.parametrize(("total", "counted"), [(300, 300), (1, 2), (None, 2)])
def test_a_typed_attendance_includes_the_people_known_by_name(
    app: Application, club: RenewingClub, total: int | None, counted: int
) -> None:
    forum = app.events.create_event(draft("Forum", app.today, attendance_total=total))
    for person_id in (club.anne, club.paul):
        app.events.add_walk_in(RegisterParticipant(event_id=forum, person_id=person_id))
    club.go_to(date(2028, 10, 1))

    assert app.events.detail(forum).row.attendance == counted
    assert app.annual_report.report(2027).value("participations") == counted
    assert f"{counted} personnes" in print_report(app, 2027)


def test_a_typed_attendance_is_not_repeated_on_the_later_dates(app: Application, club: RenewingClub) -> None:
    until = date(2027, 9, 24)
    first = app.events.create_event(
        draft("Forum", app.today, attendance_total=30, frequency=Frequency.WEEKLY, repeat_until=until)
    )
    with answering(lambda _question: True):
        app.events.edit_event(edited(app, first, title="Permanence", attendance_total=40))
    club.go_to(date(2028, 10, 1))

    report = app.annual_report.report(2027)
    assert (report.value("events"), report.value("participations")) == (3, 40)


def test_the_dues_of_a_club_with_one_rate_are_given_by_activity(app: Application) -> None:
    create_club(app, (Rate(name="Adhésion", amount=Decimal(20)),))
    app.dues.save_activities([PricedActivity(name="Judo", amount=Decimal(180))], app.today.year - 1)
    judo = (app.dues.activities()[0].activity_id,)
    lou = add_person(app, "Lou Marin", activity_ids=judo)
    tom = add_person(app, "Tom Noel")
    app.dues.mark_paid([tom], PaymentMethod.CASH, app.today)
    app.dues.record_payment(
        RecordPayment(party_id=lou, amount=Decimal(100), method=PaymentMethod.CASH, paid_on=app.today)
    )

    report = app.annual_report.report(2026)
    figures = {figure.name: figure.value for figure in report.get_card_figures(ReportCard.DUES)}
    assert figures == {"Judo": 90_00, "Adhésion": 30_00}
    assert format_card_title(report, ReportCard.DUES) == "Cotisations par activité"
