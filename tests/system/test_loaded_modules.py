"""Check which modules a club's start and tabs import, in a process of their own."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from secretariat.core.registry import find_feature, get_features

pytestmark = pytest.mark.release

_VISIT_TABS = """
import json, sys, threading
from benchmarks.scenarios.driver import run_program, wait_until_idle
from secretariat.startup.ui.tabs import list_tabs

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

# Tables take the types of their columns from ``rules`` or ``records``, and hooks name their ``routes``.
_DECLARATIONS = {"models", "rules", "hooks", "commit_hooks", "routes"}
# The reminder to erase personal data also counts the people held by a feature that is off.
_RETENTION_QUERIES = {"charters.queries", "charters.rows", "gifts.queries", "gifts.rows", "press.queries", "press.rows"}


@pytest.fixture(scope="module")
def visit(club_demonstration: Path, tmp_path_factory: pytest.TempPathFactory) -> dict[str, list[str]]:
    """Open the club and each of its tabs; return its features, all modules, and those that the GUI thread imported."""
    folder = tmp_path_factory.mktemp("club")
    output = subprocess.check_output(
        [sys.executable, "-c", _VISIT_TABS, shutil.copy(club_demonstration, folder)],
        cwd=Path(__file__).parents[2],
        env=os.environ | {"SECRETARIAT_HOME": str(folder / "home")},
    )
    return dict(json.loads(output))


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

    assert loaded - _RETENTION_QUERIES == set()


def test_the_window_does_not_wait_for_the_dashboard_modules(visit: dict[str, list[str]]) -> None:
    dashboards = {f"{feature.package}.dashboard" for feature in get_features().values()}
    assert dashboards.intersection(visit["modules"])
    assert dashboards.intersection(visit["gui_imports"]) == set()
