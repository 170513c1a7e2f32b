"""Try every write action under every role, and check that every table declares its permission.

See docs/design/sharing.md#roles.
"""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

import secretariat.application  # noqa: F401  (imports all models)
from secretariat.core.roles import Permission
from secretariat.db.change_journal import RowChange
from secretariat.db.model_base import Base
from secretariat.db.permissions import SUPPORT_TABLES, find_needed_permission, get_declared_permission
from tests.helpers.roles.role_trials import list_write_sites

pytestmark = pytest.mark.release  # scenarios across features

_SCENARIOS = Path(__file__).with_name("role_scenarios.txt")
_TRIED_OTHERWISE = {
    "db/undo:undo": "tried after each action",
    "db/undo:redo": "tried after each action",
    "association/export_service:write_archive": "changes no table; test_full_export.py checks who is refused",
    "privacy/erasure_repeating:repeat_erasure": "works on the closed copy of a restore, in which nobody has a role",
    "committees/departed_officers:settle_before_certifying": "test_departed_directors.py checks who is refused",
    "dues/demo:leave_to_renew": "builds a demonstration, which has no users",
    "ledger/demo:create_demo_book": "builds a demonstration, which has no users",
    "members/demo:save_demo_members": "builds a demonstration, which has no users",
    "annual_report/demo:write_demo_report": "builds a demonstration, which has no users",
    "annual_report/demo:write_report_to_approve": "builds a demonstration, which has no users",
}


def test_every_table_declares_its_permission() -> None:
    models = [mapper.class_ for mapper in Base.registry.mappers]
    assert [model.__name__ for model in models if get_declared_permission(model) is None] == []
    assert set(Base.metadata.tables) == {model.__tablename__ for model in models} | SUPPORT_TABLES


def test_undeclared_table_is_only_for_the_full_role() -> None:
    assert find_needed_permission([RowChange("unknown", 1, 1, "block")]) is Permission.ADMINISTRATION


@pytest.mark.release
@pytest.mark.runs_first
@pytest.mark.timeout(1200)
def test_every_write_action_is_allowed_or_refused_as_each_role_expects(tmp_path: Path) -> None:
    """For a new action, name a test that performs it in role_scenarios.txt, and its roles in role_expectations.py."""
    command = [sys.executable, "-m", "pytest", "-n0", "-p", "tests.helpers.roles.role_trials", "-m", "not postgresql"]
    run = subprocess.run(
        [*command, f"--basetemp={tmp_path / 'scenarios'}", "-p", "no:cacheprovider", f"@{_SCENARIOS}"],
        cwd=Path(__file__).parents[2],
        env={name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")}
        | {"ROLE_REPORT": str(tmp_path / "report.json")},
        capture_output=True,
        encoding="utf-8",
        errors="replace",
        check=False,
    )

    assert run.returncode == 0, run.stdout + run.stderr
    report = json.loads((tmp_path / "report.json").read_text(encoding="utf-8"))
    assert report["failures"] == []
    assert list_write_sites("write") - report["tried"].keys() == _TRIED_OTHERWISE.keys()
