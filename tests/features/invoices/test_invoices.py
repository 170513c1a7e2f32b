"""Test that invoices are numbered without a gap, state what the law requires, and never change."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import time, timedelta
from decimal import Decimal
from pathlib import Path
from zipfile import ZipFile

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.application import Application
from secretariat.bootstrap import open_association
from secretariat.core.clock import FixedClock
from secretariat.core.errors import OperationCancelledError, ValidationError
from secretariat.core.money import get_currency
from secretariat.core.progress import Progress
from secretariat.core.questions import answering
from secretariat.core.workstation_settings import Settings
from secretariat.db.change_feed import Changes
from secretariat.db.undo import NothingToUndoError
from secretariat.features.association.export_service import FullExportService
from secretariat.features.association.models import Association
from secretariat.features.association.rules import Territory
from secretariat.features.dues.commands import AddDueLines, CancelDue, RecordPayment, SaveEnrolment
from secretariat.features.dues.queries.other_debts import load_other_debts
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.events.commands.tickets import EditRegistration
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.rules.events import EventKind
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices, SaveDebtor
from secretariat.features.invoices.issuing import CannotInvoiceError
from secretariat.features.invoices.rules import compute_net_amounts
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.commands import SaveReceivable
from secretariat.features.ledger.invoicing import InvoiceImmutableError
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.entries import TargetKind
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import AccountingBasis, AdjustmentKind, CategoryKey
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.rules.message_states import MessageState, StaleReason
from secretariat.features.members.commands import BulkChange, EditMember
from secretariat.features.members.models import Party
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import Channel, PartyKind
from tests.helpers.club import create_club
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.families import add_person
from tests.helpers.mail_server import USER
from tests.helpers.pdf.logos import BURGUNDY, GREEN, draw_logo, list_printed_colours
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.accounting_sample import add_invoicing_details
from tests.helpers.services.dues_letters_sample import addressee, create_debtors, pay, read_letter_texts
from tests.helpers.services.events import edited
from tests.helpers.services.invoices import SIRET, due_of, issue, settle

pytestmark = pytest.mark.both_databases


@pytest.fixture
def members(app: Application) -> dict[str, int]:
    return create_debtors(app)


def list_invoice_numbers(app: Application) -> list[str]:
    return [row.number for row in app.service(InvoicesService).invoices().rows]


def queue_email(app: Application, letters: Correspondence, party_id: int) -> int:
    keys = [enclosure.key for enclosure in letters.enclosures if enclosure.is_selected]
    return queue_mailing(app, letters, {party_id: (Channel.EMAIL,)}, enclosures=keys, sender=USER, held_s=0)


def accept_next_email(app: Application) -> tuple[bytes, ...]:
    """Mark the next e-mail as accepted and return its attachments."""
    due = app.outbox.claim_next_email(USER)
    assert due is not None
    app.outbox.record_outcome(due.number, MessageState.ACCEPTED)
    return tuple(file.content for file in due.content.files)


def sum_vat(app: Application) -> Decimal:
    with app.store.read() as unit:
        return -sum(entry.sum_postings(TargetKind.VAT) for entry in load_entries(unit.session, AccountingBasis.ACCRUAL))


@pytest.mark.parametrize(
    ("total", "taxation", "code", "net"),
    [
        ("576", Taxation.VAT, "EUR", "480"),
        ("500", Taxation.VAT, "EUR", "416.67"),
        ("63600", Taxation.TGC_SERVICES, "XPF", "60000"),
        ("500", Taxation.FRANCHISE, "EUR", "500"),
    ],
)
def test_the_tax_is_taken_out_of_what_is_owed(total: str, taxation: Taxation, code: str, net: str) -> None:
    assert compute_net_amounts([Decimal(total)], Decimal(0), taxation, get_currency(code)) == (Decimal(net),)


@pytest.mark.release
@given(st.lists(st.decimals(-100, 1000, places=2), min_size=1, max_size=5), st.sampled_from(Taxation))
def test_the_lines_add_up_to_the_net_of_the_whole(amounts: list[Decimal], taxation: Taxation) -> None:
    euro = get_currency("EUR")
    nothing = Decimal(0)
    (net_of_total,) = compute_net_amounts([sum(amounts)], nothing, taxation, euro)
    assert sum(compute_net_amounts(amounts, nothing, taxation, euro)) == net_of_total


def test_an_invoice_needs_a_confirmation_when_the_file_was_taken_over_from_another_user(
    app: Application, members: dict[str, int]
) -> None:
    settle(app, siret=SIRET)
    forced = open_association(app.store.target, Settings(actor="Paul"), clock=app.clock, takes_over=True)

    with answering(lambda question: "deux fois" in question.title):
        pay(forced, members["Écume"], "200")
        with pytest.raises(OperationCancelledError):
            issue(forced, members["Écume"])
    assert list_invoice_numbers(app) == []

    with answering(lambda _question: False):
        issue(forced, members["Écume"])
    forced.close_without_backup()
    assert list_invoice_numbers(app) == ["FAC-2027-0001"]


def test_an_invoice_states_all_that_the_law_asks(app: Application, members: dict[str, int]) -> None:
    settle(app, siret=SIRET)
    due = due_of(app, members["Écume"])
    set_due_amount(app, due, 500, "jeune entreprise")
    pay(app, members["Écume"], "200")

    ids = issue(app, members["Écume"], taxation=Taxation.VAT, order_reference="BC 4471")

    for text in read_letter_texts(app.service(InvoicesService).prepare_invoices(ids), members["Écume"]):
        for phrase in (
            "Facture FAC-2027-0001 du 1er juin 2027",
            "Arvenne Numérique, 8 place des Ateliers, 79000 Niort",
            "SIRET 751 437 872 00029",
            "N° TVA FR66751437872",
            "Écume, 79 rue de l’Abreuvoir, 16100 Cognac",
            "BC 4471",
            "Cotisation 2027, du 1er janvier 2027 au 31 décembre 2027",
            "Réduction – jeune entreprise",
            "83,33 €",  # the tax within 500
            "416,67 €",  # 500 / 1.2
            "TVA à 20 %",
            "Total TTC",
            "déjà reçu 200,00 € : merci de régler le reste, soit 300,00 €",
            "indemnité forfaitaire de 40 €",
            "FR76 9999 9000 0100 0123 4567 809",
        ):
            assert phrase in text


def assert_payment_wording(letters: Correspondence, members: dict[str, int]) -> None:
    """Check that only Awa's invoice is marked as paid, that the others say how to pay, and that none shows a tax."""
    for text in read_letter_texts(letters, members["Awa"]):
        assert "acquittée" in text
        assert "Comment payer" not in text
        assert "TTC" not in text

    for name in members.keys() - {"Awa"}:
        for text in read_letter_texts(letters, members[name]):
            assert "acquittée" not in text
            assert "Comment payer" in text
            assert "TTC" not in text


def credit_invoices(app: Application, invoice_ids: Iterable[int]) -> Correspondence:
    """Credit each invoice and return the letters of the credit notes."""
    service = app.service(InvoicesService)
    note_ids = [service.credit_invoice(CreditInvoice(id=invoice_id, reason="essai")) for invoice_id in invoice_ids]
    return service.prepare_invoices(note_ids)


def assert_credit_note_wording(notes: Correspondence, members: dict[str, int]) -> None:
    for party_id in members.values():
        for text in read_letter_texts(notes, party_id):
            assert "annule en totalité notre facture FAC-2027-000" in text
            assert "Comment payer" not in text


@pytest.mark.release
def test_every_kind_of_member_gets_the_right_wording_on_an_invoice_in_euros_and_its_credit_note(
    app: Application,
) -> None:
    members = create_debtors(app, currency="EUR")
    pay(app, members["Awa"], "120")

    ids = issue(app, *members.values(), taxation=Taxation.OUTSIDE)
    assert list_invoice_numbers(app) == [f"FAC-2027-000{rank}" for rank in range(1, 6)]
    letters = app.service(InvoicesService).prepare_invoices(ids)
    notes = credit_invoices(app, ids)

    assert_payment_wording(letters, members)
    assert_credit_note_wording(notes, members)

    # The recovery fee of 40 € is stated to organisations, not to individuals.
    for name in ("Écume", "Horizon", "Nuage"):
        for text in read_letter_texts(letters, members[name]):
            assert "40 €" in text
    for name in ("Awa", "Yann"):
        for text in read_letter_texts(letters, members[name]):
            assert "€" in text
            assert "40 €" not in text


@pytest.mark.release
def test_every_kind_of_member_gets_the_right_wording_on_an_invoice_in_francs_and_its_credit_note(
    app: Application,
) -> None:
    members = create_debtors(app, currency="XPF")
    settle(app, Territory.CALEDONIE, postcode="98800", city="Nouméa", phone="")
    pay(app, members["Awa"], "120")

    ids = issue(app, *members.values(), taxation=Taxation.NO_TGC)
    assert list_invoice_numbers(app) == [f"FAC-2027-000{rank}" for rank in range(1, 6)]
    letters = app.service(InvoicesService).prepare_invoices(ids)
    notes = credit_invoices(app, ids)

    assert_payment_wording(letters, members)
    assert_credit_note_wording(notes, members)

    # Nothing is in euros, not even the recovery fee of 40 €.
    for party_id in members.values():
        for text in read_letter_texts(letters, party_id):
            assert "€" not in text


def test_an_invoices_content_does_not_change_with_a_new_address_or_a_payment(
    app: Application, members: dict[str, int]
) -> None:
    party_id = members["Horizon"]
    ids = issue(app, party_id)
    before = read_letter_texts(app.service(InvoicesService).prepare_invoices(ids), party_id)

    version = app.members.member(party_id).version
    app.members.edit_member(EditMember(party_id=party_id, version=version, name="Autre nom", street="1 rue Neuve"))
    printed, email = read_letter_texts(app.service(InvoicesService).prepare_invoices(ids), party_id)
    assert printed.partition("Voici")[2] == before[0].partition("Voici")[2]
    assert email == before[1]
    assert "1 RUE NEUVE" in printed, "the envelope uses the current address"

    pay(app, party_id, "1200")
    later = read_letter_texts(app.service(InvoicesService).prepare_invoices(ids), party_id)
    for earlier, text in zip(before, later, strict=True):
        assert "acquittée" in text
        assert "Comment payer" not in text
        assert earlier[earlier.index("Émetteur") : earlier.index("Comment payer")] in text


def test_invoicing_a_due_again_after_its_payment_returns_the_same_invoice(
    app: Application, members: dict[str, int]
) -> None:
    party_id = members["Horizon"]
    ids = issue(app, party_id)
    pay(app, party_id, "1200")

    assert issue(app, party_id) == ids
    assert list_invoice_numbers(app) == ["FAC-2027-0001"]


def test_a_custom_letter_text_keeps_the_invoices_required_details(app: Application, members: dict[str, int]) -> None:
    letters = app.service(InvoicesService).prepare_invoices(issue(app, members["Écume"])).with_body("Bonjour.")
    for text in read_letter_texts(letters, members["Écume"]):
        assert "Émetteur" in text
        assert "Hors champ d’application de la TVA" in text


def test_an_invoiced_due_changes_only_after_a_credit_note(app: Application, members: dict[str, int]) -> None:
    (invoice,) = issue(app, members["Écume"])
    due = due_of(app, members["Écume"])

    with pytest.raises(InvoiceImmutableError, match="FAC-2027-0001"):
        app.dues.add_due_lines(AddDueLines(id=due.id, version=due.version, vat_rate=Decimal(20)))

    # Neither a credited invoice nor a credit note can be credited.
    note = app.service(InvoicesService).credit_invoice(CreditInvoice(id=invoice, reason="effectif"))
    for document_id in (invoice, note):
        with pytest.raises(InvoiceImmutableError):
            app.service(InvoicesService).credit_invoice(CreditInvoice(id=document_id, reason="encore"))

    set_due_amount(app, due, 300, "effectif")
    issue(app, members["Écume"])
    assert [(row.number, row.total, row.is_active) for row in app.service(InvoicesService).invoices().rows] == [
        ("FAC-2027-0001", 600, False),
        ("AV-2027-0001", 600, False),
        ("FAC-2027-0002", 300, True),
    ]

    for text in read_letter_texts(app.service(InvoicesService).prepare_invoices([invoice]), members["Écume"]):
        assert "Annulée par l’avoir AV-2027-0001" in text
        assert "régler" not in text


def test_undoing_credits_an_invoice_and_erases_no_number(app: Application, members: dict[str, int]) -> None:
    issue(app, members["Écume"], members["Awa"])

    # Declining the two credit notes leaves the invoices as they are.
    with answering(lambda question: "2 avoirs" in flat(question.proposed)), pytest.raises(NothingToUndoError):
        app.undo_log.undo()
    assert list_invoice_numbers(app) == ["FAC-2027-0001", "FAC-2027-0002"]

    app.undo_log.undo()
    assert list_invoice_numbers(app) == ["FAC-2027-0001", "FAC-2027-0002", "AV-2027-0001", "AV-2027-0002"]

    with pytest.raises(NothingToUndoError):
        app.undo_log.redo()


@pytest.mark.parametrize(("tax", "net"), [("vat-10", "545.45"), ("vat-5.5", "568.72")])
def test_an_invoice_can_use_a_reduced_vat_rate(app: Application, members: dict[str, int], tax: str, net: str) -> None:
    settle(app, siret=SIRET)

    issue(app, members["Écume"], taxation=Taxation(tax))

    assert app.service(InvoicesService).invoices().rows[0].net == Decimal(net)  # out of 600 with tax


def test_a_refused_invoice_issues_nothing_and_leaves_no_gap_in_the_numbers(
    app: Application, members: dict[str, int]
) -> None:
    # VAT needs a SIRET, and the TGC does not apply in this territory.
    with pytest.raises(CannotInvoiceError, match="SIRET"):
        issue(app, members["Écume"], taxation=Taxation.VAT)
    with pytest.raises(ValidationError):
        issue(app, members["Écume"], taxation=Taxation.TGC)

    # One debtor without an address stops the whole batch.
    version = app.members.member(members["Nuage"]).version
    app.members.edit_member(EditMember(party_id=members["Nuage"], version=version, street="", postcode="", city=""))
    with pytest.raises(CannotInvoiceError, match="Nuage IA"):
        issue(app, *members.values())

    # A cancelled due cannot be invoiced.
    due = due_of(app, members["Yann"])
    app.dues.cancel_dues([CancelDue(id=due.id, version=due.version, reason="erreur")])
    with pytest.raises(CannotInvoiceError, match="Yann"):
        issue(app, members["Yann"])

    # The refusals have used no number.
    issue(app, members["Écume"])
    assert list_invoice_numbers(app) == ["FAC-2027-0001"]


def test_no_invoice_is_issued_without_the_address_of_the_association(app: Application, members: dict[str, int]) -> None:
    settle(app, street="")
    with pytest.raises(CannotInvoiceError, match="siège"):
        issue(app, members["Awa"])


def test_tax_that_was_added_to_a_due_is_the_tax_of_its_invoice(app: Application, members: dict[str, int]) -> None:
    settle(app, siret=SIRET)
    due = due_of(app, members["Écume"])
    fee = {AdjustmentKind.ENTRY_FEE: Decimal(50)}
    app.dues.add_due_lines(AddDueLines(id=due.id, version=due.version, amounts=fee, vat_rate=Decimal(20)))
    with pytest.raises(ValidationError):
        issue(app, members["Écume"])

    issue(app, members["Écume"], taxation=Taxation.VAT)
    (row,) = app.service(InvoicesService).invoices().rows
    assert [amount for _text, amount in row.lines] == [600, 50]
    assert row.tax == 130  # 20 % of (600 + 50)

    # The tax follows a new amount.
    app.service(InvoicesService).credit_invoice(CreditInvoice(id=row.id, reason="moitié"))
    due = due_of(app, members["Écume"])
    set_due_amount(app, due, 360, "moitié")
    issue(app, members["Écume"], taxation=Taxation.VAT)
    reissued = app.service(InvoicesService).invoices().rows[-1]
    assert (reissued.net, reissued.tax) == (300, 60)


def test_a_queued_invoice_is_not_sent_once_it_is_credited(app: Application, members: dict[str, int]) -> None:
    ids = issue(app, members["Écume"])
    mailing = queue_email(app, app.service(InvoicesService).prepare_invoices(ids), members["Écume"])

    app.service(InvoicesService).credit_invoice(CreditInvoice(id=ids[0], reason="erreur"))
    assert app.outbox.claim_next_email(USER) is None
    assert [row.reply for row in app.outbox.messages(mailing)] == [StaleReason.OWED]


def test_crediting_an_invoice_that_waits_to_be_posted_gives_a_notice_and_its_letter_can_be_withdrawn(
    app: Application, members: dict[str, int]
) -> None:
    ids = issue(app, members["Écume"])
    mailing = queue_mailing(
        app, app.service(InvoicesService).prepare_invoices(ids), {members["Écume"]: (Channel.PAPER,)}, enclosures=[]
    )
    assert not app.outbox.find_stale_letters(mailing)

    commits: list[Changes] = []
    app.changes.subscribe(commits.append)
    app.service(InvoicesService).credit_invoice(CreditInvoice(id=ids[0], reason="erreur"))
    assert "à poster pour une facture annulée (FAC-2027-0001)." in flat(commits[0].notices[0])

    app.outbox.withdraw_letters(app.outbox.find_stale_letters(mailing))
    assert [row.state for row in app.outbox.messages(mailing)] == [MessageState.WITHDRAWN]


def test_an_invoice_printed_months_later_reads_the_same(
    app: Application, members: dict[str, int], clock: FixedClock
) -> None:
    ids = issue(app, members["Horizon"])
    before = read_letter_texts(app.service(InvoicesService).prepare_invoices(ids), members["Horizon"])
    clock.instant += timedelta(days=400)
    assert read_letter_texts(app.service(InvoicesService).prepare_invoices(ids), members["Horizon"]) == before


def print_invoice(app: Application, invoice_id: int, file: Path, *, is_updated: bool = False) -> str:
    app.service(InvoicesService).write_invoice(invoice_id, file, Progress(), is_updated=is_updated)
    return flat(extract_pdf_text(file.read_bytes()))


def test_invoices_sent_together_each_keep_the_look_of_their_issue(app: Application, members: dict[str, int]) -> None:
    invoice_ids = []
    for party_id, colour in zip(members.values(), (BURGUNDY, GREEN), strict=False):
        app.association.set_logo(draw_logo(colour))
        invoice_ids += issue(app, party_id)
    app.association.set_logo(None)

    letters = app.service(InvoicesService).prepare_invoices(invoice_ids)
    letters.prerender_attachments(letters.addressees, {letters.letter_key})
    colours = {}
    for reader in letters.addressees:
        (file,) = letters.build_enclosures(reader, {letters.letter_key})
        colours[reader.party_id] = list_printed_colours(file.content) & {BURGUNDY, GREEN}
    assert colours == dict(zip(members.values(), ({BURGUNDY}, {GREEN}), strict=False))


def test_an_invoice_is_printed_again_as_it_was_issued_or_on_demand_with_its_payments(
    app: Application, members: dict[str, int], tmp_path: Path
) -> None:
    (invoice_id,) = issue(app, members["Horizon"])
    file = tmp_path / "facture.pdf"
    before = print_invoice(app, invoice_id, file)

    pay(app, members["Horizon"], "1200")
    assert print_invoice(app, invoice_id, file) == before
    assert "acquittée" not in before
    assert "acquittée" in print_invoice(app, invoice_id, file, is_updated=True)


def test_an_invoice_that_was_sent_is_printed_again_byte_for_byte_until_it_is_cancelled(
    app: Application, members: dict[str, int], tmp_path: Path
) -> None:
    party_id = members["Écume"]
    file = tmp_path / "facture.pdf"
    (invoice_id,) = issue(app, party_id)
    queue_email(app, app.service(InvoicesService).prepare_invoices((invoice_id,)), party_id)
    (sent,) = accept_next_email(app)

    settle(app, street="2 rue Neuve")
    print_invoice(app, invoice_id, file)
    assert file.read_bytes() == sent

    app.service(InvoicesService).credit_invoice(CreditInvoice(id=invoice_id, reason="erreur"))
    assert "AV-2027-0001" in print_invoice(app, invoice_id, file)


def test_a_reminder_attaches_the_invoice_that_was_sent_until_it_is_credited(
    app: Application, members: dict[str, int], clock: FixedClock
) -> None:
    party_id = members["Écume"]
    assert "sent" not in [enclosure.key for enclosure in app.dues_letters.prepare_reminders().enclosures]

    ids = issue(app, party_id)
    queue_email(app, app.service(InvoicesService).prepare_invoices(ids), party_id)
    (invoice,) = accept_next_email(app)

    letters = app.dues_letters.prepare_reminders()
    assert [file.content for file in letters.build_attachments(addressee(letters, party_id), ["sent"])] == [invoice]
    assert letters.build_attachments(addressee(letters, members["Awa"]), ["sent"]) == ()
    assert letters.filter_printed_keys(["letter", "sent", "bank"]) == set()
    invoice_letters = app.service(InvoicesService).prepare_invoices(ids)
    assert addressee(invoice_letters, party_id).exclusion_reason is not None, "the invoice was already sent"

    app.service(InvoicesService).credit_invoice(CreditInvoice(id=ids[0], reason="erreur"))
    issue(app, party_id)
    assert "sent" not in [enclosure.key for enclosure in app.dues_letters.prepare_reminders().enclosures]

    app.outbox.send_copy(app.outbox.party_messages(party_id)[0].id, USER)
    clock.instant += timedelta(minutes=1)
    assert app.outbox.claim_next_email(USER) is None, "a copy of the credited invoice is not sent"


def test_a_reminder_does_not_mistake_another_attachment_for_the_invoice(
    app: Application, members: dict[str, int]
) -> None:
    letters = app.service(InvoicesService).prepare_invoices(issue(app, members["Écume"]))
    queue_mailing(app, letters, {members["Écume"]: (Channel.EMAIL,)}, enclosures=["bank"], sender=USER, held_s=0)
    accept_next_email(app)
    assert "sent" not in [enclosure.key for enclosure in app.dues_letters.prepare_reminders().enclosures]


def test_a_reminder_carries_the_call_and_on_demand_the_bank_details(app: Application, members: dict[str, int]) -> None:
    party_id = members["Horizon"]
    for year in (2027, 2026):
        queue_email(app, app.dues_letters.prepare_calls(year), party_id)
    later = accept_next_email(app)
    earlier = accept_next_email(app)

    letters = app.dues_letters.prepare_reminders()
    queue_email(app, letters, party_id)
    assert accept_next_email(app)[1:] == (*earlier, *later)

    (details,) = letters.build_attachments(addressee(letters, party_id), ["bank"])
    assert "Titulaire du compte ARVENNE NUM ASSOC IBAN FR76 9999" in flat(extract_pdf_text(details.content))


def test_each_recipient_of_a_letter_gets_her_own_membership_card(app: Application, members: dict[str, int]) -> None:
    letters = app.member_letters.build_letters(list(members.values()))
    assert [(enclosure.label, enclosure.is_selected) for enclosure in letters.enclosures][1:] == [
        ("Carte d’adhérent 2027", False),
    ]
    for recipient in letters.addressees:
        (card,) = letters.build_attachments(recipient, ["card"])
        assert recipient.name in flat(extract_pdf_text(card.content))
        assert recipient.number in flat(extract_pdf_text(card.content))


def test_an_invoiced_due_stays_protected_while_invoices_are_off(app: Application, members: dict[str, int]) -> None:
    issue(app, members["Écume"])
    app.association.set_feature_enabled("invoices", is_enabled=False)
    due = due_of(app, members["Écume"])
    with pytest.raises(InvoiceImmutableError, match=r"FAC-2027-0001.*Réglages › Fonctionnalités"):
        app.dues.add_due_lines(AddDueLines(id=due.id, version=due.version, vat_rate=Decimal(20)))


def test_another_amount_for_an_invoiced_due_announces_and_issues_its_credit_note(
    app: Application, members: dict[str, int]
) -> None:
    issue(app, members["Écume"])
    due = due_of(app, members["Écume"])
    command = SaveEnrolment(party_ids=(due.party_id,), year=due.year, amount=Decimal(300), reason="Geste")
    assert app.dues.quote_enrolment(command).needs_credit_note

    app.dues.save_enrolment(command)

    assert [row.remainder for row in app.service(InvoicesService).invoices().rows if row.is_active] == [300]


def test_cancelling_an_invoiced_due_issues_its_credit_note(app: Application, members: dict[str, int]) -> None:
    issue(app, members["Écume"])
    due = due_of(app, members["Écume"])
    seen = list[Changes]()
    app.store.changes.subscribe(seen.append)

    app.dues.cancel_dues([CancelDue(id=due.id, version=due.version, reason="Démission")])
    assert list_invoice_numbers(app) == ["FAC-2027-0001", "AV-2027-0001"]
    assert "AV-2027-0001" in " ".join(seen[0].notices)
    assert not seen[0].is_undoable


def credit_partly_paid_invoice(app: Application, party_id: int, *, is_still_owed: bool) -> tuple[int, int]:
    """Invoice 600 plus 120 of VAT, of which 200 are paid, and credit it. Return the ids of the due and the note."""
    settle(app, siret=SIRET)
    due = due_of(app, party_id)
    app.dues.add_due_lines(AddDueLines(id=due.id, version=due.version, vat_rate=Decimal(20)))
    pay(app, party_id, "200")
    (invoice,) = issue(app, party_id, taxation=Taxation.VAT)

    command = CreditInvoice(id=invoice, reason="Erreur", is_still_owed=is_still_owed)
    return due.id, app.service(InvoicesService).credit_invoice(command)


def test_a_credit_note_ends_the_debt_and_its_vat(app: Application, members: dict[str, int]) -> None:
    service = app.service(InvoicesService)
    due_id, note_id = credit_partly_paid_invoice(app, members["Écume"], is_still_owed=False)

    assert service.debts([due_id])[0].balance == 0
    assert sum_vat(app) == 0
    for text in read_letter_texts(service.prepare_invoices([note_id]), members["Écume"]):
        assert "nouvelle facture" not in text


def test_a_credit_note_keeps_a_debt_that_is_still_owed_and_its_vat(app: Application, members: dict[str, int]) -> None:
    service = app.service(InvoicesService)
    due_id, note_id = credit_partly_paid_invoice(app, members["Écume"], is_still_owed=True)

    assert service.debts([due_id])[0].balance == 600 + 120 - 200
    assert sum_vat(app) == 120
    for text in read_letter_texts(service.prepare_invoices([note_id]), members["Écume"]):
        assert "nouvelle facture" in text


def test_a_credit_note_states_no_balance_since_the_due_may_be_corrected_next(
    app: Application, members: dict[str, int]
) -> None:
    _due_id, note_id = credit_partly_paid_invoice(app, members["Écume"], is_still_owed=True)

    for text in read_letter_texts(app.service(InvoicesService).prepare_invoices([note_id]), members["Écume"]):
        assert "720,00" in text
        assert "520,00" not in text


def register_for_training(app: Application, **person: object) -> RegistrationRow:
    day = app.today + timedelta(days=9)
    hours = {"starts_on": day, "starts": time(9), "ends_on": day, "ends": time(17)}
    prices = {"member_price": Decimal(300), "guest_price": Decimal(450)}
    event_id = app.events.create_event(CreateEvent(title="Formation IA", kind=EventKind.TRAINING, **hours, **prices))
    app.events.register(RegisterParticipant(event_id=event_id, name="Luc Roy", **person))
    return app.events.registrations(event_id)[0]


def test_a_training_is_invoiced_to_the_company_and_credited_when_withdrawn(
    app: Application, members: dict[str, int]
) -> None:
    settle(app, siret=SIRET)
    service = app.service(InvoicesService)
    place = register_for_training(app, organisation_id=members["Écume"])
    with app.store.write("Sample") as unit:
        unit.load(Party, members["Écume"]).siret = "73282932000074"

    letters = service.prepare_invoices(
        service.issue_invoices(IssueInvoices(due_ids=(place.receivable_id,), taxation=Taxation.VAT))
    )

    for text in read_letter_texts(letters, members["Écume"]):
        assert "Formation IA – Luc Roy, 10 juin 2027" in text
        assert "250,00 €" in text  # the member price without VAT: 300 / 1.2
        assert "cotisation" not in text.lower()
    assert b"20270610" in letters.build_factur_x(letters.addressees[0])

    # The price of the invoiced place cannot rise.
    dearer = EditRegistration(
        registration_id=place.id, version=place.version, name=place.name, organisation_name="Écume", price=Decimal(500)
    )
    with pytest.raises(InvoiceImmutableError):
        app.tickets.edit_registration(dearer)

    app.events.cancel_registration(place.id)
    assert list_invoice_numbers(app) == ["FAC-2027-0001", "AV-2027-0001"]
    assert service.debts([place.receivable_id])[0].balance == 0


@pytest.mark.parametrize(("agrees", "owed", "paper_count"), [(False, 300, 1), (True, 280, 2)])
def test_an_invoiced_ticket_takes_a_new_price_only_if_confirmed(
    app: Application, members: dict[str, int], agrees: bool, owed: int, paper_count: int
) -> None:
    place = register_for_training(app, organisation_id=members["Écume"])
    prices = {"kind": EventKind.TRAINING, "member_price": Decimal(300), "guest_price": Decimal(300)}
    app.events.edit_event(edited(app, place.event_id, **prices))
    command = IssueInvoices(due_ids=(place.receivable_id,), taxation=Taxation.EXEMPT_TRAINING)
    app.service(InvoicesService).issue_invoices(command)

    prices |= {"member_price": Decimal(280), "guest_price": Decimal(280)}
    with answering(lambda question: agrees and not question.needs_consent):
        app.events.edit_event(edited(app, place.event_id, **prices))
    assert app.events.registrations(place.event_id)[0].left == owed
    assert len(list_invoice_numbers(app)) == paper_count


def test_a_credited_ticket_still_owes_nothing_once_its_registration_is_cancelled(
    app: Application, members: dict[str, int]
) -> None:
    service = app.service(InvoicesService)
    place = register_for_training(app, organisation_id=members["Écume"])
    (invoice,) = service.issue_invoices(
        IssueInvoices(due_ids=(place.receivable_id,), taxation=Taxation.EXEMPT_TRAINING)
    )

    service.credit_invoice(CreditInvoice(id=invoice, reason="Offert", is_still_owed=False))
    assert app.events.registrations(place.event_id)[0].left == 0

    app.events.cancel_registration(place.id)
    assert app.events.registrations(place.event_id)[0].left == 0


@pytest.mark.usefixtures("members")
def test_a_debtor_without_a_record_cannot_be_invoiced(app: Application) -> None:
    command = IssueInvoices(due_ids=(register_for_training(app).receivable_id,), taxation=Taxation.OUTSIDE)
    with pytest.raises(CannotInvoiceError, match="Luc Roy"):
        app.service(InvoicesService).issue_invoices(command)


def test_a_sale_is_invoiced_to_the_record_that_has_the_name_of_its_debtor(
    app: Application, members: dict[str, int]
) -> None:
    category = next(row for row in app.ledger.categories() if row.key is CategoryKey.SPONSORING)
    sale = SaveReceivable(
        called_on=app.today, amount=Decimal(800), category_id=category.id, description="Bannière", counterparty="ecume"
    )
    service = app.service(InvoicesService)

    ids = service.issue_invoices(IssueInvoices(due_ids=(app.ledger.save_receivable(sale),), taxation=Taxation.OUTSIDE))
    for text in read_letter_texts(service.prepare_invoices(ids), members["Écume"]):
        assert "Bannière" in text
        assert "800,00 €" in text


@pytest.mark.parametrize("kind", PartyKind)
@pytest.mark.usefixtures("members")
def test_a_non_member_is_invoiced_at_the_typed_address_and_is_not_late_before_the_invoices_due_date(
    app: Application, kind: PartyKind
) -> None:
    category = next(row for row in app.ledger.categories() if row.key is CategoryKey.SPONSORING)
    called_on = app.today - timedelta(days=60)
    service = app.service(InvoicesService)
    sale = SaveReceivable(
        called_on=called_on,
        amount=Decimal(800),
        category_id=category.id,
        description="Logo Sylva",
        counterparty="Sylva",
    )
    id_ = app.ledger.save_receivable(sale)

    debtor = SaveDebtor(kind=kind, street="2 rue du Port", postcode="79000", city="Niort")
    ids = service.issue_invoices(IssueInvoices(due_ids=(id_,), taxation=Taxation.OUTSIDE, debtor=debtor))

    (debt,) = service.debts([id_])
    assert debt.non_member.street == "2 rue du Port"
    for text in read_letter_texts(service.prepare_invoices(ids), debt.party_id):
        assert "Sylva, 2 rue du Port, 79000 Niort" in text
    with app.store.read() as unit:
        assert [(row.due_on, row.overdue) for row in load_other_debts(unit.session, app.today)] == [(app.today, 0)]

    # A credit note brings back the first due date.
    service.credit_invoice(CreditInvoice(id=ids[0], reason="Erreur"))
    assert app.ledger.receivables(ReceivableFilter(ids=(id_,)))[0].due_on == called_on


@pytest.mark.parametrize("year", [2026, 2027])
def test_an_invoice_names_the_activities_and_the_discount_in_its_amount(app: Application, year: int) -> None:
    create_club(app)
    app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    anne = add_person(app, "Anne Roy", discount=Discount(percent=10, reason="Chômage"))
    with app.store.write("Sample") as unit:
        for record in (unit.get(Association, 1), unit.get(Party, anne)):
            record.street = "1 rue Haute"
            record.postcode = "63000"
            record.city = "Clermont-Ferrand"

    app.dues.record_payment(RecordPayment(party_id=anne, paid_on=app.today, amount=Decimal(36)))
    with answering(lambda _question: True):
        app.members.bulk_change(BulkChange(party_ids=(anne,), add_activity_ids=(app.dues.activities()[0].activity_id,)))
    app.dues.enrol([anne], 2027)

    due_ids = tuple(due.id for due in app.dues.member_dues(anne) if due.year == year)
    service = app.service(InvoicesService)
    service.issue_invoices(IssueInvoices(due_ids=due_ids, taxation=Taxation.OUTSIDE))

    ((text, amount),) = service.invoices().rows[0].lines
    assert text.endswith(f"(COT-{year}-0001) – avec Piano – après réduction")
    assert amount == 171  # (40 of dues + 150 of piano) less 10 %
    assert app.ledger.report(2026, AccountingBasis.ACCRUAL).income == 171, "the next season is not accrued"


def register_for_two_days(app: Application, *people: dict[str, object]) -> list[RegistrationRow]:
    hours = {"starts_on": app.today, "starts": time(9), "ends_on": app.today + timedelta(days=1), "ends": time(17)}
    prices = {"member_price": Decimal(100), "guest_price": Decimal(100)}
    event_id = app.events.create_event(CreateEvent(title="Stage", kind=EventKind.TRAINING, **hours, **prices))
    for name, person in zip(("Ana Bru", "Luc Roy", "Zoé Vidal"), people, strict=False):
        app.events.register(RegisterParticipant(event_id=event_id, name=name, **person))
    return list(app.events.registrations(event_id))


def invoice_place(app: Application, place: RegistrationRow, debtor: SaveDebtor | None = None) -> InvoiceRow:
    service = app.service(InvoicesService)
    service.issue_invoices(IssueInvoices(due_ids=(place.receivable_id,), taxation=Taxation.VAT, debtor=debtor))
    return service.invoices().rows[-1]


def test_colleagues_share_an_invoice_that_is_lowered_when_one_withdraws(
    app: Application, members: dict[str, int]
) -> None:
    settle(app, siret=SIRET)
    service = app.service(InvoicesService)
    register_for_training(app, organisation_id=members["Écume"])
    ana, luc, _zoe = register_for_two_days(
        app, *({"organisation_id": members[name]} for name in ("Écume", "Écume", "Nuage"))
    )

    invoice = invoice_place(app, luc)
    assert invoice.receivable_ids == (ana.receivable_id, luc.receivable_id)
    assert invoice.total == 200
    assert invoice.tax == Decimal("33.33")  # 200 - 200 / 1.2
    assert sum_vat(app) == Decimal("33.33")
    assert flat(invoice.lines[1][0]).startswith("Stage – Luc Roy, du 1er juin 2027 au 2 juin 2027")
    assert invoice_place(app, ana) == invoice

    # The price of a place cannot rise while it is invoiced.
    dearer = EditRegistration(
        registration_id=luc.id, version=luc.version, name=luc.name, organisation_name="Écume", price=Decimal(500)
    )
    with pytest.raises(InvoiceImmutableError):
        app.tickets.edit_registration(dearer)

    # Ana's withdrawal credits her place, and Luc's stays on the invoice.
    commits: list[Changes] = []
    app.changes.subscribe(commits.append)
    app.events.cancel_registration(ana.id)
    assert "réduite par l’avoir AV-2027-0001" in flat(" ".join(commits[0].notices))
    assert [(row.signed_total, row.debt.balance) for row in service.listed_invoices()] == [(-100, 0), (200, 100)]

    assert invoice_place(app, luc).remainder == 100
    assert sum_vat(app) == Decimal("16.67")


@pytest.mark.usefixtures("members")
def test_guests_of_one_firm_share_an_invoice_whose_credit_note_ends_both_debts(app: Application) -> None:
    settle(app, siret=SIRET)
    service = app.service(InvoicesService)
    ana, _luc = register_for_two_days(app, {"organisation_name": "Sylva"}, {"organisation_name": "SYLVA"})

    invoice = invoice_place(app, ana, SaveDebtor(street="2 rue du Port", postcode="79000", city="Niort"))
    for text in read_letter_texts(service.prepare_invoices([invoice.id]), invoice.party_id):
        assert "200,00 €" in text
        assert "adhérent" not in text.lower()

    service.credit_invoice(CreditInvoice(id=invoice.id, reason="Offert", is_still_owed=False))
    assert [place.left for place in app.events.registrations(ana.event_id)] == [0, 0]
    assert sum_vat(app) == 0


def test_a_club_sends_an_invoice_to_somebody_who_owes_no_dues(app: Application) -> None:
    create_club(app)
    app.association.set_feature_enabled("invoices", is_enabled=True)
    add_invoicing_details(app)
    debtor = SaveDebtor(street="2 rue du Port", postcode="79000", city="Niort", email="luc@example.org")
    invoice = invoice_place(app, register_for_training(app), debtor)
    queue_email(app, app.service(InvoicesService).prepare_invoices([invoice.id]), invoice.party_id)
    assert accept_next_email(app)


def test_no_invoice_or_receipt_asks_for_what_held_cheques_cover(
    app: Application, members: dict[str, int], tmp_path: Path
) -> None:
    service = app.service(InvoicesService)
    party_id = members["Écume"]
    later = app.today + timedelta(days=30)
    pay(app, party_id, "100", paid_on=app.today)
    payment_id = app.dues.payments()[0].id
    pay(app, party_id, str(due_of(app, party_id).balance - 70), method="cheque", deposit_from=later)
    ids = issue(app, party_id)
    for text in read_letter_texts(app.dues_letters.prepare_receipts([payment_id]), party_id):
        assert "Il reste 70,00 € à régler" in text

    pay(app, party_id, "70", method="cheque", deposit_from=later)
    assert "le reste, soit 70,00 €" in print_invoice(app, ids[0], tmp_path / "as issued.pdf")
    for text in read_letter_texts(service.prepare_invoices(ids), party_id):
        assert "Elle sera acquittée à l’encaissement" in text
        assert "Comment payer" not in text


@pytest.mark.release
def test_full_export_holds_the_invoices_when_their_feature_is_off(
    app: Application, members: dict[str, int], tmp_path: Path
) -> None:
    (invoice_id,) = issue(app, members["Horizon"])
    invoice = print_invoice(app, invoice_id, tmp_path / "invoice.pdf")
    app.association.set_feature_enabled("invoices", False)

    app.service(FullExportService).write_archive(tmp_path / "export.zip")

    with ZipFile(tmp_path / "export.zip") as archive:
        (name,) = (name for name in archive.namelist() if name.startswith("Factures/"))
        assert flat(extract_pdf_text(archive.read(name))) == invoice
        assert any(name.startswith("Comptes/") and "Factures" in name for name in archive.namelist())
