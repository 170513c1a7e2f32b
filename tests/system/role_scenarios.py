"""Perform, for test_every_role.py, the actions and side effects that no short service test performs."""

from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path

from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.questions import answering, answering_choices
from secretariat.core.roles import Role
from secretariat.features.accounts_tab.transaction_list import VAT_ROW_ID, TransactionListService
from secretariat.features.association.user_accounts import SaveUserAccount
from secretariat.features.bank.service import BankService
from secretariat.features.charters.commands import RecordSignatures
from secretariat.features.charters.service import ChartersService
from secretariat.features.dues.commands import CancelDue, SaveEnrolment
from secretariat.features.dues.models import Scale
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.rows.events import AttendanceListRow
from secretariat.features.ledger.bank_models import BankStatement
from secretariat.features.ledger.commands import (
    RecordRefund,
    SaveAccount,
    SaveFinanceCategory,
    SaveTransaction,
    SaveTreasurerComment,
    SplitDraft,
    WaiveClaim,
)
from secretariat.features.ledger.rules.kinds import CategoryKind, PaymentMethod
from secretariat.features.mail.models import Message
from secretariat.features.mail.rules.message_states import HoldReason, MessageState
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.statutes.commands import SetStatuteSentence
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import Channel, State
from secretariat.features.merge.commands import MergeRecords
from secretariat.features.press.service import PressService
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.enrolments import save_discount
from tests.helpers.families import add_person
from tests.helpers.services import charters, event_tickets, mail_sample, press
from tests.helpers.services.bank_sample import import_bank_lines
from tests.helpers.services.board_sample import prepare_board
from tests.helpers.services.dues_sample import prepare
from tests.helpers.services.events import draft
from tests.helpers.services.import_files import csv_file
from tests.helpers.services.meetings_sample import add_assembly
from tests.helpers.services.other_money import add_claim, add_gift
from tests.helpers.services.privacy_sample import add_person_member


def test_member_actions_that_also_write_dues(app: Application, tmp_path: Path) -> None:
    rates = create_club(app)
    anne, twin, paul, marc, luc = (
        add_person(app, name) for name in ("Anne Roy", "Anne Roi", "Paul Fabre", "Marc Petit", "Luc Bon")
    )
    couple = [add_person(app, name, category_id=rates["Couple"]) for name in ("Michel Duval", "Annie Duval")]
    app.members.group_into_household(couple)

    app.dues.mark_paid([anne, twin], PaymentMethod.CHEQUE, app.today)
    app.merge.merge(MergeRecords(kept_id=anne, absorbed_id=twin))
    with answering(lambda _question: True):
        app.members.change_state(ChangeState(party_id=paul, state=State.RESIGNED, since=app.today))
    app.members.delete_members([marc, couple[0]])

    (due,) = app.dues.member_dues(luc)
    app.dues.cancel_dues([CancelDue(id=due.id, version=due.version, reason="Bénévole")])
    app.dues.remove_cancelled_enrolments([due.id])

    with app.store.read() as unit:
        scale_id = unit.session.scalar(select(Scale.id))
    app.dues.add_rate(Rate(name="Soutien", amount=Decimal(80)), scale_id)

    rows = [("Nom", "Prénom", "Tarif", "Payé 2026-2027"), ("Morel", "Eva", "Normal", "40")]
    member_imports.import_file(app, csv_file(tmp_path / "liste.csv", rows))

    app.dues.withdraw_payment(app.dues.payments_for(anne)[0].id)
    app.meetings.convene(add_assembly(app))
    app.privacy.anonymise([paul])


def test_payments_refunds_and_cancellation_of_a_paying_event(app: Application) -> None:
    create_club(app)
    event = app.events.create_event(draft("Concert", app.today, member_price=Decimal(8), guest_price=Decimal(12)))
    for name in ("Anne Roy", "Luc Bon"):
        app.events.register(RegisterParticipant(event_id=event, name=name))

    anne, luc = app.events.registrations(event)
    event_tickets.pay(app, anne, 12)
    event_tickets.pay(app, luc, 12)
    app.events.cancel_registration(anne.id)
    event_tickets.refund(app, anne, 12)

    app.events.save_attendance(event, [AttendanceListRow(name="Eva Morel", is_present=True)], charges_price=True)
    app.events.cancel_event(event)
    app.events.delete_events([app.events.create_event(draft("Répétition", app.today))])


def test_refund_and_waived_claim(app: Application) -> None:
    prepare(app)
    gift_id = add_gift(app, 20)
    app.ledger.record_refund(
        RecordRefund(transaction_id=gift_id, amount=Decimal(5), refunded_on=app.today, account_id=1)
    )

    claim_id = add_claim(app, add_person_member(app, "Anne", "Roy"))
    app.ledger.waive_claim(WaiveClaim(id=claim_id, paid_on=app.today))


def test_accounts_bank_and_budgets(app: Application) -> None:
    create_club(app)
    ledger = app.ledger

    import_bank_lines(app, "03/05/2027;VIR DUPONT;;40,00")
    with app.store.read() as unit:
        statement_id = unit.session.scalars(select(BankStatement.id)).one()
    app.service(BankService).set_balance(statement_id, Decimal(140))

    ledger.save_report_comment(SaveTreasurerComment(year=2026, text="Bonne année."))
    vat = SaveTransaction(paid_on=app.today, splits=(SplitDraft(Decimal(-20), VAT_ROW_ID),), method=PaymentMethod.CASH)
    ledger.delete_transactions([app.service(TransactionListService).save(vat)])

    ledger.save_accounts([SaveAccount(name="Compte courant")])
    ledger.delete_account(ledger.save_account(SaveAccount(name="Livret")))
    ledger.delete_category(ledger.save_category(SaveFinanceCategory(name="Partitions", kind=CategoryKind.EXPENSE)))


def test_users_signatures_and_photos(app: Application, tmp_path: Path) -> None:
    create_club(app)
    service = app.service(ChartersService)
    charter = charters.write(app)
    member = add_person(app, "Anne Roy")
    service.remove_signature(charters.sign(app, charter, member))
    service.record_signatures(RecordSignatures(charter_id=charter, party_ids=(member,), signed_on=app.today))
    service.remove_charter(charter)

    app.service(PressService).remove_contact(press.contact(app, "Montagne"))

    app.users.remove(app.users.save(SaveUserAccount(name="Paul", role=Role.MONEY)))


def test_deferred_held_and_registered_mail(app: Application) -> None:
    mail_sample.add_association(app)
    email = mail_sample.build_email(mail_sample.add_recipient(app, "Brume", "a@example.org"), "Brume", "a@example.org")
    mail_sample.queue_messages(app, email)
    claimed = app.outbox.claim_next_email(mail_sample.USER)
    assert claimed is not None
    app.outbox.requeue(claimed.number, defer=True)
    with app.store.read() as unit:
        message_id = unit.session.scalars(select(Message.id).filter_by(state=MessageState.LATER)).one()
    app.outbox.stop_retrying(message_id)

    mailing_id = mail_sample.queue_messages(app, email)
    claimed = app.outbox.claim_next_email(mail_sample.USER)
    assert claimed is not None
    app.outbox.requeue(claimed.number, reply=HoldReason.DATE)
    app.outbox.release(mailing_id)
    app.outbox.mark_queued_uncertain(except_own=False)

    app.outbox.save_mailbox_position("INBOX", 12)

    mailing_id = mail_sample.queue_messages(app, replace(email, channel=Channel.REGISTERED))
    app.outbox.record_tracking(app.outbox.messages(mailing_id)[0].id, "1A 123")


def test_presences_and_first_statutes(app: Application) -> None:
    meeting, people = prepare_board(app)
    presence = RecordPresence(meeting_id=meeting, party_id=people["Basile"], presence=AttendanceStatus.EXCUSED)
    app.meetings.clear_presences(meeting, [app.meetings.record_presence(presence)])

    app.statutes.set_sentences(SetStatuteSentence(key="quorum", filled=None, changed_on=date(2020, 1, 1)))
    app.statutes.apply_since_always()

    app.statutes.set_sentences(SetStatuteSentence(key="quorum", filled=None, changed_on=date(2021, 1, 1)))
    app.statutes.remove_sentence("quorum", date(2021, 1, 1))


def test_online_votes_answered_for_a_meeting(app: Application) -> None:
    meeting, _people = prepare_board(app)
    with answering_choices(lambda question: tuple(0 for _field in question.fields)):
        app.statutes.settle_online_votes(meeting)


def test_proposed_families(app: Application) -> None:
    create_club(app)
    app.members.accept_families([[add_person(app, name) for name in ("Anne Roy", "Léa Roy")]])


def test_activities_and_discounts(app: Application) -> None:
    rates = create_club(app)
    app.dues.save_family_discount(FamilyDiscount(Discount(percent=10)))
    anne = add_person(app, "Anne Roy")
    app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    save_discount(app, (anne,), 2026, Discount(percent=10))
    app.dues.save_enrolment(
        SaveEnrolment(party_ids=(anne,), year=2026, edit=EnrolmentEdit(category_id=rates["Réduit"]))
    )
