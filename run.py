"""Open the demo club (``python run.py``) or run the tests (``python run.py test``), installing dependencies first.

``python run.py test --all`` adds every other test, with PostgreSQL and Chromium. ``python run.py test dues`` runs every
test about the features that it names. Other arguments go to pytest. ``--language en`` or ``--language fr`` sets the
language of this run.

The environment is in ``.run``, which may be deleted at any time. This file runs before anything is installed, so it
uses only the standard library, must parse on unsupported Python versions, and hard-codes its messages.
"""

import argparse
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

from secretariat.core.system_language import detect_default_language

ROOT = Path(__file__).resolve().parent
PROJECT = ROOT / "pyproject.toml"
TRIED = ROOT / "constraints.txt"
OLDEST = tuple(int(part) for part in re.findall(r'\nrequires-python = ">=(\d+)\.(\d+)"', PROJECT.read_text("utf-8"))[0])
FOLDER = ROOT / ".run"
VENV = FOLDER / "venv"
READY = FOLDER / "ready"
PYTHON = VENV / ("Scripts/python.exe" if os.name == "nt" else "bin/python")
# Debian packages that the Qt wheels need.
QT_LIBRARIES = (
    "libglib2.0-0 libgl1 libegl1 libxkbcommon0 libfontconfig1 libdbus-1-3 "
    "libxcb-cursor0 libxkbcommon-x11-0 libxcb-icccm4 libxcb-keysyms1 libxcb-shape0"
)
BROWSERS = ("chromium", "chromium-browser", "google-chrome")


def main(words: "list[str]") -> None:
    """Set up the environment, then run the program or the tests."""
    words = take_language(words)
    check_python()
    if words[:1] not in ([], ["test"]):
        sys.exit(
            translate(
                "“python run.py” opens the demonstration; “python run.py test” runs the tests. "
                "Add “--language fr” for French.",
                "« python run.py » ouvre la démonstration ; « python run.py test » passe les tests. "
                "Ajoutez « --language en » pour l’anglais.",
            )
        )

    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # also stops child processes
    os.chdir(ROOT)
    os.environ["PYTHONPATH"] = str(ROOT)  # ignore any inherited path
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # cache bytecode on first import

    if words:
        prepare("[dev]")
        need_qt("offscreen")
        if "--all" in words:
            need_server()
            need_browser()
            need_print_server()
        hand_over("-m", "pytest", *words[1:])

    prepare("")
    if os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY"):
        need_qt("xcb")
    hand_over("-m", "secretariat", "demo", "--club", "--keep")


def take_language(words: "list[str]") -> "list[str]":
    """Apply ``--language`` to this script and to the program, and return the other arguments."""
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    parser.add_argument("--language", choices=("en", "fr"))
    options, others = parser.parse_known_args(words)
    if options.language:
        os.environ["SECRETARIAT_LANGUAGE"] = options.language
    return others


def translate(english: str, french: str) -> str:
    """Return the wording in the language of this run."""
    language = os.environ.get("SECRETARIAT_LANGUAGE") or detect_default_language()
    return french if language == "fr" else english


def check_python() -> None:
    """Exit if this Python is too old."""
    if sys.version_info < OLDEST:
        wanted, installed = (".".join(map(str, version[:2])) for version in (OLDEST, sys.version_info))
        sys.exit(
            translate(
                f"Secrétariat needs Python {wanted} or later; this is Python {installed}.",
                f"Secrétariat demande Python {wanted} ou plus récent ; celui-ci est Python {installed}.",
            )
        )


def prepare(extra: str) -> None:
    """Create the virtual environment unless a complete one matches this Python and the current requirements."""
    with alone():
        stamp_inputs = (sys.version, sys.base_prefix, str(ROOT), PROJECT.read_text("utf-8"), TRIED.read_text("utf-8"))
        stamp = hashlib.sha256("\0".join(stamp_inputs).encode()).hexdigest()
        there = READY.read_text("utf-8") if READY.exists() else ""
        if there in (stamp + extra, stamp + "[dev]"):
            return

        say(
            translate(
                "Setting up, only once; this takes a few minutes, depending on the connection.",
                "Préparation, une seule fois ; quelques minutes selon la connexion.",
            )
        )
        READY.unlink(missing_ok=True)  # an interrupted setup restarts from scratch
        if there != stamp:
            if importlib.util.find_spec("ensurepip") is None:
                add_to_system(
                    translate(
                        "Python is installed without its venv module", "Python est installé sans ses environnements"
                    ),
                    "python{}.{}-venv".format(*sys.version_info),
                )
            say(translate("  Creating the environment in .run…", "  Création de l’environnement dans .run…"))
            step(sys.executable, "-m", "venv", "--clear", str(VENV))

        say(
            translate(
                "  Downloading and installing the libraries…", "  Téléchargement et installation des bibliothèques…"
            )
        )
        quickly = ("--disable-pip-version-check", "--no-compile")  # most library modules are never imported
        step(
            str(PYTHON),
            "-m",
            "pip",
            "install",
            *quickly,
            "--no-input",
            "--only-binary=:all:",
            "--editable",
            f".{extra}",
        )
        READY.write_text(stamp + extra, "utf-8")
        say(translate("Setup is complete.", "La préparation est terminée."))


@contextlib.contextmanager
def alone() -> "Iterator[None]":
    """Hold the setup lock. An SQLite lock is portable and is released when its process exits."""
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
                    say(
                        translate(
                            "Another setup is running: waiting for it to finish.",
                            "Une préparation est déjà en cours ailleurs : la suite vient après elle.",
                        )
                    )
                is_waiting = True
        yield


def step(*command: str) -> None:
    """Run a setup command with pinned install and build versions; on failure, show its output and exit."""
    tried = dict.fromkeys(("PIP_CONSTRAINT", "PIP_BUILD_CONSTRAINT"), TRIED.name)  # pip splits paths on spaces
    result = subprocess.run(
        command, env={**os.environ, **tried}, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace"
    )
    if result.returncode:
        say(result.stdout)
        sys.exit(
            translate(
                "Setup stopped; the reason is above. "
                "Check the connection, close Secrétariat if it is open, then try again.",
                "La préparation s’est arrêtée ; la raison est ci-dessus. "
                "Vérifiez la connexion, fermez Secrétariat s’il est ouvert, puis recommencez.",
            )
        )


def need_qt(platform: str) -> None:
    """Install the system libraries for a Qt platform plug-in if it fails to load (Linux only)."""
    for plugin in VENV.glob(f"lib/python*/site-packages/PySide6/Qt/plugins/platforms/libq{platform}.so"):
        try:
            ctypes.CDLL(str(plugin))
        except OSError as missing:
            add_to_system(
                translate(
                    f"Qt lacks some system libraries ({missing})",
                    f"Il manque à Qt des bibliothèques du système ({missing})",
                ),
                QT_LIBRARIES,
            )


def need_server() -> None:
    """Install PostgreSQL for the multi-workstation tests if it is missing, or print how to."""
    is_there = shutil.which("initdb") or any(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
    if not is_there:
        add_for_tests(
            translate(
                "The tests with several computers need PostgreSQL",
                "PostgreSQL manque pour les essais à plusieurs postes",
            ),
            "postgresql",
        )


def need_browser() -> None:
    """Install Chromium for the mobile check-in tests if it is missing, or print how to."""
    if not any(map(shutil.which, BROWSERS)):
        add_for_tests(
            translate(
                "The tests of check-in by phone need Chromium",
                "Chromium manque pour les essais de la porte sur téléphone",
            ),
            "chromium",
        )


def need_print_server() -> None:
    """Install CUPS for the printing tests if it is missing, or print how to."""
    if not (shutil.which("cupsd") or shutil.which("/usr/sbin/cupsd")):
        add_for_tests(translate("The printing tests need CUPS", "CUPS manque pour les essais d’impression"), "cups")


def add_for_tests(reason: str, packages: str) -> None:
    """Install optional test packages on Linux, or print the install command and continue."""
    line = line_to_add(reason, packages) if sys.platform == "linux" else ""
    if line:
        say(
            translate(
                f"These tests are skipped. On Debian and Ubuntu, this line installs it:\n\n    {line}\n",
                f"Ces essais sont laissés de côté. Sous Debian et Ubuntu, cette ligne l’installe :\n\n    {line}\n",
            )
        )


def add_to_system(reason: str, packages: str) -> None:
    """Install required packages, or exit with the install command."""
    line = line_to_add(reason, packages)
    if line:
        sys.exit(
            translate(
                f"On Debian and Ubuntu, type this line, then try again:\n\n    {line}\n",
                f"Sous Debian et Ubuntu, tapez cette ligne, puis recommencez :\n\n    {line}\n",
            )
        )


def line_to_add(reason: str, packages: str) -> str:
    """Try apt-get if running as root; return an empty string on success, else the command for the user to run."""
    say(f"{reason}.")
    install = f"apt-get install -y --no-install-recommends {packages}"
    if shutil.which("apt-get") and os.geteuid() == 0:
        os.environ["DEBIAN_FRONTEND"] = "noninteractive"
        subprocess.run(["apt-get", "update", "-qq"])
        if subprocess.run(install.split()).returncode == 0:
            return ""
    return f'{"sudo sh -c" if shutil.which("sudo") else "su -c"} "apt-get update; {install}"'


def hand_over(*arguments: str) -> None:
    """Replace this process with the environment's Python; on Windows, run it as a child and wait."""
    command = [str(PYTHON), *arguments]
    if os.name == "posix":
        os.execv(command[0], command)
    program = subprocess.Popen(command)
    while True:
        with contextlib.suppress(KeyboardInterrupt):  # the child also receives Ctrl+C and handles it
            sys.exit(program.wait())


def say(sentence: str) -> None:
    print(sentence, file=sys.stderr, flush=True)


if __name__ == "__main__":
    try:
        main(sys.argv[1:])
    except KeyboardInterrupt:
        sys.exit(
            translate(
                "Interrupted: the next start will finish the setup.",
                "Interrompu : le prochain démarrage reprendra ce qui manque.",
            )
        )
