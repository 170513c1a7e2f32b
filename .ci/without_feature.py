"""Check that the program works without the folder of an optional feature: ``without_feature.py [NAME…]``.

In a copy of the sources that lacks the folder, it builds the demonstration, prints cards and shows every page. Without
a name, it tries each optional feature in turn.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from secretariat.core.registry import list_optional_features

ROOT = Path(__file__).resolve().parents[1]
SHOW_EVERY_PAGE = """
import os, sys
from PySide6.QtWidgets import QApplication
from secretariat.core.workstation_settings import Settings
from secretariat.hookspecs.window import PAGES
from tests.helpers.ui.windows import make_test_window, settle

errors = []
sys.excepthook = lambda *error: (errors.append(error), sys.__excepthook__(*error))
application = QApplication([])
window = make_test_window(Settings(actor="Camille Morel"))
window.open_target("demo.secretariat")
settle(window)
assert window.context.app is not None
keys = [page.key for page in PAGES.all() if page.tab]
for key in keys:
    window.show_tab(key)
    settle(window)
print(len(keys), "pages shown", flush=True)
os._exit(bool(errors))
"""


def try_without(name: str) -> None:
    """Run the checks without one feature. Raises ``CalledProcessError`` if one fails."""
    with tempfile.TemporaryDirectory() as folder:
        for part in ("secretariat", "resources", "tests"):
            shutil.copytree(ROOT / part, Path(folder, part))
        shutil.rmtree(Path(folder, "secretariat", "features", name))
        environment = os.environ | {"PYTHONPATH": folder, "SECRETARIAT_HOME": folder, "QT_QPA_PLATFORM": "offscreen"}
        print(f"Without {name}:", flush=True)
        for arguments in (
            ("-m", "secretariat", "demo", "demo.secretariat", "--no-window"),
            ("-m", "secretariat", "--db", "demo.secretariat", "cards", "cards.pdf"),
            ("-c", SHOW_EVERY_PAGE),
        ):
            subprocess.run([sys.executable, *arguments], cwd=folder, env=environment, check=True, timeout=900)


if __name__ == "__main__":
    for feature_name in sys.argv[1:] or [feature.name for feature in list_optional_features()]:
        try_without(feature_name)
