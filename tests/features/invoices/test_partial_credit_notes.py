"""Test the credit notes that lower an invoice by a sum or by one of its places."""

from datetime import date, time, timedelta
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import OperationCancelledError, ValidationError
from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.dues.commands import AddDueLines, RecordPayment, SaveEnrolment
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.events.commands.tickets import EditRegistration
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.rules.events import EventKind
from secretariat.features.events.ui.shared.event_text import format_prices
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices, LowerInvoice
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.queries.allocations import load_credits
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.entries import TargetKind
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import AccountingBasis, AdjustmentKind, CategoryKey
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.members.rules.discounts import Discount
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.dues_letters_sample import create_debtors, pay, read_letter_texts
from tests.helpers.services.events import edited
from tests.helpers.services.grants import category_id
from tests.helpers.services.invoices import SIRET, due_of, issue, settle

pytestmark = pytest.mark.both_databases


@pytest.fixture
def members(app: Application) -> dict[str, int]:
    party_ids = create_debtors(app)
    settle(app, siret=SIRET)
    return party_ids


@pytest.fixture
def places(app: Application, members: dict[str, int]) -> list[RegistrationRow]:
    """Return three places of 120 each, which are on the first invoice, with VAT."""
    day = date(2027, 6, 10)
    hours = {"starts_on": day, "starts": time(9), "ends_on": day, "ends": time(17)}
    prices = {"member_price": Decimal(120), "guest_price": Decimal(120)}
    event_id = app.events.create_event(CreateEvent(title="Atelier IA", kind=EventKind.TRAINING, **hours, **prices))
    for name in ("Ana Roy", "Bea Roy", "Luc Roy"):
        app.events.register(RegisterParticipant(event_id=event_id, name=name, organisation_id=members["Écume"]))

    rows = list(app.events.registrations(event_id))
    app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=(rows[0].receivable_id,), taxation=Taxation.VAT))
    return rows


def list_documents(app: Application) -> tuple[InvoiceRow, ...]:
    return app.service(InvoicesService).invoices().rows


def lower(app: Application, amount: int | None = None, place: RegistrationRow | None = None) -> int:
    """Lower the first invoice."""
    command = LowerInvoice(
        id=list_documents(app)[0].id,
        amount=None if amount is None else Decimal(amount),
        receivable_id=place.receivable_id if place else None,
        reason="Geste commercial",
    )
    return app.service(InvoicesService).lower_invoice(command)


def read_vat(app: Application, basis: AccountingBasis, on: date) -> Decimal:
    with app.store.read() as unit:
        return -sum(entry.sum_postings(TargetKind.VAT) for entry in load_entries(unit.session, basis, on))


def read_advance(app: Application, party_id: int) -> Decimal:
    with app.store.read() as unit:
        return sum(credit.amount for credit in load_credits(unit.session, [party_id]).get(party_id, ()))


def read_letter(app: Application, invoice_id: int) -> str:
    letters = app.service(InvoicesService).prepare_invoices([invoice_id])
    printed, _email = read_letter_texts(letters, letters.addressees[0].party_id)
    return printed


@pytest.mark.parametrize("basis", AccountingBasis)
def test_a_partial_note_lowers_the_debt_and_its_vat_from_its_day(
    app: Application, clock: FixedClock, members: dict[str, int], basis: AccountingBasis
) -> None:
    issue(app, members["Écume"], taxation=Taxation.VAT)
    pay(app, members["Écume"], "600")
    issued_on = app.today
    clock.instant += timedelta(days=10)

    lower(app, 120)

    invoice, note = list_documents(app)
    assert (invoice.is_active, invoice.total, invoice.remainder) == (True, 600, 480)
    assert (note.number, note.lowers, note.cancels, note.net, note.tax) == ("AV-2027-0001", invoice.number, "", 100, 20)
    assert [app.dues.member_dues(members["Écume"], on)[0].called for on in (issued_on, app.today)] == [600, 480]
    assert [read_vat(app, basis, on) for on in (issued_on, app.today)] == [100, 80]
    assert read_advance(app, members["Écume"]) == 120


def test_the_accountants_journal_books_a_partial_note_under_its_number(
    app: Application, clock: FixedClock, members: dict[str, int]
) -> None:
    app.ledger.set_basis(AccountingBasis.ACCRUAL)
    issue(app, members["Écume"], taxation=Taxation.VAT)
    clock.instant += timedelta(days=10)
    lower(app, 120)

    accounts = app.closing.accounts(AccountingPeriod(date(2027, 1, 1), date(2027, 12, 31)))

    (entry,) = (entry for entry in accounts.entries if entry.piece == "AV-2027-0001")
    assert (entry.on, sorted(line.amount for line in entry.lines)) == (app.today, [-120, 20, 100])


def test_the_letters_give_the_reason_and_ask_only_for_the_rest(app: Application, members: dict[str, int]) -> None:
    (invoice_id,) = issue(app, members["Écume"], taxation=Taxation.VAT)

    note = read_letter(app, lower(app, 120))

    assert "en déduction de notre facture FAC-2027-0001" in note
    assert "Geste commercial" in note
    assert note.count("Avoir AV-2027-0001") == 2  # as its subject, and above the parties
    assert "régler 480,00" in read_letter(app, invoice_id)


def test_a_later_cancellation_credits_only_the_remainder(app: Application, members: dict[str, int]) -> None:
    (invoice_id,) = issue(app, members["Écume"], taxation=Taxation.VAT)
    lower(app, 100)
    lower(app, 7)

    app.service(InvoicesService).credit_invoice(CreditInvoice(id=invoice_id, reason="Erreur"))

    invoice, *notes = list_documents(app)
    assert [note.total for note in notes] == [100, 7, 493]
    assert sum(note.tax for note in notes) == invoice.tax
    assert sum(amount for _text, amount in notes[-1].lines) == notes[-1].net
    assert due_of(app, members["Écume"]).called == 493


@pytest.mark.parametrize("amount", [0, -5, 600, 601])
def test_a_partial_note_must_take_something_and_leave_something(
    app: Application, members: dict[str, int], amount: int
) -> None:
    issue(app, members["Écume"])

    with pytest.raises(ValidationError):
        lower(app, amount)

    assert len(list_documents(app)) == 1


def test_lowering_an_invoiced_due_offers_a_partial_note(app: Application, members: dict[str, int]) -> None:
    issue(app, members["Écume"])
    questions: list[ActionQuestion] = []

    with answering(lambda question: questions.append(question) or True), pytest.raises(OperationCancelledError):
        set_due_amount(app, due_of(app, members["Écume"]), 450, "Départ de deux salariés")
    set_due_amount(app, due_of(app, members["Écume"]), 450, "Départ de deux salariés")

    assert "avoir partiel" in questions[0].title
    assert "150,00" in questions[0].text
    _invoice, note = list_documents(app)
    assert (note.number, note.lowers, note.total) == ("AV-2027-0001", "FAC-2027-0001", 150)
    assert note.reason == "Départ de deux salariés"


def test_a_reduction_added_to_an_invoiced_due_issues_a_partial_note(app: Application, members: dict[str, int]) -> None:
    issue(app, members["Écume"])
    due = due_of(app, members["Écume"])

    amounts = {AdjustmentKind.REDUCTION: Decimal(50)}
    app.dues.add_due_lines(AddDueLines(id=due.id, version=due.version, amounts=amounts, reason="Geste"))

    assert list_documents(app)[0].remainder == due_of(app, members["Écume"]).called == 550


@pytest.mark.parametrize(("name", "is_printed"), [("Écume", True), ("Awa", False)])
def test_a_credit_note_gives_the_reason_typed_for_a_discount_unless_it_is_a_persons(
    app: Application, members: dict[str, int], name: str, is_printed: bool
) -> None:
    issue(app, members[name])

    edit = EnrolmentEdit(discount=Discount(percent=10, reason="Difficultés", year=2027))
    app.dues.save_enrolment(SaveEnrolment(year=2027, party_ids=(members[name],), edit=edit))

    assert list_documents(app)[-1].reason == ("Difficultés" if is_printed else "Inscription modifiée")


def test_the_money_of_a_credited_place_pays_the_rest_of_its_invoice_then_becomes_an_advance(
    app: Application, members: dict[str, int], places: list[RegistrationRow]
) -> None:
    pay(app, members["Écume"], "600")
    allocation = dict(zip((place.receivable_id for place in places), map(Decimal, (120, 120, 70)), strict=True))
    app.dues.record_payment(
        RecordPayment(party_id=members["Écume"], amount=Decimal(310), paid_on=app.today, allocation=allocation)
    )

    lower(app, place=places[0])

    invoice, note = list_documents(app)
    assert (note.receivable_ids, note.total, invoice.remainder) == ((places[0].receivable_id,), 120, 240)
    assert places[0].name in note.lines[0][0]
    assert [place.paid for place in app.events.registrations(places[0].event_id)] == [0, 120, 120]
    assert read_advance(app, members["Écume"]) == 70


def test_a_sum_is_shared_between_the_places(app: Application, places: list[RegistrationRow]) -> None:
    lower(app, 100)

    assert [str(share.total) for share in list_documents(app)[-1].shares] == ["33.33", "33.34", "33.33"]
    assert app.service(InvoicesService).listed_invoices()[-1].debt.amount == 260


def test_a_cancelled_registration_leaves_the_other_places_on_their_invoice(
    app: Application, places: list[RegistrationRow]
) -> None:
    app.events.cancel_registration(places[1].id)

    invoice, note = list_documents(app)
    assert (invoice.is_active, invoice.remainder, note.total) == (True, 240, 120)
    invoiced = {place.id for place in app.events.registrations(places[0].event_id) if place.is_invoiced}
    assert invoiced == {places[0].id, places[2].id}
    assert read_vat(app, AccountingBasis.ACCRUAL, date(2027, 12, 31)) == 40


def set_price(app: Application, place: RegistrationRow, price: int) -> None:
    (row,) = (row for row in app.events.registrations(place.event_id) if row.id == place.id)
    app.tickets.edit_registration(
        EditRegistration(
            registration_id=row.id, version=row.version, name=row.name, organisation_name="Écume", price=Decimal(price)
        )
    )


def test_a_lower_price_typed_for_a_place_lowers_its_invoice_from_that_day(
    app: Application, places: list[RegistrationRow], clock: FixedClock
) -> None:
    clock.instant += timedelta(days=400)

    set_price(app, places[1], 90)

    invoice, note = list_documents(app)
    assert (invoice.remainder, note.total, note.reason) == (330, 30, "Prix modifié")
    assert [place.left for place in app.events.registrations(places[0].event_id)] == [120, 90, 120]
    assert [read_vat(app, AccountingBasis.ACCRUAL, day) for day in (app.today - timedelta(1), app.today)] == [60, 55]


def test_a_lower_price_credits_only_what_an_earlier_note_left(app: Application, places: list[RegistrationRow]) -> None:
    lower(app, 20, places[0])

    set_price(app, places[0], 90)

    assert [row.total for row in list_documents(app)] == [360, 20, 10]
    assert app.events.registrations(places[0].event_id)[0].left == 90


def test_the_price_of_an_invoiced_place_stays_if_the_note_is_refused(
    app: Application, places: list[RegistrationRow]
) -> None:
    with answering(lambda question: question.needs_consent), pytest.raises(OperationCancelledError):
        set_price(app, places[0], 90)

    assert len(list_documents(app)) == 1
    assert app.events.registrations(places[0].event_id)[0].price == 120


@pytest.mark.parametrize(("price", "credited", "is_active"), [(90, 90, True), (150, 360, False)])
def test_a_new_price_of_an_event_cancels_an_invoice_only_if_it_is_higher(
    app: Application, places: list[RegistrationRow], price: int, credited: int, is_active: bool
) -> None:
    prices = {"member_price": Decimal(price), "guest_price": Decimal(price)}
    with answering(lambda question: not question.needs_consent):
        app.events.edit_event(edited(app, places[0].event_id, kind=EventKind.TRAINING, **prices))

    invoice, note = list_documents(app)
    assert (note.total, invoice.is_active) == (credited, is_active)
    assert [place.left for place in app.events.registrations(places[0].event_id)] == [price] * 3


def test_a_cancelled_event_gives_an_invoice_one_credit_note(app: Application, places: list[RegistrationRow]) -> None:
    app.events.cancel_event(places[0].event_id)

    invoice, note = list_documents(app)
    assert (note.cancels, note.lowers, note.total, note.lines) == (invoice.number, "", 360, invoice.lines)


def test_the_result_shown_on_an_event_leaves_out_the_tax(
    app: Application, members: dict[str, int], places: list[RegistrationRow]
) -> None:
    event_id = places[0].event_id
    paid = Decimal(120)
    allocation = dict.fromkeys(filter(None, [places[0].receivable_id]), paid)
    app.dues.record_payment(
        RecordPayment(party_id=members["Écume"], amount=paid, paid_on=app.today, allocation=allocation)
    )
    rent = SplitDraft(Decimal(-30), category_id=category_id(app, CategoryKey.RENT), event_id=event_id)
    app.ledger.save_transaction(SaveTransaction(paid_on=app.today, splits=(rent,)))

    text = flat(format_prices(app.events.detail(event_id)))

    assert text.endswith("résultat à ce jour 70,00 € · résultat prévu 270,00 €")


def test_a_reminder_names_the_credit_note_that_lowers_its_invoice(app: Application, members: dict[str, int]) -> None:
    issue(app, members["Écume"])
    lower(app, 40)
    for text in read_letter_texts(app.dues_letters.prepare_reminders([members["Écume"]]), members["Écume"]):
        assert "AV-2027-0001" in text
