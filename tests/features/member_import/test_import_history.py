"""Test that the dates in a list never make a member leave, or change her joining date."""

from __future__ import annotations

from datetime import date
from pathlib import Path

from sqlalchemy import update

from secretariat.application import Application
from secretariat.features.members.models import ImportMapping
from secretariat.features.members.rules.members import State
from tests.helpers import member_imports
from tests.helpers.services.import_files import Rows, counts, create_association, csv_file

DOLIBARR = (
    ("Nom", "Prénom", "Date fin adhésion"),
    ("Aubert", "Claire", "31/08/2026"),
    ("Caron", "Bruno", "31/08/2027"),
)
HELLOASSO = ("Référence commande", "Date de la commande", "Statut de la commande", "Nom adhérent", "Prénom adhérent")


def _load_joining_date(app: Application, name: str = "Claire Aubert") -> date | None:
    member = app.members.member(next(row.id for row in app.overview.rows() if row.name == name))
    assert member.membership is not None
    return member.membership.joined_on


def _import(app: Application, folder: Path, rows: Rows, name: str = "liste.csv") -> dict[str, int]:
    return counts(member_imports.import_file(app, csv_file(folder / name, rows)))


def test_an_end_of_paid_period_column_makes_nobody_leave(app: Application, tmp_path: Path) -> None:
    create_association(app)
    _import(app, tmp_path, (("Nom", "Prénom", "Statut"), ("Aubert", "Claire", "Actif")), "avant.csv")
    assert _import(app, tmp_path, DOLIBARR) == {"changed": 1, "new": 1}
    assert {row.name: row.state for row in app.overview.rows()} == {
        "Claire Aubert": State.ACTIVE,
        "Bruno Caron": State.ACTIVE,
    }
    claire = next(row.id for row in app.overview.rows() if row.name == "Claire Aubert")
    assert app.members.member(claire).extra == {"Date fin adhésion": "31/08/2026"}


def test_a_remembered_mapping_of_the_end_of_paid_period_to_the_leaving_date_is_corrected(
    app: Application, tmp_path: Path
) -> None:
    member_imports.import_file(create_association(app), csv_file(tmp_path / "a.csv", DOLIBARR))
    with app.store.write() as unit:
        unit.session.execute(update(ImportMapping).values(fields={"keys": ["last_name", "first_name", "left_on"]}))

    later = csv_file(tmp_path / "b.csv", (DOLIBARR[0], ("Durand", "Léa", "31/08/2020")))
    assert app.imports.read_source(later).mapping.keys == ("last_name", "first_name", "extra")


def test_a_leaving_date_without_a_state_column_only_gives_a_warning(app: Application, tmp_path: Path) -> None:
    create_association(app)
    _import(app, tmp_path, (("Société", "Ville"), ("Les Saules", "Niort")))

    report = member_imports.import_file(
        app, csv_file(tmp_path / "b.csv", (("Société", "Date de sortie"), ("Les Saules", "31/12/2020")))
    )
    assert counts(report) == {"unchanged": 1}
    assert "31/12/2020" in report.lines[0].warnings[0]
    assert app.overview.rows()[0].state is State.ACTIVE


def test_a_renewal_keeps_the_joining_date(app: Application, tmp_path: Path) -> None:
    create_association(app)
    for year in ("2024", "2026"):
        _import(app, tmp_path, (HELLOASSO, ("1", f"02/09/{year} 18:22", "Validé", "Aubert", "Claire")), f"{year}.csv")
    assert _load_joining_date(app) == date(2024, 9, 2)


def test_an_order_leaves_an_unknown_day_of_joining_empty(app: Application, tmp_path: Path) -> None:
    """The order may be a renewal, and its date would take the member off earlier electoral rolls."""
    create_association(app)
    _import(app, tmp_path, (("Nom", "Prénom"), ("Aubert", "Claire")), "a.csv")
    _import(app, tmp_path, (HELLOASSO, ("1", "02/09/2024 18:22", "Validé", "Aubert", "Claire")), "b.csv")
    assert _load_joining_date(app) is None


def test_the_earliest_of_several_orders_gives_the_joining_date(app: Application, tmp_path: Path) -> None:
    orders = (
        ("2", "03/09/2026 09:10", "Validé", "Aubert", "Claire"),
        ("1", "02/09/2024 18:22", "Validé", "Aubert", "Claire"),
    )
    _import(create_association(app), tmp_path, (HELLOASSO, *orders))
    assert _load_joining_date(app) == date(2024, 9, 2)


def test_a_different_joining_date_gives_a_warning_and_is_not_applied(app: Application, tmp_path: Path) -> None:
    create_association(app)
    _import(app, tmp_path, (("Société", "Date d'adhésion"), ("Les Saules", "01/03/2018")), "a.csv")

    later = csv_file(tmp_path / "b.csv", (("Société", "Date d'adhésion"), ("Les Saules", "01/03/2026")))
    report = member_imports.import_file(app, later)
    assert counts(report) == {"unchanged": 1}
    assert "01/03/2018" in report.lines[0].warnings[0]
    assert "01/03/2026" in report.lines[0].warnings[0]
    assert _load_joining_date(app, "Les Saules") == date(2018, 3, 1)
