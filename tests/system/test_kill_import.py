"""Test that a program killed during an import saves either all of it or none of it."""

from __future__ import annotations

import csv
import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from tests.helpers.services.bank_sample import BRUME, CAILLOU, import_bank_lines
from tests.helpers.services.dues_sample import prepare_with_dues
from tests.helpers.tables import dump_tables

pytestmark = pytest.mark.release

MEMBERS = 1500
AFTER_COMMIT = 10_000  # more steps than any import has
# The child is killed when it reports its n-th step; the last ones are the writing and the commit.
SCRIPT = """
import os, signal, sys
from pathlib import Path
from secretariat.application import Application
from secretariat.core.progress import Progress
from secretariat.db import unit_of_work
from secretariat.db.store import Store
from secretariat.features.bank.service import BankService

target, source, step = sys.argv[1], sys.argv[2], int(sys.argv[3])
left = step

def tick():
    global left
    left -= 1
    if left < 0:
        os.kill(os.getpid(), signal.SIGKILL)

class Dies(Progress):
    def update(self, done, total, text=""):
        tick()

insert = unit_of_work.insert_columns
def dying_insert(session, table, columns):
    insert(session, table, columns)
    tick()
unit_of_work.insert_columns = dying_insert
app = Application(Store.open(target, actor="A", workstation="s"))
app.imports.import_file(Path(source), progress=Dies())
print("done", step - left, flush=True)
os.kill(os.getpid(), signal.SIGKILL)
"""


@pytest.fixture(scope="module")
def association_file(tmp_path_factory: pytest.TempPathFactory) -> Path:
    file = tmp_path_factory.mktemp("kill") / "a.secretariat"
    app = Application(Store.create(file, actor="A", workstation="s"))
    app.association.create_association(CreateAssociation(name="Les Amis du Marais"))
    app.store.close()
    return file


@pytest.fixture(scope="module")
def members_file(tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("list") / "liste.csv"
    with path.open("w", encoding="utf-8", newline="") as file:
        writer = csv.writer(file, delimiter=";")
        writer.writerow(("Société", "CP", "Ville", "Nom", "Prénom", "Effectif"))
        for number in range(MEMBERS):
            writer.writerow((f"Société {number}", "16000", "Angoulême", f"Nom{number}", "Ana", str(number % 40)))
    return path


@pytest.mark.skipif(not hasattr(signal, "SIGKILL"), reason="there is no SIGKILL here")
@pytest.mark.parametrize(("step", "count"), [(0, 0), (4, 0), (8, 0), (11, 0), (14, 0), (AFTER_COMMIT, MEMBERS)])
def test_a_killed_import_leaves_the_file_as_before_or_as_after(
    association_file: Path, members_file: Path, tmp_path: Path, step: int, count: int
) -> None:
    file = tmp_path / "a.secretariat"
    shutil.copy(association_file, file)

    content = _run_until_killed(SCRIPT, file, members_file, step)

    assert len(content["membership"]) == count
    assert len(content["headcount"]) == count


@pytest.mark.skipif(not hasattr(signal, "SIGKILL"), reason="there is no SIGKILL here")
@pytest.mark.parametrize(("step", "line_count", "statement_count"), [(4, 0, 0), (AFTER_COMMIT, 5_000, 1)])
def test_a_killed_import_of_a_statement_leaves_all_of_its_lines_or_none(
    association_file: Path, tmp_path: Path, step: int, line_count: int, statement_count: int
) -> None:
    file = tmp_path / "a.secretariat"
    statement = tmp_path / "releve.csv"
    shutil.copy(association_file, file)
    lines = (f"{number % 28 + 1:02}/03/2026;VIR MEMBRE {number};;60,00" for number in range(5_000))
    statement.write_text("\n".join(("Date;Libellé;Débit;Crédit", *lines)), encoding="utf-8")

    content = _run_until_killed(SCRIPT.replace("app.imports", "app.service(BankService)"), file, statement, step)

    assert len(content["bank_line"]) == line_count
    assert len(content["bank_statement"]) == statement_count
    assert len(content["account"]) == 3, "a first statement is of the bank account that every file has"


@pytest.mark.skipif(not hasattr(signal, "SIGKILL"), reason="there is no SIGKILL here")
@pytest.mark.parametrize(
    ("step", "count"),
    [
        pytest.param(0, 0, id="after a payment"),
        pytest.param(1, 0, id="after its split"),
        pytest.param(3, 0, id="after the last split"),
        pytest.param(4, 0, id="after the matches"),
        pytest.param(AFTER_COMMIT, 2, id="after the commit"),
    ],
)
def test_a_killed_batch_of_lines_leaves_all_of_its_payments_and_matches_or_none(
    tmp_path: Path, step: int, count: int
) -> None:
    file = tmp_path / "a.secretariat"
    app = Application(Store.create(file, actor="A", workstation="s"))
    prepare_with_dues(app)
    import_bank_lines(app, *(line.replace("/2027", "/2026").replace("COT", "") for line in (BRUME, CAILLOU)))
    app.store.close()

    # In place of the import, the child accepts the bank lines, and each addition of rows counts as a step.
    accept = (
        "add = unit_of_work.WriteUnit.add;"
        "unit_of_work.WriteUnit.add = lambda unit, row: (add(unit, row), tick())[0];"
        "add_all = unit_of_work.WriteUnit.add_all;"
        "unit_of_work.WriteUnit.add_all = lambda unit, rows: (add_all(unit, rows), rows and tick())[0];"
        "from tests.helpers.services.bank_sample import accept_first_proposals;"
        "accept_first_proposals(app, *app.service(BankService).unmatched_lines())"
    )
    content = _run_until_killed(
        SCRIPT.replace("app.imports.import_file(Path(source), progress=Dies())", accept), file, file, step
    )

    for table in ("ledger_transaction", "split", "bank_match"):
        assert len(content[table]) == count, table


def _run_until_killed(script: str, file: Path, source: Path, step: int) -> dict[str, list[tuple[Any, ...]]]:
    """Run an import that is killed at ``step``, check the file's integrity and return its tables."""
    child = subprocess.run(
        [sys.executable, "-c", script, str(file), str(source), str(step)],
        capture_output=True,
        text=True,
        timeout=120,
        env=os.environ | {"PYTHONPATH": str(Path(__file__).parents[2])},
        check=False,
    )
    assert child.returncode == -signal.SIGKILL, child.stderr
    if step == AFTER_COMMIT:
        assert "done" in child.stdout
    else:
        assert "done" not in child.stdout, "the import ended before the step that was to kill it"

    store = Store.open(file, actor="A", workstation="s")
    try:
        assert store.check_integrity() == "ok"
        return dump_tables(store)
    finally:
        store.close()
