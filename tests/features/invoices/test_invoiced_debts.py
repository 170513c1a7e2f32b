"""Test how invoiced debts meet other actions: cancelling, excusing, reminding, leaving, undoing and closing."""

import sys
from contextlib import closing
from datetime import date, time, timedelta
from decimal import Decimal
from io import BytesIO
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.bootstrap import open_association
from secretariat.core.clock import FixedClock
from secretariat.core.errors import OperationCancelledError
from secretariat.core.locale_formatting import format_money
from secretariat.core.questions import ActionQuestion, answering
from secretariat.core.workstation_settings import Settings
from secretariat.db.change_feed import Changes
from secretariat.features.association.models import Association
from secretariat.features.dues.commands import CancelDue, SaveEnrolment
from secretariat.features.dues.rules.settlement import MIN_PAYMENT_TERM, DuesStatus
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.events.models import Event
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.rules.events import EventKind, RegistrationState
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.queries.financial_report import load_financial_report
from secretariat.features.ledger.report_text import describe_basis
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import AccountingBasis
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.members.commands import ChangeState, CorrectDeparture
from secretariat.features.members.rules.members import State
from secretariat.features.merge.commands import MergeRecords
from tests.helpers.cli.runner import Run
from tests.helpers.club import create_club
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.families import add_person
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.accounting_sample import add_invoicing_details
from tests.helpers.services.dues_letters_sample import create_debtors, pay, read_letter_texts
from tests.helpers.services.dues_sample import find_parties_to_remind
from tests.helpers.services.headcounts import correct_headcount
from tests.helpers.services.invoices import SIRET, due_of, issue, settle

pytestmark = pytest.mark.both_databases


@pytest.fixture
def members(app: Application) -> dict[str, int]:
    return create_debtors(app)


def list_numbers(app: Application) -> list[str]:
    return [row.number for row in app.service(InvoicesService).invoices().rows]


def register(
    app: Application, firm_id: int, kind: EventKind = EventKind.TRAINING, *, is_invoiced: bool = True
) -> RegistrationRow:
    """Register somebody of a firm for an event of 10 June, whose only place costs 300."""
    day = date(2027, 6, 10)
    hours = {"starts_on": day, "starts": time(9), "ends_on": day, "ends": time(17)}
    prices = {"member_price": Decimal(300), "guest_price": Decimal(300)}
    event_id = app.events.create_event(CreateEvent(title="Atelier IA", kind=kind, capacity=1, **hours, **prices))
    app.events.register(RegisterParticipant(event_id=event_id, name="Luc Roy", organisation_id=firm_id))

    (place,) = app.events.registrations(event_id)
    if is_invoiced:
        app.service(InvoicesService).issue_invoices(
            IssueInvoices(due_ids=(place.receivable_id,), taxation=Taxation.OUTSIDE)
        )
    return app.events.registrations(event_id)[0]


def collect_changes(app: Application) -> list[Changes]:
    seen: list[Changes] = []
    app.store.changes.subscribe(seen.append)
    return seen


def test_declining_the_credit_note_keeps_the_invoice_and_the_registration(
    app: Application, members: dict[str, int]
) -> None:
    place = register(app, members["Écume"])

    with answering(lambda _question: True), pytest.raises(OperationCancelledError):
        app.events.cancel_registration(place.id)

    assert app.events.registrations(place.event_id)[0] == place
    assert list_numbers(app) == ["FAC-2027-0001"]


def test_cancelling_an_invoiced_registration_issues_a_credit_note(app: Application, members: dict[str, int]) -> None:
    place = register(app, members["Écume"])

    app.events.cancel_registration(place.id)

    assert list_numbers(app) == ["FAC-2027-0001", "AV-2027-0001"]


def test_the_question_on_a_credit_note_puts_no_answer_forward_whatever_the_action(
    app: Application, members: dict[str, int]
) -> None:
    place = register(app, members["Écume"])
    issue(app, members["Horizon"])
    questions: list[ActionQuestion] = []

    with answering(lambda question: bool(questions.append(question))):
        app.events.cancel_registration(place.id)
        correct_headcount(app, members["Horizon"], 60)

    assert [question.has_default for question in questions] == [False, False]


def test_cancelling_several_invoiced_dues_asks_once_and_names_each_invoice_with_its_total(
    app: Application, members: dict[str, int]
) -> None:
    issue(app, members["Écume"], members["Awa"])
    invoices = app.service(InvoicesService).invoices().rows
    dues = [due_of(app, members[name]) for name in ("Écume", "Awa")]
    questions: list[ActionQuestion] = []

    def accept_proposal(question: ActionQuestion) -> bool:
        questions.append(question)
        return False  # True would choose the alternative

    with answering(accept_proposal):
        app.dues.cancel_dues([CancelDue(id=due.id, version=due.version, reason="Erreur") for due in dues])

    (question,) = questions
    for invoice in invoices:
        assert f"{invoice.number} · {invoice.name} · {invoice.total:.0f},00 €" in flat(question.text)


@pytest.fixture
def invoiced_demo(run: Run, demo: Path) -> Path:
    """Return a demonstration whose last action issued an invoice, so that undoing it takes a credit note."""
    assert run("--db", demo, "invoices", "issue", "COT-2026-0020", "--tax", "outside").code == 0
    return demo


def count_credit_notes(file: Path) -> int:
    app = open_association(file, Settings())
    with closing(app.store):
        return len([row for row in app.service(InvoicesService).invoices().rows if row.cancels])


def test_undoing_an_invoice_from_a_script_issues_a_credit_note_only_with_yes(run: Run, invoiced_demo: Path) -> None:
    before = count_credit_notes(invoiced_demo)

    refused = run("--db", invoiced_demo, "undo")
    assert refused.code == 1
    assert "FAC-" in refused.err
    assert "--yes" in refused.err
    assert count_credit_notes(invoiced_demo) == before

    assert run("--yes", "--db", invoiced_demo, "undo").code == 0
    assert count_credit_notes(invoiced_demo) == before + 1


def test_undoing_an_invoice_in_a_terminal_issues_a_credit_note_only_if_the_user_agrees(
    run: Run, invoiced_demo: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    before = count_credit_notes(invoiced_demo)
    monkeypatch.setattr(sys.stdin, "isatty", lambda: True)

    monkeypatch.setattr("builtins.input", lambda: "2")  # the choice that declines
    assert run("--db", invoiced_demo, "undo").code == 1
    assert count_credit_notes(invoiced_demo) == before

    monkeypatch.setattr("builtins.input", lambda: "1")  # the choice that agrees
    assert run("--db", invoiced_demo, "undo").code == 0
    assert count_credit_notes(invoiced_demo) == before + 1


@pytest.mark.parametrize(
    ("kind", "is_invoiced"),
    [
        pytest.param(EventKind.TRAINING, True, id="invoiced training"),
        pytest.param(EventKind.TRAINING, False, id="training without invoice"),
        pytest.param(EventKind.OTHER, True, id="other invoiced event"),
    ],
)
def test_excusing_leaves_a_training_or_an_invoiced_place_owed(
    app: Application, members: dict[str, int], kind: EventKind, is_invoiced: bool
) -> None:
    place = register(app, members["Écume"], kind, is_invoiced=is_invoiced)
    seen = collect_changes(app)

    app.events.mark_registration(place.id, RegistrationState.EXCUSED)

    assert app.events.registrations(place.event_id)[0].left == 300
    assert "AV-2027-0001" not in list_numbers(app)
    assert "reste à payer" in " ".join(seen[0].notices)

    # Undoing the excuse does not charge the place a second time.
    app.undo()
    assert app.events.registrations(place.event_id)[0].left == 300


def test_excusing_cancels_the_debt_for_another_event_without_invoice_until_undone(
    app: Application, members: dict[str, int]
) -> None:
    place = register(app, members["Écume"], EventKind.OTHER, is_invoiced=False)
    seen = collect_changes(app)

    app.events.mark_registration(place.id, RegistrationState.EXCUSED)

    assert app.events.registrations(place.event_id)[0].left == 0
    assert "AV-2027-0001" not in list_numbers(app)
    assert "reste à payer" not in " ".join(seen[0].notices)

    app.undo()
    assert app.events.registrations(place.event_id)[0].left == 300


def test_somebody_excused_from_the_waiting_list_owes_nothing(app: Application, members: dict[str, int]) -> None:
    event_id = register(app, members["Écume"]).event_id
    app.events.register(RegisterParticipant(event_id=event_id, name="Zoé Roy"))

    app.events.mark_registration(app.events.registrations(event_id)[1].id, RegistrationState.EXCUSED)

    assert [row.left for row in app.events.registrations(event_id)] == [300, 0]


def test_the_reminder_for_a_moved_event_quotes_the_invoice_and_its_due_date(
    app: Application, members: dict[str, int], clock: FixedClock
) -> None:
    place = register(app, members["Écume"])
    with app.store.write("Moved") as unit:
        event = unit.get(Event, place.event_id)
        event.starts_at += timedelta(days=20)
        event.ends_at += timedelta(days=20)
    clock.instant += timedelta(days=40)

    letters = app.dues_letters.prepare_payment_reminders()
    pages = BytesIO()
    letters.write_pages(pages, letters.addressees, ())

    text = flat(extract_pdf_text(pages.getvalue()))
    assert "FAC-2027-0001" in text
    assert "10/06/2027" in text  # the invoice's due date: the event's day before it was moved
    assert "01/06/2027" not in text  # the day of the invoice


def test_the_reminder_for_dues_invoiced_late_quotes_the_invoice_and_its_due_date(
    app: Application, members: dict[str, int], clock: FixedClock
) -> None:
    issue(app, members["Écume"])
    clock.instant += timedelta(days=40)

    for text in read_letter_texts(app.dues_letters.prepare_reminders(), members["Écume"]):
        assert "FAC-2027-0001" in text
        assert "à payer depuis le 1er juin 2027" in text


def credit_paid_invoice(app: Application, party_id: int, paid: str) -> None:
    """Cancel an invoice of 600 on which an amount was paid on time."""
    (invoice_id,) = issue(app, party_id)
    pay(app, party_id, paid, paid_on=date(2027, 2, 1))
    app.service(InvoicesService).credit_invoice(CreditInvoice(id=invoice_id, reason="Erreur"))


def raise_due(app: Application, party_id: int) -> None:
    due = due_of(app, party_id)
    set_due_amount(app, due, 700, "Erreur")


def raise_paid_invoice(app: Application, party_id: int) -> None:
    """Replace a paid invoice of 600 by one of 700, today, three months after the date of its due."""
    credit_paid_invoice(app, party_id, "600")
    raise_due(app, party_id)
    issue(app, party_id)


@pytest.mark.parametrize(("days", "is_reminded"), [(0, False), (14, False), (15, True)])
def test_a_corrected_invoice_is_reminded_only_fifteen_days_after_its_own_due_date(
    app: Application, members: dict[str, int], clock: FixedClock, days: int, is_reminded: bool
) -> None:
    party_id = members["Écume"]
    raise_paid_invoice(app, party_id)
    clock.instant += MIN_PAYMENT_TERM + timedelta(days=days)

    addressees = app.dues_letters.prepare_reminders().addressees
    assert any(row.party_id == party_id and row.exclusion_reason is None for row in addressees) is is_reminded
    assert (party_id in find_parties_to_remind(app)) is is_reminded


def test_the_list_of_debts_gives_the_due_date_of_a_corrected_invoice(
    app: Application, members: dict[str, int], clock: FixedClock
) -> None:
    raise_paid_invoice(app, members["Écume"])
    clock.instant += MIN_PAYMENT_TERM + timedelta(days=1)

    (row,) = (row for row in app.dues.debts_detail().rows if row.id == members["Écume"])
    assert (row.since, row.next_on) == (date(2027, 7, 1), date(2027, 7, 16))


def read_lateness(app: Application, party_id: int, on: date) -> set[bool]:
    """Return whether a member is late on a day, as told by her status and by the standing and arrears of her due."""
    (due,) = app.dues.member_dues(party_id, on)
    return {not app.dues.dues_status(party_id, on).is_up_to_date, due.standing is DuesStatus.LATE, due.overdue > 0}


@pytest.mark.parametrize(("days", "is_late"), [(-1, False), (0, False), (30, False), (31, True)])
def test_a_member_who_paid_her_invoice_is_late_only_after_the_due_date_of_the_higher_one(
    app: Application, members: dict[str, int], days: int, is_late: bool
) -> None:
    raise_paid_invoice(app, members["Écume"])

    assert read_lateness(app, members["Écume"], app.today + timedelta(days=days)) == {is_late}


def test_the_higher_invoice_gives_thirty_days_to_pay_the_supplement(app: Application, members: dict[str, int]) -> None:
    raise_paid_invoice(app, members["Écume"])

    (invoice,) = (row for row in app.service(InvoicesService).invoices().rows if row.is_active)
    assert invoice.due_on == date(2027, 7, 1)


def test_raising_a_due_days_after_its_credit_note_makes_nobody_late_for_those_days(
    app: Application, members: dict[str, int], clock: FixedClock
) -> None:
    party_id = members["Écume"]
    credit_paid_invoice(app, party_id, "600")
    clock.instant += timedelta(days=5)

    raise_due(app, party_id)

    assert read_lateness(app, party_id, app.today - timedelta(days=1)) == {False}
    assert read_lateness(app, party_id, app.today) == {False}


def test_a_higher_invoice_leaves_late_a_member_who_had_not_paid_the_first(
    app: Application, members: dict[str, int]
) -> None:
    party_id = members["Écume"]
    credit_paid_invoice(app, party_id, "500")
    raise_due(app, party_id)
    issue(app, party_id)

    assert read_lateness(app, party_id, app.today) == {True}


@pytest.mark.parametrize(("days", "is_reminded"), [(0, False), (30, False), (45, True)])
def test_a_higher_invoice_is_not_reminded_before_its_due_date_even_if_the_first_was_unpaid(
    app: Application, members: dict[str, int], clock: FixedClock, days: int, is_reminded: bool
) -> None:
    party_id = members["Écume"]
    credit_paid_invoice(app, party_id, "500")
    raise_due(app, party_id)
    issue(app, party_id)
    clock.instant += timedelta(days=days)

    assert (party_id in find_parties_to_remind(app)) is is_reminded


def test_issuing_an_overdue_higher_invoice_again_leaves_the_member_late(
    app: Application, members: dict[str, int], clock: FixedClock
) -> None:
    party_id = members["Écume"]
    credit_paid_invoice(app, party_id, "600")
    raise_due(app, party_id)
    (invoice_id,) = issue(app, party_id)
    clock.instant += timedelta(days=40)

    app.service(InvoicesService).credit_invoice(CreditInvoice(id=invoice_id, reason="Adresse"))
    issue(app, party_id)

    assert read_lateness(app, party_id, app.today) == {True}


def test_a_club_does_not_remind_a_due_on_the_day_of_its_invoice(app: Application) -> None:
    create_club(app)
    add_invoicing_details(app)
    party_id = add_person(app, "Zoé Blanc", street="2 rue Haute", postcode="79000", city="Niort")
    assert party_id in find_parties_to_remind(app)

    issue(app, party_id)

    assert party_id not in find_parties_to_remind(app)


def test_a_departure_names_the_unpaid_invoice_of_a_place(app: Application, members: dict[str, int]) -> None:
    register(app, members["Écume"])
    seen = collect_changes(app)

    app.members.change_state(ChangeState(party_id=members["Écume"], state=State.DISSOLVED, since=app.today))

    assert "il reste 300,00 € à payer : FAC-2027-0001" in flat(" ".join(seen[0].notices))


def test_a_departure_before_a_year_credits_only_the_invoice_of_that_year(
    app: Application, members: dict[str, int]
) -> None:
    party_id = members["Horizon"]
    due_ids = tuple(due.id for due in app.dues.member_dues(party_id))
    app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=due_ids, taxation=Taxation.OUTSIDE))

    with answering(lambda question: question.highlights_alternative and not question.needs_consent):
        app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=date(2026, 12, 15)))

    dues = app.dues.member_dues(party_id)
    assert {due.year: (due.balance, bool(due.invoice)) for due in dues} == {2026: (600, True), 2027: (0, False)}


@pytest.mark.parametrize(("keeps_invoice", "expected"), [(False, (0, False)), (True, (600, True))])
def test_a_departure_before_an_invoiced_year_is_saved_with_the_highlighted_answers_or_the_invoice_kept(
    app: Application, members: dict[str, int], keeps_invoice: bool, expected: tuple[int, bool]
) -> None:
    party_id = members["Horizon"]
    issue(app, party_id)

    def answer(question: ActionQuestion) -> bool:
        is_kept = keeps_invoice and question.alternative == "Garder la facture"
        return is_kept or question.highlights_alternative

    with answering(answer):
        app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=date(2026, 12, 15)))

    assert app.members.member(party_id).membership.state is State.RESIGNED
    dues = {due.year: (due.balance, bool(due.invoice)) for due in app.dues.member_dues(party_id)}
    assert dues == {2026: (600, False), 2027: expected}


def test_a_departure_before_a_partly_paid_invoiced_year_leaves_nothing_to_invoice_again(
    app: Application, members: dict[str, int]
) -> None:
    party_id = members["Horizon"]
    pay(app, party_id, "200", year=2027)
    issue(app, party_id)

    with answering(lambda question: question.highlights_alternative):
        app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=date(2026, 12, 15)))

    # As any advance does, the payment goes to the older debt that she kept.
    dues = {due.year: (due.called, due.paid, bool(due.invoice)) for due in app.dues.member_dues(party_id)}
    assert dues == {2026: (600, 200, False), 2027: (0, 0, False)}


def test_removing_a_departure_restores_the_due_whose_invoice_it_credited(
    app: Application, members: dict[str, int]
) -> None:
    party_id = members["Horizon"]
    issue(app, party_id)

    with answering(lambda question: question.highlights_alternative):
        app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=date(2026, 12, 15)))
        app.members.correct_departure(CorrectDeparture(party_id=party_id, left_on=None))

    dues = {due.year: (due.balance, bool(due.invoice)) for due in app.dues.member_dues(party_id)}
    assert dues == {2026: (600, False), 2027: (600, False)}


@pytest.mark.release
def test_undoing_a_merge_names_the_invoice_to_issue_again(app: Application, members: dict[str, int]) -> None:
    issue(app, members["Écume"])
    issue(app, members["Horizon"])
    app.merge.merge(MergeRecords(kept_id=members["Écume"], absorbed_id=members["Horizon"]))
    seen = collect_changes(app)

    app.undo()

    assert "FAC-2027-0002 reste annulée par l’avoir AV-2027-0001" in " ".join(seen[0].notices)


def list_invoice_warnings(app: Application, year: int = 2027) -> list[str]:
    warnings = app.closing.balance_warnings(AccountingPeriod(date(year, 1, 1), date(year, 12, 31)))
    return [flat(warning) for warning in warnings if "sans facture" in warning]


def test_the_accounts_name_the_due_without_invoice_where_dues_are_taxed(
    app: Application, members: dict[str, int]
) -> None:
    settle(app, siret=SIRET)
    issue(app, *members.values(), taxation=Taxation.VAT)

    (warning,) = list_invoice_warnings(app)
    dues = [due for due in app.dues.campaign_detail(2027).rows if due.called > 0 and not due.invoice]
    assert f"Cotisations : {len(dues)} somme" in warning
    assert flat(format_money(sum(due.called for due in dues), "EUR")) in warning
    assert "Atelier Brume" in warning
    assert "Écume" not in warning


def test_dues_called_in_advance_are_reported_without_invoice_only_in_their_own_year(
    app: Application, members: dict[str, int], clock: FixedClock
) -> None:
    settle(app, siret=SIRET)
    issue(app, *members.values(), taxation=Taxation.VAT)
    warnings = list_invoice_warnings(app)

    clock.instant += date(2027, 12, 10) - app.today
    app.dues.save_enrolment(SaveEnrolment(party_ids=(members["Horizon"],), year=2028, is_renewal=True))
    clock.instant += timedelta(days=40)

    assert list_invoice_warnings(app) == warnings
    (warning,) = list_invoice_warnings(app, 2028)
    assert "Horizon & Fils" in warning


def test_the_accounts_name_the_place_without_invoice_where_places_are_taxed(
    app: Application, members: dict[str, int]
) -> None:
    settle(app, siret=SIRET)
    place = register(app, members["Écume"], is_invoiced=False)
    register(app, members["Horizon"], is_invoiced=False)
    app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=(place.receivable_id,), taxation=Taxation.VAT))

    (warning,) = list_invoice_warnings(app)
    assert warning.startswith("Formations et prestations : 1 somme")
    assert "Horizon & Fils : 300,00 €" in warning


def test_the_accounts_warn_before_the_first_invoice_if_the_rates_were_given_before_tax(
    app: Application, members: dict[str, int]
) -> None:
    with app.store.write("Sample") as unit:
        unit.get(Association, 1).dues_taxation = Taxation.VAT.value
    assert len(list_invoice_warnings(app)) == 1

    issue(app, members["Écume"], taxation=Taxation.OUTSIDE)
    assert list_invoice_warnings(app) == []


def test_the_accounts_do_not_warn_of_dues_without_invoice_where_dues_are_not_taxed(
    app: Application, members: dict[str, int]
) -> None:
    settle(app, siret=SIRET)
    issue(app, members["Écume"], taxation=Taxation.OUTSIDE)

    assert list_invoice_warnings(app) == []


def test_correcting_an_invoiced_due_a_year_later_does_not_change_the_income_of_its_year(
    app: Application, members: dict[str, int], clock: FixedClock
) -> None:
    (invoice_id,) = issue(app, members["Écume"])
    issue(app, members["Awa"])
    income = app.ledger.report(2027, AccountingBasis.ACCRUAL).income
    clock.instant += timedelta(days=365)

    app.service(InvoicesService).credit_invoice(CreditInvoice(id=invoice_id, reason="Erreur"))
    due = due_of(app, members["Écume"])
    set_due_amount(app, due, 700, "Erreur")
    due = due_of(app, members["Awa"])
    app.dues.cancel_dues([CancelDue(id=due.id, version=due.version, reason="Erreur")])

    assert [row.issued_on for row in app.service(InvoicesService).invoices().rows[2:]] == [app.today] * 2
    assert app.ledger.report(2027, AccountingBasis.ACCRUAL).income == income


def test_a_call_says_that_its_amount_includes_tax_only_while_dues_are_taxed(
    app: Application, members: dict[str, int]
) -> None:
    def read_call() -> str:
        return read_letter_texts(app.dues_letters.prepare_calls(2027), members["Horizon"])[0]

    assert "TTC" not in read_call()
    with app.store.write("Sample") as unit:
        unit.get(Association, 1).dues_taxation = Taxation.VAT.value
    assert "Son montant est de 600,00 € TTC" in read_call()

    settle(app, siret=SIRET)
    issue(app, members["Écume"], taxation=Taxation.VAT)
    assert "Son montant est de 600,00 € TTC" in read_call()
    issue(app, members["Nuage"], taxation=Taxation.OUTSIDE)
    assert "TTC" not in read_call()


@pytest.mark.parametrize("basis", AccountingBasis)
@pytest.mark.parametrize("taxation", [Taxation.VAT, Taxation.OUTSIDE])
def test_the_financial_report_says_what_is_before_tax_only_if_tax_was_invoiced(
    app: Application, members: dict[str, int], taxation: Taxation, basis: AccountingBasis
) -> None:
    settle(app, siret=SIRET)
    issue(app, members["Écume"], taxation=taxation)
    pay(app, members["Écume"], "600", paid_on=app.today)

    with app.store.read() as unit:
        report = load_financial_report(unit.session, 2027, app.today, basis)
    assert ("hors taxes" in describe_basis(report)) == taxation.is_vat
