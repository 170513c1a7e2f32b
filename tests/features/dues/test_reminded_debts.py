"""Test that a reminder counts, and is cited, only for the debts that it named."""

from datetime import UTC, date, datetime, time
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.rows.debts import DebtRow
from secretariat.features.dues.rules.reminder_schedule import ReminderHoldReason, ReminderLevel
from secretariat.features.dues.ui.debt_columns import format_last_letter
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.commands import AddMember
from secretariat.features.members.rules.members import Channel, PartyKind
from tests.helpers.due_shares import LicenceClub
from tests.helpers.services.dues_letters_sample import addressee, create_debtors, read_letter_texts
from tests.helpers.services.dues_sample import SCHOOLS
from tests.helpers.services.duplicates_sample import merge
from tests.helpers.services.events import draft
from tests.helpers.services.other_debts import add_sale

THREE_REMINDERS = "nos rappels du 1er avril 2026, du 4 mai 2026 et du 8 juin 2026"


def go_to(app: Application, day: date) -> None:
    app.store.clock = FixedClock(datetime.combine(day, time(10), UTC))


def post(app: Application, letters: Correspondence, *party_ids: int, channel: Channel = Channel.PAPER) -> None:
    mailing_id = queue_mailing(app, letters, dict.fromkeys(party_ids, (channel,)), enclosures=())
    app.outbox.mark_sent(mailing_id)


def remind(app: Application, party_id: int, *days: date) -> None:
    for day in days:
        go_to(app, day)
        post(app, app.dues_letters.prepare_reminders(), party_id)


def load_row(app: Application, party_id: int) -> DebtRow:
    return next(row for row in app.dues.debts_detail().rows if row.id == party_id)


@pytest.fixture
def awa(app: Application) -> int:
    """Return a member who had three reminders for 2026, on the day when 2027 has been late for a month."""
    party_id = create_debtors(app)["Awa"]
    remind(app, party_id, date(2026, 4, 1), date(2026, 5, 4), date(2026, 6, 8))
    go_to(app, date(2027, 4, 1))
    return party_id


@pytest.mark.both_databases
def test_a_new_due_gets_its_own_first_reminder_which_asks_for_both(app: Application, awa: int) -> None:
    row = load_row(app, awa)
    assert (row.level, row.held) == (ReminderLevel.FIRST, None)

    letters = app.dues_letters.prepare_reminders()
    assert addressee(letters, awa).exclusion_reason is None
    for text in read_letter_texts(letters, awa):
        assert "nous n’avons pas reçu le paiement de vos cotisations 2026 et 2027. Il reste 120,00 €" in text
        assert f"déjà demandé le paiement de votre cotisation 2026 par {THREE_REMINDERS}." in text
        assert "Malgré" not in text
        assert "mise en demeure" not in text


def test_a_formal_notice_cites_and_threatens_only_for_the_reminded_due(app: Application, awa: int) -> None:
    text, _email = read_letter_texts(app.dues_letters.prepare_formal_notices(), awa)

    assert "Malgré" not in text
    assert f"déjà demandé le paiement de votre cotisation 2026 par {THREE_REMINDERS}." in text
    assert "régler la somme de 120,00 €" in text
    assert "À défaut de paiement de votre cotisation 2026, le conseil" in text


def test_the_notice_follows_the_new_dues_first_reminder_and_leaves_it_its_other_ones(
    app: Application, awa: int
) -> None:
    remind(app, awa, app.today)
    assert format_last_letter(load_row(app, awa), app.today).startswith("Relance 1")

    go_to(app, date(2027, 5, 3))
    notices = app.dues_letters.prepare_formal_notices()
    assert addressee(notices, awa).exclusion_reason is None
    assert "Malgré notre rappel du 1er avril 2027, nous" in read_letter_texts(notices, awa)[0]
    post(app, notices, awa, channel=Channel.REGISTERED)
    assert format_last_letter(load_row(app, awa), app.today).startswith("Mise en demeure")

    go_to(app, date(2027, 6, 7))
    row = load_row(app, awa)
    assert (row.level, row.held) == (ReminderLevel.SECOND, None)


def test_the_last_reminder_announces_a_notice_only_for_the_due_that_has_had_them_all(app: Application) -> None:
    party_id = create_debtors(app)["Awa"]
    remind(app, party_id, date(2026, 4, 1), date(2026, 5, 4))
    go_to(app, date(2027, 4, 1))

    for text in read_letter_texts(app.dues_letters.prepare_reminders(), party_id):
        assert "une mise en demeure pour votre cotisation 2026." in text


def test_a_merge_does_not_lend_one_records_reminders_to_the_others_due(app: Application) -> None:
    reminded_id = create_debtors(app)["Yann"]
    duplicate = AddMember(
        kind=PartyKind.PERSON, first_name="Y.", last_name="Diallo", category_id=SCHOOLS, joined_on=date(2027, 1, 2)
    )
    kept_id = app.members.add_member(duplicate)
    sale_id = add_sale(app, "Stand", 25, party_id=reminded_id)
    other_sale_id = add_sale(app, "Repas", 15, party_id=kept_id)
    post(app, app.dues_letters.prepare_payment_reminders([sale_id]), reminded_id)

    merge(app, kept_id, reminded_id)
    for text in read_letter_texts(app.dues_letters.prepare_payment_reminders([sale_id, other_sale_id]), kept_id):
        assert "déjà demandé le paiement de « Stand » par notre rappel du 1er juin 2027." in text
        assert "Malgré" not in text


def test_a_familys_letter_does_not_cite_one_childs_reminder_for_the_other(app: Application) -> None:
    lou, mia = LicenceClub(app, is_per_household=False).add_sisters()
    post(app, app.dues_letters.prepare_reminders([lou]), lou)

    letters = app.dues_letters.prepare_reminders()
    family = [addressee(letters, lou), addressee(letters, mia)]
    (joint,) = letters.join_addressees(family)
    values = letters.build_merge_values(joint)
    assert not values["earlier_reminders"]
    assert "Lou" in values["partial_reminders"]
    assert "Mia" not in values["partial_reminders"]


@pytest.mark.parametrize("channel", [Channel.PAPER, Channel.EMAIL])
def test_a_familys_joint_letter_counts_once_for_each_childs_due(app: Application, channel: Channel) -> None:
    sisters = LicenceClub(app, is_per_household=False).add_sisters()
    post(app, app.dues_letters.prepare_reminders(), *sisters, channel=channel)

    assert [load_row(app, party_id).reminded for party_id in sisters] == [(app.today,), (app.today,)]


def test_the_reminder_of_a_paid_sale_is_not_cited_for_another_one(app: Application) -> None:
    party_id = create_debtors(app)["Awa"]
    stand_id = add_sale(app, "Stand", 25, party_id=party_id)
    post(app, app.dues_letters.prepare_payment_reminders([stand_id]), party_id)
    app.dues.record_payment(RecordPayment(party_id=party_id, paid_on=app.today, amount=Decimal(25)))
    meal_id = add_sale(app, "Repas", 15, party_id=party_id)

    letters = app.dues_letters.prepare_payment_reminders([meal_id])
    assert addressee(letters, party_id).exclusion_reason is None
    assert "rappel du" not in read_letter_texts(letters, party_id)[0]


def test_the_reminder_of_one_sale_also_asks_for_the_debtors_other_late_ones(app: Application) -> None:
    members = create_debtors(app)
    stand_id = add_sale(app, "Stand", 25, party_id=members["Awa"])
    add_sale(app, "Repas", 15, party_id=members["Awa"])
    add_sale(app, "Repas", 15, party_id=members["Yann"])

    letters = app.dues_letters.prepare_payment_reminders([stand_id])
    assert {party_id: debtor.owed for party_id, debtor in letters.debtors.items()} == {members["Awa"]: 40}


def test_guests_who_share_an_address_do_not_share_their_reminders(app: Application) -> None:
    create_debtors(app)
    event_id = app.events.create_event(draft("Concert", app.today, member_price=Decimal(12), guest_price=Decimal(12)))
    for name in ("Luc Roy", "Zoé Roy"):
        app.events.register(RegisterParticipant(event_id=event_id, name=name, email="roy@example.org"))
    luc = next(debt for debt in app.dues.other_debts() if debt.name == "Luc Roy")
    post(app, app.dues_letters.prepare_payment_reminders([luc.id]), luc.party_id, channel=Channel.EMAIL)

    reminded = {row.name: row.reminded for row in app.dues.debts_detail().others}
    assert reminded == {"Luc Roy": (app.today,), "Zoé Roy": ()}


def test_a_cancelled_or_unposted_reminder_is_never_cited(app: Application, awa: int) -> None:
    channels = {awa: (Channel.PAPER,)}
    app.outbox.withdraw(queue_mailing(app, app.dues_letters.prepare_reminders(), channels, enclosures=()))
    assert load_row(app, awa).held is None

    queue_mailing(app, app.dues_letters.prepare_reminders(), channels, enclosures=())
    assert load_row(app, awa).held.hold is ReminderHoldReason.UNSENT

    go_to(app, date(2027, 5, 3))
    row = load_row(app, awa)
    assert (row.level, row.held) == (ReminderLevel.FIRST, None)
    assert "avril 2027" not in read_letter_texts(app.dues_letters.prepare_reminders(), awa)[0]
