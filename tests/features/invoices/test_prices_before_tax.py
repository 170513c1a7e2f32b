"""Test how the prices that were typed before tax reach their invoices."""

from dataclasses import replace
from datetime import date, time, timedelta
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.core.money import EUR, get_currency
from secretariat.features.association.models import PeriodLock
from secretariat.features.dues.commands import AddDueLines, RecordPayment, SaveEnrolment, StartSeason
from secretariat.features.dues.models import Scale
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.commands import SaveReceivable
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import AccountingBasis, CategoryKey
from secretariat.features.ledger.rules.periods import AccountingPeriod
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services.dues_letters_sample import create_debtors
from tests.helpers.services.events import edited
from tests.helpers.services.invoices import SIRET, due_of, settle

NET = Decimal("33.33")
PRICE = Decimal(40)  # with 20 % of VAT, which is 6.666


@pytest.fixture
def firm_id(app: Application) -> int:
    party_ids = create_debtors(app)
    settle(app, siret=SIRET)
    return party_ids["Écume"]


def tax_the_scale(app: Application) -> None:
    (scale,) = app.dues.scale_detail().scales
    with app.store.write("Sample") as unit:
        unit.get(Scale, scale.id).taxation = Taxation.VAT


def issue_as_proposed(app: Application, receivable_id: int) -> InvoiceRow:
    service = app.service(InvoicesService)
    taxation = service.invoices().propose_taxation(service.debts_to_invoice([receivable_id]))
    service.issue_invoices(IssueInvoices(due_ids=(receivable_id,), taxation=taxation))
    return service.invoices().rows[-1]


@pytest.mark.parametrize("taxation", [taxation for taxation in Taxation if taxation.rate])
def test_a_stored_price_gives_back_what_was_typed(taxation: Taxation) -> None:
    for currency, unit in ((EUR, Decimal("0.01")), (get_currency("XPF"), Decimal(1))):
        nets = [count * unit for count in range(2000)]
        assert [taxation.remove_tax(taxation.add_tax(net, currency), currency) for net in nets] == nets


def test_each_place_has_the_typed_net_and_the_tax_takes_the_rounding(app: Application, firm_id: int) -> None:
    day = date(2027, 6, 10)
    hours = {"starts_on": day, "starts": time(9), "ends_on": day, "ends": time(17)}
    command = CreateEvent(title="Atelier", member_price=PRICE, guest_price=PRICE, taxation=Taxation.VAT, **hours)
    event_id = app.events.create_event(command)
    for name in ("Ana Roy", "Bea Roy", "Luc Roy"):
        app.events.register(RegisterParticipant(event_id=event_id, name=name, organisation_id=firm_id))

    invoice = issue_as_proposed(app, app.events.registrations(event_id)[0].receivable_id)

    assert [net for _text, net in invoice.lines] == [NET] * 3
    assert (invoice.tax, invoice.total) == (Decimal("20.01"), 120)


def test_the_invoice_of_a_sale_proposes_its_own_rate(app: Application, firm_id: int) -> None:
    category = next(category for category in app.ledger.categories() if category.key is CategoryKey.SERVICES)
    sale = SaveReceivable(
        called_on=app.today, amount=Decimal(110), category_id=category.id, description="Salle", party_id=firm_id
    )
    issue_as_proposed(app, app.ledger.save_receivable(replace(sale, taxation=Taxation.VAT)))

    invoice = issue_as_proposed(app, app.ledger.save_receivable(replace(sale, taxation=Taxation.VAT_INTERMEDIATE)))

    assert (invoice.taxation, invoice.net, invoice.tax) == (Taxation.VAT_INTERMEDIATE, 100, 10)


def test_the_net_of_a_due_adds_up_the_typed_nets_of_its_rate_and_activities(app: Application, firm_id: int) -> None:
    tax_the_scale(app)
    app.dues.save_activities([PricedActivity(name=name, amount=PRICE) for name in ("Veille", "Annuaire", "Salle")])
    edit = EnrolmentEdit(added_ids=frozenset(activity.activity_id for activity in app.dues.activities()))
    app.dues.save_enrolment(SaveEnrolment(year=2027, party_ids=(firm_id,), edit=edit))

    invoice = issue_as_proposed(app, due_of(app, firm_id).id)

    assert (invoice.net, invoice.total) == (500 + 3 * NET, 720)


def test_vat_is_never_added_again_to_a_due_that_was_typed_before_tax(app: Application, firm_id: int) -> None:
    tax_the_scale(app)
    due = due_of(app, firm_id)

    with pytest.raises(UserError, match="comprend déjà"):
        app.dues.add_due_lines(AddDueLines(id=due.id, version=due.version, vat_rate=Decimal(20)))


@pytest.mark.usefixtures("firm_id")
def test_the_next_season_keeps_the_tax_of_its_prices(app: Application) -> None:
    tax_the_scale(app)

    app.dues.start_season(StartSeason(year=2028, rates=app.dues.rates()))

    assert [scale.taxation for scale in app.dues.scale_detail().scales] == [Taxation.VAT] * 2


def sell(app: Application, firm_id: int) -> SaveReceivable:
    """Record a sale of 100 before tax, and return the command that would save it again."""
    category = next(category for category in app.ledger.categories() if category.key is CategoryKey.SERVICES)
    sale = SaveReceivable(
        called_on=app.today,
        amount=Decimal(120),
        taxation=Taxation.VAT,
        category_id=category.id,
        description="Salle",
        party_id=firm_id,
    )
    return replace(sale, id=app.ledger.save_receivable(sale))


def lock_year(app: Application, clock: FixedClock) -> None:
    clock.instant += date(2028, 1, 9) - app.today
    with app.store.write("Sample") as unit:
        unit.add(PeriodLock(until=date(2027, 12, 31), locked_on=app.today, locked_by="Inès"))


@pytest.mark.parametrize("basis", AccountingBasis)
def test_a_sale_counts_before_tax_in_its_own_year_however_late_its_invoice(
    app: Application, firm_id: int, clock: FixedClock, basis: AccountingBasis
) -> None:
    income = app.ledger.report(2027, basis).income
    sale_id = sell(app, firm_id).id
    assert sale_id is not None
    paid = Decimal(120)
    app.dues.record_payment(RecordPayment(party_id=firm_id, amount=paid, paid_on=app.today, allocation={sale_id: paid}))
    clock.instant += timedelta(days=365)
    uninvoiced = app.ledger.report(2027, basis)
    warnings = app.closing.balance_warnings(AccountingPeriod(date(2027, 1, 1), date(2027, 12, 31)))

    issue_as_proposed(app, sale_id)

    for report in (uninvoiced, app.ledger.report(2027, basis)):
        assert (report.income - income, report.vat) == (100, 20)
    assert app.ledger.report(2028, basis).income == 0
    assert not [warning for warning in warnings if "sans facture" in warning]


def test_the_tax_of_a_locked_sale_cannot_change(app: Application, firm_id: int, clock: FixedClock) -> None:
    sale = sell(app, firm_id)
    lock_year(app, clock)

    with pytest.raises(UserError, match="verrouill"):
        app.ledger.save_receivable(replace(sale, taxation=None))


def test_a_locked_place_keeps_its_tax_when_that_of_its_event_changes(
    app: Application, firm_id: int, clock: FixedClock
) -> None:
    day = date(2028, 6, 10)
    hours = {"starts_on": day, "starts": time(9), "ends_on": day, "ends": time(17)}
    prices = {"member_price": PRICE, "guest_price": PRICE}
    event_id = app.events.create_event(CreateEvent(title="Atelier", taxation=Taxation.VAT, **prices, **hours))
    app.events.register(RegisterParticipant(event_id=event_id, name="Ana Roy", organisation_id=firm_id))
    lock_year(app, clock)

    app.events.edit_event(edited(app, event_id, taxation=Taxation.VAT_REDUCED, **prices))

    assert app.ledger.report(2027, AccountingBasis.ACCRUAL).vat == PRICE - NET


def test_dues_without_invoice_count_before_the_tax_of_their_season_until_they_are_locked(
    app: Application, clock: FixedClock
) -> None:
    def set_tax(taxation: Taxation) -> None:
        app.dues.start_season(StartSeason(year=2026, rates=app.dues.rates(), taxation=taxation))

    def read_income() -> Decimal:
        return app.ledger.report(2026, AccountingBasis.ACCRUAL).income

    create_club(app, (Rate(name="Adulte", amount=Decimal(132)),))
    set_tax(Taxation.VAT)
    app.dues.save_enrolment(SaveEnrolment(year=2026, party_ids=(add_person(app, "Ana Roy"),)))
    assert read_income() == 110

    set_tax(Taxation.VAT_INTERMEDIATE)
    assert read_income() == 120

    lock_year(app, clock)
    set_tax(Taxation.VAT)
    assert read_income() == 120
