"""Test the lines of dues, the totals of activities, and prices that are never reduced."""

from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.application import Application
from secretariat.core.field_copying import copy_fields
from secretariat.core.money import get_currency
from secretariat.features.dues.commands import AddDueLines, CancelDue, SimulateScale, StartSeason
from secretariat.features.dues.models import Due
from secretariat.features.dues.rules.pricing import Enrollee, LateJoining, NeverReduced, PriceFormula
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.dues.rules.shares import ShareKey, ShareKind, sum_shares
from secretariat.features.dues.service.due_changes import set_amount_by_hand
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.ledger.rules.kinds import AdjustmentKind
from secretariat.features.members.rules.discounts import Discount
from tests.helpers import member_imports
from tests.helpers.due_shares import LicenceClub, read_lines

RATE = "Adhésion (Base)"


def read_totals(app: Application) -> dict[str, Decimal]:
    season = app.dues.season_list()
    return {season.activity_names[id_]: total for id_, total in season.activity_totals.items()}


@pytest.mark.both_databases
def test_an_activitys_total_counts_each_pupil_after_discounts(app: Application) -> None:
    club = LicenceClub(app)
    club.add_sisters()
    bea = club.add("Bea Noel", "Jazz", "Licence", discount=Discount(percent=10))
    (due,) = app.dues.member_dues(club.add("Luc Morel", "Jazz"))
    app.dues.cancel_dues([CancelDue(id=due.id, version=due.version, reason="Malade")])

    assert read_lines(app, bea) == [(RATE, 18), ("Jazz", 270), ("Licence", 50)]
    assert read_totals(app) == {"Éveil": 200, "Jazz": 570, "Licence": 150}

    # A simulation of the scale counts the sisters, Bea, and also Luc, whose due was cancelled.
    simulation = app.dues.simulate_scale(copy_fields(SimulateScale, app.dues.scale_detail().scales[0]))
    assert simulation.amount == 620 + 338 + 320


def test_late_joining_does_not_reduce_prices_marked_as_never_reduced(app: Application) -> None:
    club = LicenceClub(app)
    rates = tuple(replace(rate, is_never_reduced=True) for rate in app.dues.rates())
    app.dues.start_season(
        StartSeason(year=2026, rates=rates, late_joining=LateJoining(Prorata.FROM_DATE, 50, date(2026, 10, 1)))
    )

    assert read_lines(app, club.add("Tim Roche", "Jazz", "Licence", joined_on=app.today)) == [
        (RATE, 20),
        ("Jazz", 150),
        ("Licence", 50),
    ]


def test_marking_a_price_as_never_reduced_changes_only_the_unpaid_dues_of_its_season(app: Application) -> None:
    club = LicenceClub(app)
    paid, unpaid = (club.add(name, "Jazz", discount=Discount(percent=50)) for name in ("Bea Noel", "Luc Morel"))
    club.pay(paid, 160)
    marked = [replace(activity, is_never_reduced=True) for activity in app.dues.activities()]

    app.dues.save_activities(marked, 2027)
    assert read_lines(app, unpaid) == [(RATE, 10), ("Jazz", 150)]

    app.dues.save_activities(marked, 2026)
    assert read_lines(app, unpaid) == [(RATE, 10), ("Jazz", 300)]
    assert read_lines(app, paid) == [(RATE, 10), ("Jazz", 150)]

    app.undo()
    assert read_lines(app, unpaid) == [(RATE, 10), ("Jazz", 150)]


@pytest.mark.parametrize(
    ("total", "line", "jazz_total"),
    [
        pytest.param(178, ("Jazz", 110), 110, id="above the other lines"),
        pytest.param(60, ("Ajustement", -8), 0, id="below the other lines"),
    ],
)
def test_an_amount_set_by_hand_stays_on_the_stopped_activity_unless_negative(
    app: Application, total: int, line: tuple[str, int], jazz_total: int
) -> None:
    club = LicenceClub(app)
    bea = club.add("Bea Noel", "Jazz", "Licence", discount=Discount(percent=10))
    (due,) = app.dues.member_dues(bea)

    # Bea stops Jazz and keeps her licence.
    with app.store.write("Stop") as unit:
        repricing = Repricing(unit, 2026, [bea])
        repricing.edit(replace(repricing.members[bea], activities={club.activity_ids["Licence"]: Decimal(50)}))
        repricing.apply(lambda _changes: True)
        set_amount_by_hand(
            unit, unit.get(Due, due.id), Decimal(total), due.called_on, ShareKey(bea, club.activity_ids["Jazz"])
        )

    assert set(read_lines(app, bea)) == {(RATE, 18), ("Licence", 50), line}
    assert read_totals(app).get("Jazz", 0) == jazz_total


def test_write_offs_entry_fees_and_vat_have_their_own_lines(app: Application) -> None:
    club = LicenceClub(app)
    bea = club.add("Bea Noel", "Jazz")
    club.set_amount(bea, 290)
    (due,) = app.dues.member_dues(bea)
    fee = {AdjustmentKind.ENTRY_FEE: Decimal(10)}
    app.dues.add_due_lines(
        AddDueLines(id=due.id, version=due.version, amounts=fee, vat_rate=Decimal(20), reason="Entrée")
    )

    assert read_lines(app, bea) == [(RATE, 20), ("Jazz", 300), ("Droit d’entrée", 10), ("Ajustement", -30), ("TVA", 60)]


@pytest.mark.parametrize(
    ("amount", "rate", "adjustment"), [(75, 20, 5), (30, 0, -20)], ids=["above the full price", "below the licence"]
)
def test_an_imported_amount_that_no_discount_gives_is_an_adjustment(
    app: Application, tmp_path: Path, amount: int, rate: int, adjustment: int
) -> None:
    LicenceClub(app)
    path = tmp_path / "liste.csv"
    path.write_text(f"Nom;Prénom;Tarif;Activités;Montant dû\nNoel;Bea;Base;Licence;{amount}\n", encoding="utf-8")
    member_imports.import_file(app, path)

    assert read_lines(app, app.dues.season_list().rows[0].id) == [
        (RATE, rate),
        ("Licence", 50),
        ("Ajustement", adjustment),
    ]


@given(
    st.lists(st.integers(0, 999), min_size=1, max_size=7),
    st.integers(1, 999),
    st.dates(date(2027, 1, 1), date(2027, 12, 31)),
    st.sampled_from(["EUR", "XPF"]),
)
def test_rounded_lines_add_up_and_leave_a_never_reduced_price_unchanged(
    prices: list[int], sum_off: int, joined_on: date, code: str
) -> None:
    formula = PriceFormula(
        late_joining=LateJoining(Prorata.DAY),
        starts_on=date(2027, 1, 1),
        ends_on=date(2027, 12, 31),
        currency=get_currency(code),
        never_reduced=NeverReduced(activity_ids=frozenset({1})),
    )
    member = Enrollee(
        party_id=1,
        membership_id=1,
        category_id=1,
        joined_on=joined_on,
        activities=dict(enumerate(map(Decimal, prices), start=1)),
        discount=Discount(amount=Decimal(sum_off)),
    )
    total = formula.compute(Decimal(20), [member])
    shares = formula.split(total, Decimal(20), [member])

    assert sum_shares(shares) == total
    assert shares[1].amount == prices[0]
    assert all(share.amount >= 0 and share.kind is not ShareKind.ADJUSTMENT for share in shares)
