"""Check which modules a club's start and tabs import, in a process of their own."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path
from typing import Any

import pytest

from secretariat.core.registry import find_feature, get_features

pytestmark = pytest.mark.release

_VISIT_TABS = """
import json, sys, threading
from benchmarks.scenarios.driver import run_program, wait_until_idle
from secretariat.shell.ui.tabs import list_tabs

gui_imports = []

class ImportRecorder:
    def find_spec(self, name, path, target=None):
        if threading.current_thread() is threading.main_thread():
            gui_imports.append(name)

def visit_tabs(window):
    wait_until_idle(window)
    features = window.context.features
    for tab in list_tabs(features):
        window.show_tab(tab)
        wait_until_idle(window)
    return {"features": list(features), "modules": list(sys.modules), "gui_imports": gui_imports}

sys.meta_path.insert(0, ImportRecorder())
print(json.dumps(run_program(["open", sys.argv[1]], visit_tabs)))
"""

_SHOW_LIST = """
import json, sys
from benchmarks.scenarios.driver import run_program, wait_until, wait_until_idle, wait_until_open
from secretariat.shell.ui import page_preloading

def show_list(window):
    wait_until_open(window)
    window.show_tab("members")
    wait_until(window.current_page().model.rowCount)
    wait_until_idle(window)
    return list(sys.modules)

# Preloading imports every service and page once the list is shown, which would hide what the list itself needs.
page_preloading.preload_pages = lambda *arguments: None
print(json.dumps(run_program(["open", sys.argv[1]], show_list)))
"""

# Packages and modules that neither the list of members nor the record beside it shows.
_NOT_FOR_THE_LIST = (
    "secretariat.features.dues.service",
    "secretariat.features.dues.ui.shared.enrolment_fields",
    "secretariat.features.events.service",
    "secretariat.features.mail.ui.composer",
    "secretariat.features.meetings.queries",
    "secretariat.features.meetings.service",
    "secretariat.features.member_import.service",
    "secretariat.features.member_import.ui",
    "secretariat.features.members_tab.ui.editor",
    "secretariat.formats.table_reader",
    "secretariat.formats.table_writer",
    "secretariat.pdf.writer",
    "secretariat.ui.dialogs.base",
    "secretariat.ui.widgets.validated_form_grid",
)

# Tables take the types of their columns from ``rules`` or ``records``, and hooks name their ``routes``.
_DECLARATIONS = {"models", "rules", "hooks", "commit_steps", "routes"}
# The reminder to erase personal data also counts the people held by a feature that is off.
_RETENTION_QUERIES = {"charters.queries", "charters.rows", "gifts.queries", "gifts.rows", "press.queries", "press.rows"}
# Issuing a tax receipt stays undoable while gifts are off.
_UNDO_HANDLERS = {"gifts.receipt_checks"}


@pytest.fixture(scope="module")
def visit(club_demonstration: Path, tmp_path_factory: pytest.TempPathFactory) -> dict[str, list[str]]:
    """Open the club and each of its tabs; return its features, all modules, and those that the GUI thread imported."""
    return dict(_run_on_copy(_VISIT_TABS, club_demonstration, tmp_path_factory.mktemp("club")))


def _run_on_copy(script: str, file: Path, folder: Path) -> Any:
    """Run a script on a copy of a file, with a new home in ``folder``, and return the JSON that it prints."""
    output = subprocess.check_output(
        [sys.executable, "-c", script, shutil.copy(file, folder)],
        cwd=Path(__file__).parents[2],
        env=os.environ | {"SECRETARIAT_HOME": str(folder / "home")},
    )
    return json.loads(output)


def test_the_first_list_loads_no_editor_dialog_or_pdf_writer(club_demonstration: Path, tmp_path: Path) -> None:
    # A name that no longer exists would forbid nothing.
    assert [name for name in _NOT_FOR_THE_LIST if find_spec(name) is None] == []

    modules = _run_on_copy(_SHOW_LIST, club_demonstration, tmp_path)
    assert set(_NOT_FOR_THE_LIST).intersection(modules) == set()


def test_the_first_list_of_a_cluster_loads_no_service_of_dues(small_demonstration: Path, tmp_path: Path) -> None:
    modules = _run_on_copy(_SHOW_LIST, small_demonstration, tmp_path)
    assert "secretariat.features.dues.queries.call_headcounts" in modules
    assert "secretariat.features.dues.service" not in modules


def test_a_feature_that_is_off_loads_only_its_declarations(visit: dict[str, list[str]]) -> None:
    switched_off = get_features().keys() - visit["features"]
    assert {"charters", "grants", "press", "projects"} <= switched_off

    loaded = set()
    for module in visit["modules"]:
        feature = find_feature(module)
        if feature is None or feature.name not in switched_off or module == feature.package:
            continue
        name = module.removeprefix(f"{feature.package}.")
        if name not in _DECLARATIONS:
            loaded.add(f"{feature.name}.{name}")

    assert loaded - _RETENTION_QUERIES - _UNDO_HANDLERS == set()


def test_the_window_does_not_wait_for_the_dashboard_modules(visit: dict[str, list[str]]) -> None:
    dashboards = {f"{feature.package}.dashboard" for feature in get_features().values()}
    assert dashboards.intersection(visit["modules"])
    assert dashboards.intersection(visit["gui_imports"]) == set()
