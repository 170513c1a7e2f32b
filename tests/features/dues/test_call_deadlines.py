"""Test that a call gives the date that the program enforces, and that the first reminder waits after it."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.features.dues.commands import AgreeInstalments, MarkCallsSent, StartSeason
from secretariat.features.dues.rules.due_schedules import ScheduledInstalment
from secretariat.features.dues.rules.reminder_schedule import ReminderHoldReason
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.rules.members import Channel
from tests.helpers.backdating import on_day
from tests.helpers.due_shares import LicenceClub
from tests.helpers.dues_status import reason_text
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.dues_letters_sample import addressee, create_debtors, pay, read_letter_texts

DAY = timedelta(days=1)
DELAY = timedelta(days=15)
ADDRESS = {"street": "3 rue Haute", "postcode": "69001", "city": "Lyon"}


def read_call(app: Application, year: int, party_id: int) -> str:
    return read_letter_texts(app.dues_letters.prepare_calls(year), party_id)[0]


def print_call(app: Application, year: int, party_id: int) -> int:
    return queue_mailing(app, app.dues_letters.prepare_calls(year), {party_id: (Channel.PAPER,)}, enclosures=())


def read_hold(app: Application, party_id: int, on: date) -> str:
    """Return why a member is not reminded on a day, after checking that the list of debts agrees with the letters."""
    with on_day(app, on):
        reason = addressee(app.dues_letters.prepare_reminders(), party_id).exclusion_reason
        row = next(row for row in app.dues.debts_detail().rows if row.id == party_id)
    assert reason == (row.held.reason if row.held else None)
    return flat(reason_text(reason)) if reason else ""


@pytest.fixture
def bea(app: Application) -> int:
    """Return a club's member who has owed 20 since September. Somebody else owes as much, and gets no call."""
    club = LicenceClub(app)
    with on_day(app, date(2026, 9, 5)):
        club.add("Cyril Ozan", **ADDRESS)
        return club.add("Bea Noel", **ADDRESS)


def test_a_call_for_a_late_due_asks_to_pay_on_receipt(app: Application, bea: int) -> None:
    assert "Merci de le régler dès réception." in read_call(app, 2026, bea)


def test_a_call_for_a_partly_paid_due_asks_only_for_the_rest(app: Application, bea: int) -> None:
    pay(app, bea, "5")

    text = read_call(app, 2026, bea)

    assert "déjà reçu 5,00 € et vous en remercions. Le reste, soit 15,00 €, est à régler dès réception." in text
    assert "Si vous avez tout réglé entre-temps" in text
    assert "Merci de le régler" not in text


def test_a_call_for_an_early_renewal_gives_the_last_day_on_which_it_is_not_late(app: Application, bea: int) -> None:
    app.dues.start_season(StartSeason(year=2027, rates=app.dues.rates()))
    app.dues.enrol([bea], 2027)

    assert "Merci de le régler au plus tard le 31 août 2027." in read_call(app, 2027, bea)
    assert app.dues.member_dues(bea, date(2027, 8, 31))[0].standing is not DuesStatus.LATE
    assert app.dues.member_dues(bea, date(2027, 9, 1))[0].standing is DuesStatus.LATE


def test_a_call_tells_a_late_instalment_from_one_to_come(app: Application, bea: int) -> None:
    (due,) = app.dues.member_dues(bea)
    parts = (
        ScheduledInstalment(due_on=date(2027, 6, 10), amount=Decimal(5)),
        ScheduledInstalment(due_on=date(2027, 7, 10), amount=Decimal(15)),
    )
    app.dues.agree_instalments(AgreeInstalments(id=due.id, version=due.version, parts=parts))

    with on_day(app, date(2027, 6, 11)):
        text = read_call(app, 2026, bea)

    assert "régler dès réception (5,00 €), puis au plus tard le 10 juillet 2027 (15,00 €)." in text


@pytest.mark.both_databases
def test_the_first_reminder_waits_its_delay_after_the_call(app: Application, bea: int) -> None:
    app.outbox.mark_sent(print_call(app, 2026, bea))

    assert read_hold(app, bea, app.today + DELAY - DAY) == "appel envoyé le 1er juin 2027"
    assert read_hold(app, bea, app.today + DELAY) == ""
    rows = {row.name: (row.held and row.held.hold, row.next_on) for row in app.dues.debts_detail().rows}
    assert rows == {"Bea Noel": (ReminderHoldReason.CALLED, app.today + DELAY), "Cyril Ozan": (None, None)}


def test_a_call_that_is_not_posted_yet_holds_the_reminder_until_it_is_withdrawn(app: Application, bea: int) -> None:
    mailing_id = print_call(app, 2026, bea)
    assert read_hold(app, bea, app.today + DAY) == "la lettre du 1er juin 2027 n’est pas encore envoyée"

    app.outbox.withdraw(mailing_id)
    assert read_hold(app, bea, app.today + DAY) == ""


def test_a_call_delays_the_first_reminder_of_the_arrears_that_it_asks_for(app: Application, bea: int) -> None:
    app.dues.start_season(StartSeason(year=2027, rates=app.dues.rates()))
    app.dues.enrol([bea], 2027)
    app.outbox.mark_sent(print_call(app, 2027, bea))

    assert read_hold(app, bea, app.today + DAY) == "appel envoyé le 1er juin 2027"


def test_the_last_call_of_a_campaign_does_not_delay_the_reminders_of_the_others(app: Application, bea: int) -> None:
    app.outbox.mark_sent(print_call(app, 2026, bea))
    (cyril,) = {due.party_id for due in app.dues.debts()} - {bea}
    later = app.today + DELAY
    with on_day(app, later):
        app.outbox.mark_sent(print_call(app, 2026, cyril))

    assert read_hold(app, bea, later) == ""
    assert read_hold(app, cyril, later) == "appel envoyé le 16 juin 2027"


def test_calls_marked_as_sent_delay_the_first_reminder_from_their_own_date(app: Application) -> None:
    awa = create_debtors(app)["Awa"]
    campaign = app.dues.campaign_detail().campaign
    with pytest.raises(ValidationError, match="futur"):
        app.dues.mark_calls_sent(MarkCallsSent(id=campaign.id, version=campaign.version, sent_on=app.today + DAY))

    app.dues.mark_calls_sent(MarkCallsSent(id=campaign.id, version=campaign.version, sent_on=date(2027, 5, 20)))

    assert read_hold(app, awa, date(2027, 6, 3)) == "appel envoyé le 20 mai 2027"
    assert read_hold(app, awa, date(2027, 6, 4)) == ""
