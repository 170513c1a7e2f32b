"""What waits to leave is looked at again before it does: nobody is written what is no longer so."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import date, time, timedelta

import keyring
import pytest

from secretariat.application import Application
from secretariat.application.moot import DOUBTS
from secretariat.application.post import Postman
from secretariat.application.wordings import WORDINGS
from secretariat.base import servers
from secretariat.base.clock import FixedClock
from secretariat.base.i18n import _
from secretariat.dues.commands import CancelPayment
from secretariat.events.commands import Register
from secretariat.mailing.printing import Correspondence
from secretariat.mailing.rules import COPY, Moot
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import MeetingState
from secretariat.members.commands import ChangeState, EditMember, SetHeadcount
from secretariat.members.records import Headcount
from secretariat.members.rules import Channel, State
from secretariat.newsletter.phrases import NEWSLETTER
from secretariat.pledges.commands import WithdrawSignature
from secretariat.store.changes import Changes
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, USER, Behaviour, MailServer, mail_server
from tests.services import newsletter_sample as few
from tests.services import test_newsletter as letter
from tests.services import test_pledges as pledges
from tests.services import test_press as press
from tests.services.dues_letters_sample import owing, pay
from tests.services.mail_sample import account, founded, states
from tests.services.meetings_sample import HELD_ON, Sample, assembly, prepare
from tests.services.test_events import TODAY, draft, edited

pytestmark = pytest.mark.both_databases


@pytest.fixture
def post(app: Application, monkeypatch: pytest.MonkeyPatch) -> Iterator[MailServer]:
    monkeypatch.setenv("SSL_CERT_FILE", str(CERTIFICATE))
    monkeypatch.setattr(servers, "_in_hand", {})
    monkeypatch.setattr(keyring, "set_password", lambda *_secret: None)
    monkeypatch.setattr(Postman, "pace_s", 0.0)
    with mail_server(Behaviour()) as running:
        found = account(running)
        servers.keep_password(found.place, PASSWORD)
        app.accounts = lambda: (found,)
        yield running


@pytest.mark.parametrize("amount", ["1200", "100"])
def test_who_pays_before_a_reminder_leaves_is_not_reminded(
    app: Application, post: MailServer, clock: FixedClock, amount: str
) -> None:
    members = owing(app)
    text = app.dues_letters.reminders()
    chosen = {members[name]: (Channel.EMAIL,) for name in ("Horizon", "Awa", "Yann")}
    mailing = app.write_out(text, chosen, enclosures=(), sender=USER)
    pay(app, members["Horizon"], amount)
    clock.instant += timedelta(minutes=1)
    assert app.deliver().sent == 2
    assert sorted(post.readers) == ["awa@exemple.fr", "yann@exemple.fr"]
    (kept,) = [row for row in app.outbox.messages(mailing) if row.party_id == members["Horizon"]]
    assert (str(kept.state), kept.reply) == ("withdrawn", Moot.OWED)
    if amount == "100":  # the rest is asked for anew, with the sum of today
        late = {each.party_id: each.aside for each in app.dues_letters.reminders().addressees}
        assert late[members["Horizon"]] is None


def _convene(app: Application, sample: Sample) -> int:
    text = app.meetings.convocation_letters(sample.meeting_id, with_candidates=False)
    chosen = {sample.members[name]: (Channel.EMAIL,) for name in ("Abeille", "Doyenne")}
    chosen[sample.members["Tramontane"]] = (Channel.PAPER,)
    return app.write_out(text, chosen, enclosures=(), sender=USER)


def test_nobody_is_convened_to_a_meeting_that_was_cancelled(
    app: Application, post: MailServer, clock: FixedClock
) -> None:
    sample = prepare(app)
    mailing = _convene(app, sample)
    app.meetings.end_meeting(sample.meeting_id, MeetingState.CANCELLED)
    clock.instant += timedelta(minutes=1)
    assert app.deliver().sent == 0
    assert set(states(app.outbox.messages(mailing)).values()) == {"withdrawn"}
    assert app.meetings.sheet(sample.meeting_id).to_send_count == 0
    app.undo()
    assert app.meetings.sheet(sample.meeting_id).to_send_count == 3
    assert app.deliver().sent > 0
    assert post.readers


def test_convocations_of_before_do_not_leave_once_the_meeting_is_moved(
    app: Application, post: MailServer, clock: FixedClock
) -> None:
    sample = prepare(app)
    mailing = _convene(app, sample)
    sheet = app.meetings.sheet(sample.meeting_id)
    later = assembly(meeting_id=sheet.id, version=sheet.version, title=sheet.title, held_on=HELD_ON + timedelta(days=7))
    said: list[Changes] = []
    app.changes.subscribe(said.append)
    app.meetings.save_meeting(later)
    assert _("The convocations that were printed or prepared as drafts do not say so: make them again.") in (
        said[-1].entailed
    )
    clock.instant += timedelta(minutes=1)
    assert app.deliver().sent == 0
    assert post.readers == []
    assert sorted(states(app.outbox.messages(mailing)).values()) == ["printed", "withdrawn", "withdrawn"]


def test_those_who_were_convened_are_told_that_the_meeting_is_off_unless_it_takes_place_again(
    app: Application, post: MailServer, clock: FixedClock
) -> None:
    sample = prepare(app)
    _convene(app, sample)
    clock.instant += timedelta(minutes=1)
    assert app.deliver().sent == 1  # they share an address
    app.meetings.end_meeting(sample.meeting_id, MeetingState.CANCELLED)
    text = app.meetings.convocation_letters(sample.meeting_id)
    assert sorted(each.name for each in text.addressees) == ["Abeille Data", "Doyenne"]
    assert "Annulation" in text.letter(text.addressees[0], by_email=True).subject
    mailing = app.write_out(text, {sample.members["Abeille"]: (Channel.EMAIL,)}, enclosures=(), sender=USER)
    clock.instant += timedelta(minutes=1)
    assert app.deliver().sent == 1
    assert states(app.outbox.messages(mailing)) == {"Abeille Data": "accepted"}
    had = {each.name: each.aside for each in app.meetings.convocation_letters(sample.meeting_id).addressees}
    assert [name for name, aside in had.items() if aside is None] == ["Doyenne"]
    mailing = app.write_out(text, {sample.members["Doyenne"]: (Channel.EMAIL,)}, enclosures=(), sender=USER)
    with app.store.write("It takes place") as unit:
        unit.get(Meeting, sample.meeting_id).state = MeetingState.CONVENED
    clock.instant += timedelta(minutes=1)
    assert app.deliver().sent == 0
    assert states(app.outbox.messages(mailing)) == {"Doyenne": "withdrawn"}


def test_a_reminder_of_an_event_does_not_leave_with_the_day_of_before(
    app: Application, post: MailServer, clock: FixedClock
) -> None:
    founded(app)
    event_id = app.events.create_event(draft(on=TODAY + timedelta(days=7)))
    for name in ("Zoé", "Yves"):
        app.events.register(Register(event_id=event_id, name=name, email=f"{name[0]}@ami.example"))
    clock.instant += timedelta(minutes=1)

    def remind(kind: str, rank: int) -> int:
        text = app.event_letters.about(event_id, kind)
        chosen = {text.addressees[rank].party_id: (Channel.EMAIL,)}
        return app.write_out(text, chosen, enclosures=(), sender=USER)

    mailing = remind("event_reminder", 0)
    clock.instant += timedelta(seconds=10)
    app.events.edit_event(edited(app, event_id, starts_on=TODAY + timedelta(days=8), ends_on=TODAY + timedelta(days=8)))
    clock.instant += timedelta(minutes=1)
    assert app.deliver().sent == 0
    (kept,) = app.outbox.messages(mailing)
    assert kept.reply == Moot.EVENT
    remind("event_change", 0)
    clock.instant += timedelta(minutes=1)
    assert app.deliver().sent == 1
    remind("event_reminder", 1)
    clock.instant += timedelta(seconds=10)
    app.events.cancel_event(event_id)
    clock.instant += timedelta(minutes=1)
    assert app.deliver().sent == 0


def test_no_convocation_leaves_after_the_day_of_the_meeting(
    app: Application, post: MailServer, clock: FixedClock
) -> None:
    _convene(app, prepare(app))
    clock.instant += HELD_ON - date(2027, 6, 1) + timedelta(days=2)
    assert app.deliver().sent == 0
    assert post.readers == []


def test_an_address_that_is_corrected_before_an_e_mail_leaves_is_the_one_it_goes_to(
    app: Application, post: MailServer, clock: FixedClock
) -> None:
    awa = owing(app)["Awa"]
    app.write_out(app.dues_letters.reminders(), {awa: (Channel.EMAIL,)}, enclosures=(), sender=USER)
    member = app.members.member(awa)
    app.members.edit_member(EditMember(party_id=awa, version=member.version, email="awa@nouveau.fr"))
    clock.instant += timedelta(minutes=1)
    assert app.deliver().sent == 1
    assert post.readers == ["awa@nouveau.fr"]


def test_who_was_reminded_is_no_longer_to_be_reminded_today(
    app: Application, post: MailServer, clock: FixedClock
) -> None:
    members = owing(app)
    chosen = {members["Awa"]: (Channel.EMAIL,)}
    before = {row.id for row in app.dues.debts_sheet().to_write(is_notice=False)}
    app.write_out(app.dues_letters.reminders(), chosen, enclosures=(), sender=USER, held_s=0)
    assert app.deliver().sent == 1
    sheet = app.dues.debts_sheet()
    assert before ^ {row.id for row in sheet.to_write(is_notice=False)} == {members["Awa"]}
    assert [row.next_on for row in sheet.rows if row.id == members["Awa"]] == [app.today + timedelta(days=30)]


@pytest.mark.parametrize("bounces", [True, False])
def test_no_receipt_leaves_for_a_payment_that_was_cancelled(app: Application, post: MailServer, bounces: bool) -> None:
    member = owing(app)["Horizon"]
    pay(app, member, "100")
    payment, version = max((each.id, each.version) for each in app.dues.payments())
    text = app.dues_letters.receipts([payment])
    app.write_out(text, {member: (Channel.EMAIL,)}, enclosures=(), sender=USER, held_s=0)
    pay(app, member, "50")
    if bounces:
        app.dues.cancel_payment(CancelPayment(id=payment, version=version, reason="Impayé"))
    assert app.deliver().sent == (0 if bounces else 1)


def test_who_leaves_the_letter_while_it_waits_does_not_get_it(app: Application, post: MailServer) -> None:
    letter.members(app)
    letter.tender(app)
    text = app.newsletter.letters()
    chosen = {each.party_id: (Channel.EMAIL,) for each in text.addressees if each.email}
    app.write_out(text, chosen, enclosures=(), sender=USER, held_s=0)
    app.newsletter.take_answer(f"From: claire@abeille.example\nSubject: {_('No more letters')}\n".encode())
    assert app.deliver().sent == len(chosen) - 1
    assert "claire@abeille.example" not in post.readers


def test_every_kind_of_letter_says_what_holds_it_back() -> None:
    assert DOUBTS.keys() == {COPY, *(each.name for each in (*WORDINGS, NEWSLETTER))}


def held(app: Application, text: Correspondence, meanwhile: Callable[[], object]) -> list[str]:
    """Why each e-mail of a text stayed here after something happened; nothing for those that left, which come first."""
    chosen = {each.party_id: (Channel.EMAIL,) for each in text.addressees if each.channel is Channel.EMAIL}
    mailing = app.write_out(text, chosen, enclosures=(), sender=USER, held_s=0)
    meanwhile()
    app.deliver()
    return sorted("" if row.sent_on else row.reply or "waits" for row in app.outbox.messages(mailing))


@pytest.mark.usefixtures("post")
def test_nobody_is_asked_to_sign_a_former_text_or_what_he_has_signed(app: Application) -> None:
    first = few.members(app)[few.WOMAN]
    charter, ask = pledges.write(app), app.pledge_papers.requests
    assert held(app, ask(charter), lambda: pledges.write(app, charter)) == [Moot.TEXT] * 2
    assert held(app, ask(charter), lambda: pledges.sign(app, charter, first)) == ["", Moot.ANSWERED]


@pytest.mark.usefixtures("post")
def test_a_signature_that_was_taken_back_is_not_certified(app: Application) -> None:
    first, charter = few.members(app)[few.WOMAN], pledges.write(app, is_open=True)
    pledges.sign(app, charter, first)
    gone, _stays = (pledges.sign(app, charter, name=name, email=f"a@{name}.example") for name in ("aube", "brise"))
    back = WithdrawSignature(id=gone, withdrawn_on=app.today)
    text = app.pledge_papers.certificates(charter)
    assert held(app, text, lambda: app.pledges.withdraw(back)) == ["", "", Moot.SIGNATURE]


@pytest.mark.usefixtures("post")
@pytest.mark.parametrize("told", [{"refuses": True, "accepts_embargo": True}, {"accepts_embargo": False}])
def test_a_release_stays_once_corrected_and_for_who_refused_since(app: Application, told: dict[str, bool]) -> None:
    few.members(app)
    first, _other = (press.contact(app, name, accepts_embargo=True) for name in ("Aube", "Brise"))
    made, letters = press.release(app), app.press_papers.letters
    embargo = {"embargo_on": app.today + timedelta(days=1), "embargo_time": time(6)}
    assert held(app, letters(made), lambda: press.release(app, id=made, **embargo)) == [Moot.TEXT] * 2
    assert held(app, letters(made), lambda: press.contact(app, "Aube", id=first, **told)) == ["", Moot.RELEASE]


@pytest.mark.usefixtures("post")
@pytest.mark.parametrize("kind", ["welcome", "membership_certificate"])
def test_who_has_left_since_is_not_told_that_he_is_a_member(app: Application, kind: str) -> None:
    ids = few.members(app)
    leaves = ChangeState(party_id=ids[few.WOMAN], state=State.RESIGNED, since=app.today)
    text = app.member_letters.to([ids[few.WOMAN], ids[few.MAN]], kind)
    assert held(app, text, lambda: app.members.change_state(leaves)) == ["", Moot.LEFT]


@pytest.mark.usefixtures("post")
@pytest.mark.parametrize("kind", ["registration", "event_reminder"])
def test_who_gave_his_place_up_is_not_told_to_come(app: Application, kind: str) -> None:
    founded(app)
    event_id = app.events.create_event(draft(on=TODAY + timedelta(days=7)))
    for name in ("Zoé", "Yves"):
        app.events.register(Register(event_id=event_id, name=name, email=f"{name[0]}@ami.example"))
    text = app.event_letters.about(event_id, kind)
    assert held(app, text, lambda: app.events.cancel_registration(1)) == ["", Moot.PLACE]


@pytest.mark.usefixtures("post")
def test_who_has_given_his_headcount_since_is_not_asked_for_it(app: Application) -> None:
    given = SetHeadcount(party_id=owing(app)["Horizon"], count=12, counted_on=app.today)
    with app.store.write("Sample") as unit:
        for each in unit.session.query(Headcount).all():
            each.counted_on = date(2026, 1, 1)
    found = held(app, app.dues_letters.headcount_requests(), lambda: app.members.set_headcount(given))
    assert list(filter(None, found)) == [Moot.ANSWERED]
