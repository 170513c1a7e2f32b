"""Test that the previews of a payment and of an import go through the pipeline, as their actions do."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.commands import EditPayment
from tests.helpers import member_imports
from tests.helpers.commit_steps import run_before_commits
from tests.helpers.services.accounting_sample import pay
from tests.helpers.services.marked_club import OCTOBER, MarkedClub


def test_the_preview_of_a_corrected_payment_announces_its_effects(app: Application, tmp_path: Path) -> None:
    club = MarkedClub(app, tmp_path)
    command = EditPayment(id=pay(app, club.find("Carla").id, 30, OCTOBER), amount=Decimal(50))
    notices: list[str] = []
    app.store.changes.subscribe(lambda changes: notices.extend(changes.notices))

    preview = app.dues.preview_payment_edit(command)
    assert club.read_mark("Carla") == 50
    app.dues.edit_payment(command)

    assert club.read_mark("Carla") == 30
    assert any("Réglé avant l’import" in sentence for sentence in preview.consequences)
    assert list(preview.consequences) == notices


def test_the_preview_of_an_import_reports_the_refusal_of_a_check(app: Application, tmp_path: Path) -> None:
    def refuse(_unit: WriteUnit) -> None:
        raise UserError("Refused by a check")

    MarkedClub(app, tmp_path)
    path = tmp_path / "suite.csv"
    path.write_text("Nom;Prénom;Tarif\nDenis;Dora;Adulte\n", encoding="utf-8")
    run_before_commits(app, refuse)

    assert "Refused by a check" in member_imports.import_file(app, path, dry_run=True).notes
