"""The commands on subsidies."""

from __future__ import annotations

import json
from functools import partial
from pathlib import Path
from zipfile import ZipFile

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.grants.commands import ShareExpenses
from secretariat.features.grants.service import GrantsService
from tests.helpers.cli.runner import Run


def test_a_grant_is_followed_by_commands(run: Run, demo: Path, tmp_path: Path) -> None:
    grants = partial(run, "--db", demo, "subsidies")
    id_ = json.loads(grants("add", "Département", "Ateliers", "10 000", "2020", "--json").out)["id"]
    assert grants("step", id_, "decision", "--on", "12/01/2020", "--amount", "8000").code == 0
    assert grants("step", id_, "advance", "--due", "01/04/2020", "--amount", "3000").code == 0
    assert grants("step", id_, "advance", "--on", "03/04/2020").code == 0
    (tmp_path / "frais.csv").write_text("Libellé;Payé;Compte\nSalles;20000;61", "utf-8")
    assert grants("import", id_, tmp_path / "frais.csv").code == 0
    app = Application(Store.open(str(demo)))
    service = app.service(GrantsService)
    expense_ids = tuple(cost.id for cost in service.detail(id_).costs)
    service.share_expenses(
        ShareExpenses(subsidy_id=id_, expense_ids=expense_ids, shares=(("Ateliers", 80), ("Siège", 30)))
    )
    app.close_without_backup()
    shown = json.loads(grants("show", id_, "--json").out)
    assert [float(shown[key]) for key in ("received", "kept", "asked_twice")] == [3000, 16000, 2000]
    assert "deux fois" in grants("show", id_).out
    assert json.loads(grants("deadlines", "--json").out)[0]["due_on"] == "2021-06-30"
    (tmp_path / "f.jpg").write_bytes(b"jpeg")
    assert grants("keep", id_, "vouchers", tmp_path / "f.jpg").code == 0
    assert json.loads(grants("dossier", id_, tmp_path / "d.zip", "--json").out)["to_supply"]
    assert {"00-a-fournir.txt", "03-justificatif-02-f.jpg"} < set(ZipFile(tmp_path / "d.zip").namelist())
    assert "Ateliers 2020" in grants().out


def test_the_grants_of_the_demonstration_add_up(run: Run, demo: Path) -> None:
    grants = partial(run, "--db", demo, "subsidies")
    listed = json.loads(grants("--json").out)["subsidies"]
    shown = [json.loads(grants("show", grant["id"], "--json").out) for grant in listed]
    assert {float(grant[key]) for grant in shown for key in ("asked_twice", "over_ceiling")} == {0}
    assert {float(grant["kept"]) for grant in shown} > {36_000, 63_450, 166_600}
