"""Run every registered kind of mailing on one file, and check who can be written to (docs/design/mail.md#readers)."""

from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.service.account_statements import AccountStatementService
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.gifts.service import GiftsService
from secretariat.features.invoices.commands import CreditInvoice, LowerInvoice
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.hookspecs import MAILING_KINDS
from secretariat.features.mail.ui.composer.data import ComposerData
from secretariat.features.meetings.commands import RecordPresence, SaveMeeting
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState
from secretariat.features.members.commands import AddConsent, ChangeState, SaveCustomField, SetHeadcount
from secretariat.features.members.rules.members import Purpose, State
from secretariat.features.newsletter.service import NewsletterService
from secretariat.features.press.letters import PressLettersService
from tests.helpers.families import SENDER, add_person, send_emails, write_to
from tests.helpers.services import dues_sample, gifts, invoices, mail_sample, press
from tests.helpers.services.events import draft
from tests.helpers.services.holding import name_chair, write_notes
from tests.helpers.services.other_debts import add_sale
from tests.helpers.services.paper_assembly import PaperAssembly

pytestmark = pytest.mark.gate

ACTIVE = {"active"}
CONVENED = {"active", "suspended", "archived"}
FORMER = {"leaver", "excluded"}
FUTURE = {"future"}
GONE = {"dead", "erased"}

EXPECTED_READERS = {
    # The program chooses the members.
    "newsletter": ACTIVE | FUTURE,
    "headcount_request": ACTIVE | FUTURE,
    "renewal": ACTIVE | FUTURE,
    "renewal_notice": ACTIVE | FUTURE,
    "invitation": ACTIVE,
    "convocation": CONVENED,
    "proxy": CONVENED,
    "cancellation": CONVENED,
    "minutes": CONVENED,
    "minutes_review": CONVENED,
    "short_convocation": CONVENED,  # somebody who has left but keeps a seat is set apart, with that reason
    # They were on the committee, where only an exclusion or a death ends a mandate.
    "notes_draft": CONVENED | {"leaver"},
    "notes": CONVENED | {"leaver"},
    # The user ticks everybody.
    "welcome": CONVENED | FUTURE,
    "membership_certificate": CONVENED | FUTURE,
    "missing_papers": {"active", "suspended"} | FUTURE,  # an archived record lacks no paper
    "letter": CONVENED | FUTURE,
    "data_answer": CONVENED | FORMER | FUTURE,
    "copy": CONVENED | FORMER | FUTURE,
    # A debt, a payment or a place names them.
    "dues_call": CONVENED | FORMER,
    "reminder": CONVENED | FORMER,
    "formal_notice": CONVENED | FORMER,
    "payment_reminder": CONVENED | FORMER,
    "receipt": CONVENED | FORMER,
    "payment_certificate": CONVENED | FORMER,
    "account_statement": CONVENED | FORMER | FUTURE,
    "invoice": CONVENED | FORMER,
    "credit_note": CONVENED | FORMER,
    "partial_credit_note": CONVENED | FORMER,
    "tax_receipt": CONVENED | FORMER,
    "registration": CONVENED | FORMER,
    "event_reminder": CONVENED | FORMER,
    "event_change": CONVENED | FORMER,
    "thanks": CONVENED | FORMER,
    # Journalists have no record.
    "press_release": set(),
}

LEFT = ("is no longer a member", {})

JANUARY = datetime(2027, 1, 4, 11, tzinfo=UTC)
MARCH = date(2027, 3, 12)
MAY = date(2027, 5, 3)
COMING_DAY = date(2027, 6, 25)


@dataclass
class Year:
    """Hold the ids of what happened to the members before some of them left; ``people`` are by situation."""

    app: Application
    people: dict[str, int]

    def record_money(self, party_ids: list[int]) -> None:
        """Give each member a due, an invoice, a credit note, a payment, a sale and a tax receipt."""
        app = self.app
        gifts.confirm_entitlement(app)
        invoices.settle(app, siret="73282932000074")
        app.dues.call_dues(dues_sample.build_dues_call(dues_sample.save_scale(app)))

        first_ids = invoices.issue(app, *party_ids)
        parts = [LowerInvoice(id=id_, amount=Decimal(1), reason="Erreur") for id_ in first_ids]
        self.partial_note_ids = [app.service(InvoicesService).lower_invoice(part) for part in parts]
        credits = [CreditInvoice(id=id_, reason="Erreur") for id_ in first_ids]
        self.credit_note_ids = [app.service(InvoicesService).credit_invoice(credit) for credit in credits]
        self.invoice_ids = invoices.issue(app, *party_ids)

        self.tax_receipt_ids = []
        for party_id in party_ids:
            is_to_erase = party_id == self.people["erased"]  # a debt would forbid it
            amount = Decimal(299 if is_to_erase else 100)
            app.dues.record_payment(RecordPayment(party_id=party_id, amount=amount, paid_on=app.today, is_another=True))
            self.tax_receipt_ids.append(gifts.issue(app, gifts.give(app, "50", party_id=party_id, is_another=True)))
            if not is_to_erase:
                add_sale(app, "Partitions", 20, party_id=party_id)

    def record_gatherings(self, party_ids: list[int]) -> None:
        """Bring the members to an event, two assemblies and two meetings of a committee."""
        app = self.app
        self.event_id = app.events.create_event(draft("Sortie", MARCH))
        committee_id = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
        for party_id in party_ids:
            app.events.register(RegisterParticipant(event_id=self.event_id, person_id=party_id))
            ended_on = MAY if party_id == self.people["erased"] else None
            mandate = SaveMandate(
                committee_id=committee_id, person_id=party_id, starts_on=date(2026, 9, 1), ended_on=ended_on
            )
            app.committees.save_mandate(mandate)

        self.assembly_id = self.add_meeting(MeetingKind.ORDINARY, MARCH)
        present = RecordPresence(meeting_id=self.assembly_id, presence=AttendanceStatus.PRESENT, party_id=party_ids[0])
        app.meetings.record_presences(party_ids, present)
        name_chair(app, self.assembly_id, "Anne Roy")
        PaperAssembly(app, self.assembly_id, party_ids).add_item("Questions diverses")

        self.notes_id = write_notes(app, MARCH, kind=MeetingKind.BOARD)
        name_chair(app, self.notes_id, "Anne Roy")

    def add_meeting(self, kind: MeetingKind, day: date = COMING_DAY) -> int:
        return self.app.meetings.save_meeting(SaveMeeting(kind=kind, held_on=day, starts=time(18)))


@pytest.fixture
def year(app: Application, clock: FixedClock) -> Year:
    """Build a file in which everybody was an ordinary member until May, except the one who joins next year."""
    june = clock.instant
    clock.instant = JANUARY
    dues_sample.prepare(app)
    app.members.save_custom_field(SaveCustomField(name="Santé", kind="yes_no", validity="season"))

    people = {}
    for situation in sorted(CONVENED | FORMER | GONE | FUTURE):
        joined_on = date(2028, 1, 1) if situation in FUTURE else date(2020, 1, 1)
        party_id = add_person(app, f"Anne {situation.title()}", email=f"{situation}@example.org", joined_on=joined_on)
        app.members.set_headcount(SetHeadcount(party_id=party_id, count=3, counted_on=date(2026, 1, 1)))
        people[situation] = party_id

    year = Year(app, people)
    member_ids = [party_id for situation, party_id in people.items() if situation not in FUTURE]
    clock.instant = datetime.combine(MARCH, time(20), UTC)
    year.record_money(member_ids)
    year.record_gatherings(member_ids)
    write_to(app, people.values())
    send_emails(app)

    clock.instant = june
    states = {
        "suspended": State.SUSPENDED,
        "leaver": State.RESIGNED,
        "excluded": State.EXCLUDED,
        "dead": State.DECEASED,
        "erased": State.RESIGNED,
    }
    for situation, state in states.items():
        change = ChangeState(party_id=people[situation], state=state, since=MAY, reason="Motif", decided_by="Conseil")
        app.members.change_state(change)
    app.members.archive_members([people["archived"]])
    app.privacy.anonymise([people["erased"]])
    return year


def list_reachable(letters: Correspondence) -> list[int]:
    """List the party ids of those who get the letters, or would if « Inclure » lifted a reason other than leaving."""
    return [row.party_id for row in letters.addressees if row.may_be_included and row.exclusion_reason != LEFT]


def send_copies(app: Application) -> list[int]:
    """Send again each e-mail of the letter of March, and list the party ids of those who get it."""
    (mailing,) = app.outbox.mailings()
    for message in app.outbox.messages(mailing.id):
        if message.address:
            app.outbox.send_copy(message.id, SENDER)
    app.store.clock.instant += timedelta(hours=1)
    return [email.party_id for email in send_emails(app)]


def prepare_every_kind(year: Year) -> list[Correspondence]:
    """Prepare each kind of mailing as the window does."""
    app = year.app
    dues = app.dues_letters
    press.contact(app, "Gazette")

    mailings = [
        app.service(NewsletterService).build_letters(),
        app.service(PressLettersService).build_letters(),
        dues.prepare_calls(2027),
        dues.prepare_renewals(2028),
        dues.prepare_renewal_notices(2028),
        dues.prepare_headcount_requests(),
        dues.prepare_reminders(),
        dues.prepare_formal_notices(),
        dues.prepare_payment_reminders(),
        dues.prepare_receipts([payment.id for payment in app.dues.payments()]),
        dues.prepare_certificates(2027),
        app.service(InvoicesService).prepare_invoices(year.invoice_ids),
        app.service(InvoicesService).prepare_invoices(year.credit_note_ids),
        app.service(InvoicesService).prepare_invoices(year.partial_note_ids),
        app.service(GiftsService).prepare_receipts(year.tax_receipt_ids),
        app.event_letters.prepare_mailing(app.events.create_event(draft("Fête", COMING_DAY)), "invitation"),
        app.meetings.convocation_letters(year.add_meeting(MeetingKind.BOARD)),
        app.minute_book.build_review_letters(year.assembly_id),
        app.minute_book.build_review_letters(year.notes_id),
    ]
    for kind in ("registration", "event_reminder", "event_change", "thanks"):
        mailings.append(app.event_letters.prepare_mailing(year.event_id, kind))
    for kind in ("letter", "welcome", "membership_certificate", "missing_papers"):
        mailings.append(app.member_letters.build_letters(year.people.values(), kind))
    known_ids = [party_id for situation, party_id in year.people.items() if situation != "erased"]
    mailings.append(app.member_letters.build_letters(known_ids, "data_answer"))

    app.minute_book.finish(year.assembly_id)
    app.minute_book.finish(year.notes_id)
    mailings += [
        app.minute_book.build_minutes_letters(year.assembly_id),
        app.minute_book.build_minutes_letters(year.notes_id),
    ]

    assembly_id = year.add_meeting(MeetingKind.ORDINARY)
    mailings.append(app.meetings.convocation_letters(assembly_id))
    with app.store.write("Meeting cancelled") as unit:
        unit.get(Meeting, assembly_id).state = MeetingState.CANCELLED
    mailings.append(app.meetings.convocation_letters(assembly_id))
    return mailings


def run_every_kind(year: Year) -> dict[str, list[int]]:
    """Return the readers' party ids by kind of mailing."""
    readers = {letters.kind: list_reachable(letters) for letters in prepare_every_kind(year)}
    statements = map(year.app.service(AccountStatementService).prepare_letter, year.people.values())
    readers["account_statement"] = [party_id for letters in statements for party_id in list_reachable(letters)]
    # The proxy form is a page of the convocation.
    return readers | {"proxy": readers["convocation"], "copy": send_copies(year.app)}


def test_every_registered_kind_of_mailing_has_the_expected_readers(year: Year) -> None:
    registered = {kind.name for declared in MAILING_KINDS.all() for kind in declared}
    assert registered == EXPECTED_READERS.keys(), "Write the readers of a new kind here, and run it below"

    readers = {
        kind: {situation for situation, party_id in year.people.items() if party_id in party_ids}
        for kind, party_ids in run_every_kind(year).items()
    }

    assert readers == EXPECTED_READERS
    assert not any(GONE & situations for situations in readers.values())


def test_a_former_member_gets_a_letter_only_if_alone_or_included(year: Year) -> None:
    build_letters = year.app.member_letters.build_letters
    party_id = year.people["excluded"]

    (alone,) = build_letters([party_id]).addressees
    _active, in_group = build_letters([year.people["active"], party_id]).addressees

    assert alone.exclusion_reason is None
    assert (in_group.exclusion_reason, in_group.may_be_included) == (LEFT, True)


@pytest.mark.parametrize("has_account", [False, True])
def test_the_kind_alone_decides_whether_those_who_unsubscribed_are_left_out(year: Year, has_account: bool) -> None:
    app = year.app
    party_id = year.people["active"]
    app.members.add_consent(AddConsent(party_id=party_id, purpose=Purpose.NEWSLETTER, given_on=MAY, is_refused=True))
    if has_account:
        app.mail_accounts.load_and_watch(Settings())
        app.mail_accounts.save(mail_sample.account_at(587))

    kinds = set()
    for letters in prepare_every_kind(year):
        reader = ComposerData.load(app, letters).readers.get(party_id)
        if reader and reader.addressee.exclusion_reason == ("has unsubscribed", {}):
            kinds.add(letters.kind)

    assert kinds == {"letter", "invitation", "event_reminder", "thanks", "minutes"}
