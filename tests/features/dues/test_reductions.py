"""Test a scale's reductions: how they are saved, simulated, applied to calls and named on letters."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.core.field_copying import copy_fields
from secretariat.features.dues.commands import DeleteScale, RecordPayment, SaveScale, SimulateScale
from secretariat.features.dues.rules.reductions import Reduction, ReductionKind
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.members.commands import ChangeState, Readmit
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import State
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.dues_letters_sample import create_debtors, read_letter_texts
from tests.helpers.services.dues_sample import (
    COMPANIES,
    add_member,
    build_brackets,
    build_dues_call,
    prepare,
)
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases

YOUNG = Reduction(kind=ReductionKind.YOUNG, parameter=3, percent=50)
GROUP = Reduction(kind=ReductionKind.GROUP, parameter=2, percent=30)
FIRST_YEAR = Reduction(kind=ReductionKind.FIRST_YEAR, percent=50)


def build_scale(*rules: Reduction, year: int = 2027, lines: tuple[ScaleLineRow, ...] = build_brackets()) -> SaveScale:
    return SaveScale(name=f"Barème {year}", effective_on=date(year, 1, 1), lines=lines, reductions=rules)


def update_party(app: Application, party_id: int, **facts: object) -> None:
    with app.store.write("Sample") as unit:
        for name, value in facts.items():
            setattr(unit.get(Party, party_id), name, value)


def test_reductions_are_saved_and_deleted_with_their_scale(app: Application) -> None:
    prepare(app)
    rules = (YOUNG, replace(GROUP, is_applied=False))
    assert_undoable(app, lambda: app.dues.save_scale(build_scale(*rules)))
    (row,) = app.dues.scale_detail().scales
    assert row.reductions == rules
    assert_undoable(app, lambda: app.dues.delete_scale(DeleteScale(id=row.id, version=row.version)))


@pytest.mark.parametrize(
    "second", [replace(GROUP, percent=0), replace(GROUP, percent=101), replace(GROUP, parameter=1), YOUNG]
)
def test_an_invalid_or_repeated_reduction_is_refused_on_its_own_line(second: Reduction) -> None:
    with pytest.raises(ValidationError) as refused:
        build_scale(YOUNG, second)
    assert list(refused.value.errors) == ["reductions.1"]


def test_a_call_with_reductions_has_the_total_of_its_simulation_and_its_preview(app: Application) -> None:
    members = prepare(app)
    update_party(app, members["Brume"], founded_on=date(2025, 6, 1), parent_id=members["Caillou"])
    update_party(app, members["Nacelle"], parent_id=members["Caillou"])
    command = build_scale(GROUP, YOUNG)

    expected = app.dues.simulate_scale(copy_fields(SimulateScale, command))
    call = build_dues_call(app.dues.save_scale(command))
    preview = app.dues.preview_campaign(call)
    assert_undoable(app, lambda: app.dues.call_dues(call))

    detail = app.dues.campaign_detail()
    assert [(row.called, flat(row.reduction)) for row in detail.rows] == [
        (300, "Société créée il y a moins de 3 ans, −50 %"),
        (210, "Sociétés d’un même groupe, à partir de la 2e, −30 %"),
        (840, "Sociétés d’un même groupe, à partir de la 2e, −30 %"),
    ]
    assert expected.amount == preview.total == detail.figures.called.amount == 1350
    assert (preview.reductions.count, preview.reductions.amount) == (3, 750)


@pytest.mark.parametrize(("code", "amount", "owed"), [("EUR", 250, "114.58"), ("XPF", 50_000, "22917")])
def test_prorata_and_reduction_are_rounded_once(app: Application, code: str, amount: int, owed: str) -> None:
    """Test against rounding twice, which would give 114,59 € as half of 229,17 €."""
    prepare(app, currency=code)
    newcomer = add_member(app, "Nouvelle", joined_on=date(2027, 2, 15))
    readmitted = add_member(app, "Revenue", joined_on=date(2019, 1, 1))
    app.members.change_state(ChangeState(party_id=readmitted, state=State.RESIGNED, since=date(2020, 1, 1)))
    app.members.readmit(Readmit(party_id=readmitted, category_id=COMPANIES, joined_on=date(2027, 2, 15)))

    scale_id = app.dues.save_scale(
        build_scale(FIRST_YEAR, lines=(ScaleLineRow(category_id=COMPANIES, amount=Decimal(amount)),))
    )
    app.dues.call_dues(build_dues_call(scale_id, prorata=Prorata.MONTH, called_on=date(2027, 3, 1)))
    assert app.dues.member_dues(newcomer)[0].called == Decimal(owed)
    assert not app.dues.member_dues(readmitted)[0].reduction


def test_two_years_paid_beforehand_pay_both_at_the_reduced_price(app: Application) -> None:
    members = prepare(app)
    app.dues.record_payment(
        RecordPayment(party_id=members["Brume"], paid_on=date(2027, 1, 2), amount=Decimal(1080), keep_credit=True)
    )

    scale_id = app.dues.save_scale(build_scale(Reduction(kind=ReductionKind.AHEAD, parameter=2, percent=10)))
    for year in (2027, 2028, 2029):
        app.dues.call_dues(build_dues_call(scale_id, year=year))
    assert [(due.called, due.paid) for due in app.dues.member_dues(members["Brume"])] == [
        (600, 0),
        (540, 540),
        (540, 540),
    ]


def test_the_call_and_the_invoice_name_the_reduction(app: Application) -> None:
    young = create_debtors(app)["Écume"]
    update_party(app, young, founded_on=date(2026, 6, 1))
    app.dues.call_dues(build_dues_call(app.dues.save_scale(build_scale(YOUNG, year=2028)), year=2028))

    for text in read_letter_texts(app.dues_letters.prepare_calls(2028), young):
        assert (
            "300,00 €, pour un effectif déclaré de 12 salariés, après la réduction « Société créée il y a moins" in text
        )

    due_ids = (app.dues.member_dues(young)[0].id,)
    issued = app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=due_ids, taxation=Taxation.OUTSIDE))
    assert (
        "Société créée il y a moins de 3 ans, −50 % 1 × −300,00 €"
        in read_letter_texts(app.service(InvoicesService).prepare_invoices(issued), young)[0]
    )
