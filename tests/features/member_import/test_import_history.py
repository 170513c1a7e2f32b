"""What a list says of the past and of what is paid never makes a member leave, nor join anew."""

from __future__ import annotations

from datetime import date
from pathlib import Path

from sqlalchemy import update

from secretariat.application import Application
from secretariat.features.members.models import ImportMapping
from secretariat.features.members.rules.members import State
from tests.helpers.services.import_files import Rows, counts, create_association, csv_file

DOLIBARR = (
    ("Nom", "Prénom", "Date fin adhésion"),
    ("Aubert", "Claire", "31/08/2026"),
    ("Caron", "Bruno", "31/08/2027"),
)
HELLOASSO = ("Référence commande", "Date de la commande", "Statut de la commande", "Nom adhérent", "Prénom adhérent")


def _joined(app: Application, name: str = "Claire Aubert") -> date | None:
    member = app.members.member(next(row.id for row in app.overview.rows() if row.name == name))
    assert member.membership is not None
    return member.membership.joined_on


def _import(app: Application, folder: Path, rows: Rows, name: str = "liste.csv") -> dict[str, int]:
    return counts(app.imports.import_file(csv_file(folder / name, rows)))


def test_the_end_of_what_is_paid_makes_nobody_leave(app: Application, tmp_path: Path) -> None:
    create_association(app)
    _import(app, tmp_path, (("Nom", "Prénom", "Statut"), ("Aubert", "Claire", "Actif")), "avant.csv")
    assert _import(app, tmp_path, DOLIBARR) == {"changed": 1, "new": 1}
    assert {row.name: row.state for row in app.overview.rows()} == {
        "Claire Aubert": State.ACTIVE,
        "Bruno Caron": State.ACTIVE,
    }
    claire = next(row.id for row in app.overview.rows() if row.name == "Claire Aubert")
    assert app.members.member(claire).extra == {"Date fin adhésion": "31/08/2026"}


def test_a_mapping_remembered_from_before_makes_nobody_leave_either(app: Application, tmp_path: Path) -> None:
    create_association(app).imports.import_file(csv_file(tmp_path / "a.csv", DOLIBARR))
    with app.store.write() as unit:
        unit.session.execute(update(ImportMapping).values(fields={"keys": ["last_name", "first_name", "left_on"]}))
    later = csv_file(tmp_path / "b.csv", (DOLIBARR[0], ("Durand", "Léa", "31/08/2020")))
    assert app.imports.read_source(later).mapping.keys == ("last_name", "first_name", "extra")


def test_a_day_of_leaving_alone_changes_the_state_of_no_member(app: Application, tmp_path: Path) -> None:
    """Only a column that says a state changes one."""
    create_association(app)
    _import(app, tmp_path, (("Société", "Ville"), ("Les Saules", "Niort")))
    report = app.imports.import_file(
        csv_file(tmp_path / "b.csv", (("Société", "Date de sortie"), ("Les Saules", "31/12/2020")))
    )
    assert counts(report) == {"unchanged": 1}
    assert "31/12/2020" in report.lines[0].warnings[0]
    assert app.overview.rows()[0].state is State.ACTIVE


def test_a_renewal_leaves_the_day_of_joining(app: Application, tmp_path: Path) -> None:
    create_association(app)
    for year in ("2024", "2026"):
        _import(app, tmp_path, (HELLOASSO, ("1", f"02/09/{year} 18:22", "Validé", "Aubert", "Claire")), f"{year}.csv")
    assert _joined(app) == date(2024, 9, 2)


def test_an_order_leaves_an_unknown_day_of_joining_empty(app: Application, tmp_path: Path) -> None:
    """The order may be a renewal, and its date would take the member off earlier electoral rolls."""
    create_association(app)
    _import(app, tmp_path, (("Nom", "Prénom"), ("Aubert", "Claire")), "a.csv")
    _import(app, tmp_path, (HELLOASSO, ("1", "02/09/2024 18:22", "Validé", "Aubert", "Claire")), "b.csv")
    assert _joined(app) is None


def test_of_the_orders_of_several_years_the_earliest_tells_the_day_of_joining(app: Application, tmp_path: Path) -> None:
    orders = (
        ("2", "03/09/2026 09:10", "Validé", "Aubert", "Claire"),
        ("1", "02/09/2024 18:22", "Validé", "Aubert", "Claire"),
    )
    _import(create_association(app), tmp_path, (HELLOASSO, *orders))
    assert _joined(app) == date(2024, 9, 2)


def test_another_day_of_joining_is_told_and_not_taken(app: Application, tmp_path: Path) -> None:
    create_association(app)
    _import(app, tmp_path, (("Société", "Date d'adhésion"), ("Les Saules", "01/03/2018")), "a.csv")
    later = csv_file(tmp_path / "b.csv", (("Société", "Date d'adhésion"), ("Les Saules", "01/03/2026")))
    report = app.imports.import_file(later)
    assert counts(report) == {"unchanged": 1}
    assert "01/03/2018" in report.lines[0].warnings[0]
    assert "01/03/2026" in report.lines[0].warnings[0]
    assert _joined(app, "Les Saules") == date(2018, 3, 1)
