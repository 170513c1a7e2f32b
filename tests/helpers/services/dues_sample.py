"""Provide a sample association for the dues tests: three companies, an honorary member and a scale."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from secretariat.application import Application
from secretariat.core.registry import list_optional_features
from secretariat.core.text_normalization import normalize, sort_name
from secretariat.features.association.models import Association
from secretariat.features.dues.commands import CallDues, SaveScale
from secretariat.features.dues.rules.reminder_schedule import ReminderHoldReason
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.members.models import Category, Headcount, Membership, Party
from secretariat.features.members.rules.members import State
from tests.helpers.setup_cache import cached_setup

COMPANIES = 1
HONORARY = 2
SCHOOLS = 3
JANUARY = date(2027, 1, 4)
DUE_ON = date(2027, 2, 28)


def build_brackets(category_id: int = COMPANIES) -> tuple[ScaleLineRow, ...]:
    """Build scale lines by headcount: up to 9: 300 €, 10–25: 600 €, 26–50: 900 €, more: 1 200 €."""
    bounds = ((0, 9, 300), (10, 25, 600), (26, 50, 900), (51, None, 1200))
    return tuple(
        ScaleLineRow(
            category_id=category_id,
            category="Entreprises",
            from_headcount=first,
            to_headcount=last,
            amount=Decimal(amount),
        )
        for first, last, amount in bounds
    )


def add_member(
    app: Application,
    name: str,
    *,
    category_id: int = COMPANIES,
    headcount: int | None = None,
    joined_on: date = date(2020, 3, 1),
    state: State = State.ACTIVE,
) -> int:
    """Add a member, active by default, and return its party id."""
    with app.store.write("Member {name} added", name=name) as unit:
        party = unit.add(Party(name=name, sort_key=sort_name(name), folded_name=normalize(name)))
        number = f"{unit.take_number('member'):04d}"
        unit.add(
            Membership(party_id=party.id, number=number, category_id=category_id, joined_on=joined_on, state=state)
        )
        if headcount is not None:
            unit.add(Headcount(party_id=party.id, counted_on=joined_on, count=headcount))
        return party.id


@cached_setup
def prepare(app: Application, *, currency: str = "EUR") -> dict[str, int]:
    """Create the association, its categories and four members; return their party ids by short name."""
    with app.store.write("Sample") as unit:
        unit.add(
            Association(
                id=1,
                name="Arvenne Numérique",
                enabled_features=[feature.name for feature in list_optional_features()],
                currency=currency,
            )
        )
        for id_, name, is_honorary in ((1, "Entreprises", False), (2, "Honneur", True), (3, "Écoles", False)):
            unit.add(Category(id=id_, name=name, position=id_, is_honorary=is_honorary))
    return {
        "Brume": add_member(app, "Atelier Brume", headcount=12),
        "Caillou": add_member(app, "Caillou & Fils", headcount=9),
        "Nacelle": add_member(app, "Nacelle", headcount=51),
        "Doyenne": add_member(app, "Doyenne", category_id=HONORARY),
    }


def save_scale(app: Application, lines: tuple[ScaleLineRow, ...] | None = None) -> int:
    return app.dues.save_scale(
        SaveScale(name="Barème 2027", effective_on=date(2027, 1, 1), lines=lines or build_brackets())
    )


def build_dues_call(
    scale_id: int, *, prorata: Prorata = Prorata.NONE, called_on: date = JANUARY, year: int = 2027
) -> CallDues:
    """Build the command that calls the dues of a calendar year."""
    return CallDues(
        year=year,
        label=str(year),
        starts_on=date(year, 1, 1),
        ends_on=date(year, 12, 31),
        called_on=called_on,
        due_on=max(date(year, 2, 28), called_on),
        scale_id=scale_id,
        prorata=prorata,
    )


@cached_setup
def prepare_with_dues(app: Application, *, currency: str = "EUR") -> dict[str, int]:
    """Create the sample, call the 2027 dues on 4 January and return the party ids by short name."""
    members = prepare(app, currency=currency)
    app.dues.call_dues(build_dues_call(save_scale(app)))
    return members


def find_parties_to_remind(app: Application) -> set[int]:
    """Return the ids of the parties due for a reminder today, even those without an address."""
    rows = app.dues.debts_detail().rows
    late_rows = [row for row in rows if row.late]
    return {row.id for row in late_rows if row.held is None or row.held.hold is ReminderHoldReason.NO_ADDRESS}
