"""Test how the prices that were typed before tax reach their invoices."""

from dataclasses import replace
from datetime import date, time
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.money import EUR, get_currency
from secretariat.features.dues.commands import AddDueLines, SaveEnrolment, StartSeason
from secretariat.features.dues.models import Scale
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.commands import SaveReceivable
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import CategoryKey
from tests.helpers.services.dues_letters_sample import create_debtors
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
