"""Test the dues column of the list of organisations."""

from secretariat.application import Application
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members_tab.queries.member_list import load_member_rows
from secretariat.features.members_tab.ui.cell_values import format_dues_cell
from tests.helpers.services.dues_sample import add_member, build_dues_call, prepare, save_scale


def test_a_first_call_for_next_year_is_not_shown_as_this_years(app: Application) -> None:
    prepare(app)
    payer = add_member(app, "Altéa", headcount=5)
    debtor = add_member(app, "Borea", headcount=5)
    app.dues.call_dues(build_dues_call(save_scale(app), year=2028, called_on=app.today))
    app.dues.mark_paid([payer], PaymentMethod.TRANSFER, app.today, 2028)
    with app.store.read() as unit:
        cells = {row.id: format_dues_cell(row, "EUR") for row in load_member_rows(unit.session, app.today)}
    assert (cells[payer], cells[debtor]) == ("payée pour 2028", "à payer pour 2028")
