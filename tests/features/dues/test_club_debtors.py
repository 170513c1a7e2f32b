"""Test how a club's households and newcomers are reminded, counted and matched with the bank."""

from datetime import UTC, date, datetime, timedelta
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.commands import SetTemplate
from secretariat.features.bank.queries.matching_context import load_matching_context
from secretariat.features.bank.rules.matching_engine import propose_matches
from secretariat.features.bank.rules.matching_types import BankMovement
from secretariat.features.dues.campaign_todos import load_dues_card
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.debt_todos import iter_debt_todos
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import BulkChange
from secretariat.features.members_tab.cli.members import _echo_persons
from secretariat.hookspecs.dashboard import TodoItem, Urgency
from secretariat.shell.ui.association_summary_loader import load_association_summary
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.dues_letters_sample import record_sent_letter

LONG_AGO = date(2020, 9, 1)
TODAY = date(2027, 6, 2)


@pytest.fixture
def rates(app: Application, clock: FixedClock) -> dict[str, int]:
    clock.instant = datetime(2027, 6, 2, 10, tzinfo=UTC)
    return create_club(app)


def add_couple(app: Application, rates: dict[str, int]) -> list[int]:
    names = ("Michel Duval", "Annie Roux")
    party_ids = [add_person(app, name, category_id=rates["Couple"], joined_on=LONG_AGO) for name in names]
    app.members.group_into_household(party_ids)
    return party_ids


def list_todos(app: Application) -> list[TodoItem]:
    return list(iter_debt_todos(app.dues.debts_detail(app.today)))


def test_a_member_reminded_on_the_day_of_joining_is_not_proposed_for_another_reminder(
    app: Application, rates: dict[str, int]
) -> None:
    karim = add_person(app, "Karim Amar", category_id=rates["Normal"], joined_on=app.today)
    record_sent_letter(app, karim, TODAY)

    debts = app.dues.debts_detail(app.today)
    assert not debts.list_debtors_to_remind(is_notice=False)
    assert debts.rows[0].dues[0].reminded_on == app.today


def test_an_adult_takes_over_the_due_of_a_child_with_its_reminders(app: Application, rates: dict[str, int]) -> None:
    karim = add_person(app, "Karim Amar", category_id=rates["Gratuit"], joined_on=LONG_AGO)
    lina = add_person(app, "Lina Amar", category_id=rates["Couple"], joined_on=LONG_AGO, born_on=date(2018, 3, 1))
    app.members.group_into_household([karim, lina])
    record_sent_letter(app, lina, TODAY)

    app.members.bulk_change(BulkChange(party_ids=(karim,), category_id=rates["Couple"]))

    assert [due.party_ids for due in app.dues.debts()] == [(karim, lina)]
    assert not app.dues.debts_detail(app.today).list_debtors_to_remind(is_notice=False)


def test_a_new_member_is_reminded_only_after_the_delay_of_the_first_reminder(
    app: Application, rates: dict[str, int], clock: FixedClock
) -> None:
    add_couple(app, rates)
    karim = add_person(app, "Karim Amar", category_id=rates["Normal"], joined_on=app.today, email="k@example.org")

    (late,) = list_todos(app)
    assert (late.urgency, flat(late.title)) == (Urgency.URGENT, "2 adhérents en retard à relancer")
    assert flat(late.detail) == "65,00 € en retard"

    for days, is_excluded in ((0, True), (14, True), (1, False)):
        clock.instant += timedelta(days=days)
        (addressee,) = app.dues_letters.prepare_reminders([karim]).addressees
        assert bool(addressee.exclusion_reason) == is_excluded


def test_the_home_page_shows_the_credit_beside_the_dues_received(
    app: Application, rates: dict[str, int], clock: FixedClock
) -> None:
    anne = add_person(app, "Anne Petit", category_id=rates["Normal"])
    app.dues.record_payment(
        RecordPayment(party_id=anne, amount=Decimal(50), paid_on=app.today, method=PaymentMethod.CASH, keep_credit=True)
    )
    assert flat(load_dues_card(app, app.today).sentence) == flat("40,00 € reçus sur 40,00 € (+ 10,00 € d’avance)")


def test_the_member_list_marks_a_households_debt_and_counts_it_once(
    app: Application, rates: dict[str, int], capsys: pytest.CaptureFixture[str]
) -> None:
    add_couple(app, rates)
    rows = app.overview.rows()
    _echo_persons(app, rows)
    assert flat(capsys.readouterr().out).count(flat("La famille doit 65,00 €")) == 2
    assert sum(row.own_balance for row in rows) == sum(row.own_called for row in rows) == 65


@pytest.mark.parametrize("payer", ["ANNIE ROUX", "MICHEL DUVAL", "MICHEL DUVAL OU ANNIE ROUX"])
def test_a_transfer_from_either_spouse_proposes_the_due_once(
    app: Application, rates: dict[str, int], payer: str
) -> None:
    add_couple(app, rates)
    (due,) = app.dues.debts()

    with app.store.read() as unit:
        context = load_matching_context(unit.session, app.today, app.today)
    movement = BankMovement(1, app.today, Decimal(65), f"VIR SEPA RECU {payer}")
    proposals = propose_matches([movement], context)[1]  # by the id of the movement

    assert [share.receivable_id for proposal in proposals for share in proposal.shares] == [due.id]
    assert proposals[0].score > 50
    assert "'year': '2026-2027'" in repr(proposals[0].clues)


def test_a_clubs_texts_say_season_and_do_not_mention_headcounts(app: Application, rates: dict[str, int]) -> None:
    body = app.association.template("dues_call")
    assert flat(load_association_summary(app).year) == "Saison 2026-2027"
    assert "effectif" not in body


def test_a_clubs_default_template_saved_unchanged_is_not_marked_as_customised(
    app: Application, rates: dict[str, int]
) -> None:
    body = app.association.template("dues_call")
    app.association.set_template(SetTemplate(name="dues_call", body=body))
    assert not app.association.customised_template_names()
