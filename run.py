"""``python run.py`` opens the demonstration, ``python run.py test`` passes the tests; both prepare what they need.

``python run.py test --all`` adds the slow tests, with PostgreSQL and Chromium; other arguments go to pytest.

What is prepared stands in ``.run``, which may be deleted at any time. This file runs before anything is installed: it
uses the standard library only, can be read by Pythons that are too old, and says its few French sentences by itself.
"""

import contextlib
import ctypes
import hashlib
import importlib.util
import os
import re
import shutil
import signal
import sqlite3
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parent
PROJECT, TRIED = ROOT / "pyproject.toml", ROOT / "constraints.txt"
OLDEST = tuple(int(part) for part in re.findall(r'\nrequires-python = ">=(\d+)\.(\d+)"', PROJECT.read_text("utf-8"))[0])
if sys.version_info < OLDEST:
    wanted, found = (".".join(map(str, version[:2])) for version in (OLDEST, sys.version_info))
    sys.exit(f"Secrétariat demande Python {wanted} ou plus récent ; celui-ci est Python {found}.")

FOLDER = ROOT / ".run"
VENV, READY = FOLDER / "venv", FOLDER / "ready"
PYTHON = VENV / ("Scripts/python.exe" if os.name == "nt" else "bin/python")
# Debian's names of what the wheels of Qt expect of the system.
QT_LIBRARIES = (
    "libglib2.0-0 libgl1 libegl1 libxkbcommon0 libfontconfig1 libdbus-1-3 "
    "libxcb-cursor0 libxkbcommon-x11-0 libxcb-icccm4 libxcb-keysyms1 libxcb-shape0"
)
BROWSERS = ("chromium", "chromium-browser", "google-chrome")


def main(words: list[str]) -> None:
    """Prepare, then hand over to the program or to the tests."""
    if words[:1] not in ([], ["test"]):
        sys.exit("« python run.py » ouvre la démonstration ; « python run.py test » passe les tests.")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # what was started ends too
    os.chdir(ROOT)
    os.environ["PYTHONPATH"] = str(ROOT)  # this program, and nobody else's libraries
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # what is loaded is compiled once
    if words:
        prepare("[dev]")
        need_qt("offscreen")
        if "--all" in words:
            need_server()
            need_browser()
        hand_over("-m", "pytest", *words[1:])
    prepare("")
    if os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY"):
        need_qt("xcb")
    hand_over("-m", "secretariat", "demo", "--keep")


def prepare(extra: str) -> None:
    """Make the environment unless it is there: whole, of this Python, with the libraries of today's lists."""
    with alone():
        made_from = (sys.version, sys.base_prefix, str(ROOT), PROJECT.read_text("utf-8"), TRIED.read_text("utf-8"))
        stamp = hashlib.sha256("\0".join(made_from).encode()).hexdigest()
        there = READY.read_text("utf-8") if READY.exists() else ""
        if there in (stamp + extra, stamp + "[dev]"):
            return
        say("Préparation, une seule fois ; quelques minutes selon la connexion.")
        READY.unlink(missing_ok=True)  # an interrupted preparation is begun again from nothing
        if there != stamp:
            if importlib.util.find_spec("ensurepip") is None:
                add_to_system(
                    "Python est installé sans ses environnements", "python{}.{}-venv".format(*sys.version_info)
                )
            step(sys.executable, "-m", "venv", "--clear", str(VENV))
        quickly = ("--disable-pip-version-check", "--no-compile")  # most of what the libraries hold is never loaded
        step(str(PYTHON), "-m", "pip", "install", *quickly, "--editable", f".{extra}")
        READY.write_text(stamp + extra, "utf-8")


@contextlib.contextmanager
def alone() -> Iterator[None]:
    """One start prepares at a time. SQLite's lock is the same on every system, and goes with its process."""
    FOLDER.mkdir(exist_ok=True)
    with contextlib.closing(sqlite3.connect(str(FOLDER / "lock"), timeout=0.2, isolation_level=None)) as lock:
        is_waiting = False
        while not lock.in_transaction:
            try:
                lock.execute("BEGIN EXCLUSIVE")
            except sqlite3.OperationalError as error:
                if error.sqlite_errorcode != sqlite3.SQLITE_BUSY:
                    raise
                if not is_waiting:
                    say("Une préparation est déjà en cours ailleurs : la suite vient après elle.")
                is_waiting = True
        yield


def step(*command: str) -> None:
    """One step of the preparation, with the versions that were tried, for building too."""
    tried = dict.fromkeys(("PIP_CONSTRAINT", "PIP_BUILD_CONSTRAINT"), TRIED.name)  # pip cuts a path at its spaces
    if subprocess.run(command, env={**os.environ, **tried}).returncode:
        sys.exit(
            "La préparation s’est arrêtée ; la raison est ci-dessus. "
            "Vérifiez la connexion, fermez Secrétariat s’il est ouvert, puis recommencez."
        )


def need_qt(platform: str) -> None:
    """See to the system's libraries that Qt's plug-in of this name asks for; only Linux comes without them."""
    for plugin in VENV.glob(f"lib/python*/site-packages/PySide6/Qt/plugins/platforms/libq{platform}.so"):
        try:
            ctypes.CDLL(str(plugin))
        except OSError as missing:
            add_to_system(f"Il manque à Qt des bibliothèques du système ({missing})", QT_LIBRARIES)


def need_server() -> None:
    """See to Debian's PostgreSQL, which the tests of several seats start; where it cannot be had they are left out."""
    is_there = shutil.which("initdb") or any(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
    if not is_there:
        add_for_tests("PostgreSQL manque pour les essais à plusieurs postes", "postgresql")


def need_browser() -> None:
    """The same for Debian's Chromium, which stands for the telephones at the door."""
    if not any(map(shutil.which, BROWSERS)):
        add_for_tests("Chromium manque pour les essais de la porte sur téléphone", "chromium")


def add_for_tests(reason: str, packages: str) -> None:
    """Install packages that some tests need, or tell the line to type and go on without them."""
    line = line_to_add(reason, packages) if sys.platform == "linux" else ""
    if line:
        say(f"Ces essais sont laissés de côté. Sous Debian et Ubuntu, cette ligne l’installe :\n\n    {line}\n")


def add_to_system(reason: str, packages: str) -> None:
    """Install packages that nothing goes on without, or end with the line to type."""
    line = line_to_add(reason, packages)
    if line:
        sys.exit(f"Sous Debian et Ubuntu, tapez cette ligne, puis recommencez :\n\n    {line}\n")


def line_to_add(reason: str, packages: str) -> str:
    """Install packages where this is a Debian and allowed; else the line that does it."""
    say(f"{reason}.")
    install = f"apt-get install -y --no-install-recommends {packages}"
    if shutil.which("apt-get") and os.geteuid() == 0:
        os.environ["DEBIAN_FRONTEND"] = "noninteractive"
        subprocess.run(["apt-get", "update", "-qq"])
        if subprocess.run(install.split()).returncode == 0:
            return ""
    return f'{"sudo sh -c" if shutil.which("sudo") else "su -c"} "apt-get update; {install}"'


def hand_over(*arguments: str) -> None:
    """Become the program that was prepared; Windows cannot: there, wait for it."""
    command = [str(PYTHON), *arguments]
    if os.name == "posix":
        os.execv(command[0], command)
    program = subprocess.Popen(command)
    while True:
        with contextlib.suppress(KeyboardInterrupt):  # the program hears it too, and ends as it wishes
            sys.exit(program.wait())


def say(sentence: str) -> None:
    print(sentence, file=sys.stderr, flush=True)


if __name__ == "__main__":
    try:
        main(sys.argv[1:])
    except KeyboardInterrupt:
        sys.exit("Interrompu : le prochain démarrage reprendra ce qui manque.")
