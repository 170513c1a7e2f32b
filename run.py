"""Open the demo club (``python run.py``) or run the tests (``python run.py test``), installing dependencies first.

``python run.py test --all`` adds every other test, with PostgreSQL and CUPS. ``python run.py test dues`` runs every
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
PYPROJECT = ROOT / "pyproject.toml"
CONSTRAINTS = ROOT / "constraints.txt"

RUN_FOLDER = ROOT / ".run"
VENV = RUN_FOLDER / "venv"
VENV_PYTHON = VENV / ("Scripts/python.exe" if os.name == "nt" else "bin/python")
# Written at the end of a setup. Holds the fingerprint of its inputs, followed by the extra that was installed.
STAMP_FILE = RUN_FOLDER / "ready"
DEV_EXTRA = "[dev]"

APT_INSTALL = "apt-get install -y --no-install-recommends"
# Debian packages that the Qt wheels need.
QT_LIBRARIES = (
    "libglib2.0-0 libgl1 libegl1 libxkbcommon0 libfontconfig1 libdbus-1-3 "
    "libxcb-cursor0 libxkbcommon-x11-0 libxcb-icccm4 libxcb-keysyms1 libxcb-shape0"
)

SIGTERM_EXIT_CODE = 128 + signal.SIGTERM  # as shells report it


def main(arguments: "list[str]") -> None:
    """Set up the environment, then run the program or the tests."""
    arguments = apply_language_option(arguments)
    check_python()
    if arguments and arguments[0] != "test":
        sys.exit(
            translate(
                "“python run.py” opens the demonstration; “python run.py test” runs the tests. "
                "Add “--language fr” for French.",
                "« python run.py » ouvre la démonstration ; « python run.py test » passe les tests. "
                "Ajoutez « --language en » pour l’anglais.",
            )
        )

    signal.signal(signal.SIGTERM, lambda *_: sys.exit(SIGTERM_EXIT_CODE))  # also stops child processes
    os.chdir(ROOT)
    os.environ["PYTHONPATH"] = str(ROOT)  # ignore any inherited path
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # cache bytecode on first import

    if arguments:
        run_tests(arguments[1:])
    else:
        open_demonstration()


def run_tests(pytest_arguments: "list[str]") -> None:
    """Install what the tests need, then run pytest."""
    ensure_environment(DEV_EXTRA)
    ensure_qt_libraries("offscreen")
    if "--all" in pytest_arguments:
        ensure_postgresql()
        ensure_cups()

    exec_in_venv("-m", "pytest", *pytest_arguments)


def open_demonstration() -> None:
    """Install what the program needs, then open the demo club."""
    ensure_environment("")
    if os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY"):
        ensure_qt_libraries("xcb")

    exec_in_venv("-m", "secretariat", "demo", "--club", "--keep")


def apply_language_option(arguments: "list[str]") -> "list[str]":
    """Apply ``--language`` to this script and to the program, and return the other arguments."""
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    parser.add_argument("--language", choices=("en", "fr"))
    options, other_arguments = parser.parse_known_args(arguments)

    if options.language:
        os.environ["SECRETARIAT_LANGUAGE"] = options.language
    return other_arguments


def translate(english: str, french: str) -> str:
    """Return the wording in the language of this run."""
    language = os.environ.get("SECRETARIAT_LANGUAGE") or detect_default_language()
    return french if language == "fr" else english


def check_python() -> None:
    """Exit if this Python is too old."""
    minimum = read_minimum_python()
    if sys.version_info < minimum:
        wanted = "{}.{}".format(*minimum)
        installed = "{}.{}".format(*sys.version_info)
        sys.exit(
            translate(
                f"Secrétariat needs Python {wanted} or later; this is Python {installed}.",
                f"Secrétariat demande Python {wanted} ou plus récent ; celui-ci est Python {installed}.",
            )
        )


def read_minimum_python() -> "tuple[int, int]":
    """Return the oldest supported version as (major, minor). Old Pythons have no TOML parser, hence the pattern."""
    major, minor = re.findall(r'\nrequires-python = ">=(\d+)\.(\d+)"', PYPROJECT.read_text("utf-8"))[0]
    return int(major), int(minor)


def ensure_environment(extra: str) -> None:
    """Create the virtual environment unless a complete one matches this Python and the current requirements.

    ``extra`` is ``DEV_EXTRA`` for the tests, and empty for the program alone.
    """
    with hold_setup_lock():
        fingerprint = compute_setup_fingerprint()
        stamp = STAMP_FILE.read_text("utf-8") if STAMP_FILE.exists() else ""
        if stamp in (fingerprint + extra, fingerprint + DEV_EXTRA):  # the tests' environment also runs the program
            return

        print_message(
            translate(
                "Setting up, only once; this takes a few minutes, depending on the connection.",
                "Préparation, une seule fois ; quelques minutes selon la connexion.",
            )
        )
        STAMP_FILE.unlink(missing_ok=True)  # an interrupted setup restarts from scratch

        lacks_only_extra = stamp == fingerprint
        if not lacks_only_extra:
            create_venv()
        install_project(extra)

        STAMP_FILE.write_text(fingerprint + extra, "utf-8")
        print_message(translate("Setup is complete.", "La préparation est terminée."))


def compute_setup_fingerprint() -> str:
    """Hash what the environment depends on: this Python, the project's folder and the requirements."""
    inputs = (sys.version, sys.base_prefix, str(ROOT), PYPROJECT.read_text("utf-8"), CONSTRAINTS.read_text("utf-8"))
    return hashlib.sha256("\0".join(inputs).encode()).hexdigest()


def create_venv() -> None:
    """Create an empty virtual environment, in place of any earlier one."""
    if importlib.util.find_spec("ensurepip") is None:
        install_required_packages(
            translate("Python is installed without its venv module", "Python est installé sans ses environnements"),
            "python{}.{}-venv".format(*sys.version_info),
        )

    print_message(translate("  Creating the environment in .run…", "  Création de l’environnement dans .run…"))
    run_setup_command(sys.executable, "-m", "venv", "--clear", str(VENV))


def install_project(extra: str) -> None:
    """Install the project and its libraries in the virtual environment."""
    print_message(
        translate("  Downloading and installing the libraries…", "  Téléchargement et installation des bibliothèques…")
    )
    options = (
        "--disable-pip-version-check",
        "--no-compile",  # most library modules are never imported
        "--no-input",
        "--only-binary=:all:",
    )
    run_setup_command(str(VENV_PYTHON), "-m", "pip", "install", *options, "--editable", f".{extra}")


@contextlib.contextmanager
def hold_setup_lock() -> "Iterator[None]":
    """Hold the setup lock. An SQLite lock is portable and is released when its process exits."""
    RUN_FOLDER.mkdir(exist_ok=True)
    with contextlib.closing(sqlite3.connect(str(RUN_FOLDER / "lock"), timeout=0.2, isolation_level=None)) as lock:
        is_waiting = False
        while not lock.in_transaction:
            try:
                lock.execute("BEGIN EXCLUSIVE")
            except sqlite3.OperationalError as error:
                if error.sqlite_errorcode != sqlite3.SQLITE_BUSY:
                    raise
                if not is_waiting:
                    print_message(
                        translate(
                            "Another setup is running: waiting for it to finish.",
                            "Une préparation est déjà en cours ailleurs : la suite vient après elle.",
                        )
                    )
                is_waiting = True

        yield


def run_setup_command(*command: str) -> None:
    """Run a setup command with pinned install and build versions; on failure, show its output and exit."""
    # The path is relative to the project's folder, because pip splits paths on spaces.
    environment = {**os.environ, "PIP_CONSTRAINT": CONSTRAINTS.name, "PIP_BUILD_CONSTRAINT": CONSTRAINTS.name}
    result = subprocess.run(
        command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace"
    )

    if result.returncode != 0:
        print_message(result.stdout)
        sys.exit(
            translate(
                "Setup stopped; the reason is above. "
                "Check the connection, close Secrétariat if it is open, then try again.",
                "La préparation s’est arrêtée ; la raison est ci-dessus. "
                "Vérifiez la connexion, fermez Secrétariat s’il est ouvert, puis recommencez.",
            )
        )


def ensure_qt_libraries(platform: str) -> None:
    """Install the system libraries for a Qt platform plug-in if it fails to load (Linux only)."""
    for plugin in VENV.glob(f"lib/python*/site-packages/PySide6/Qt/plugins/platforms/libq{platform}.so"):
        try:
            ctypes.CDLL(str(plugin))
        except OSError as error:
            install_required_packages(
                translate(
                    f"Qt lacks some system libraries ({error})",
                    f"Il manque à Qt des bibliothèques du système ({error})",
                ),
                QT_LIBRARIES,
            )


def ensure_postgresql() -> None:
    """Install PostgreSQL for the multi-workstation tests if it is missing, or print how to."""
    is_installed = shutil.which("initdb") or any(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
    if not is_installed:
        install_optional_packages(
            translate(
                "The tests with several computers need PostgreSQL",
                "PostgreSQL manque pour les essais à plusieurs postes",
            ),
            "postgresql",
        )


def ensure_cups() -> None:
    """Install CUPS for the printing tests if it is missing, or print how to."""
    if not (shutil.which("cupsd") or shutil.which("/usr/sbin/cupsd")):
        install_optional_packages(
            translate("The printing tests need CUPS", "CUPS manque pour les essais d’impression"), "cups"
        )


def install_optional_packages(reason: str, packages: str) -> None:
    """Install optional test packages on Linux, or print the install command and continue."""
    if sys.platform == "linux" and not try_apt_install(reason, packages):
        command = format_manual_install_command(packages)
        print_message(
            translate(
                f"These tests are skipped. On Debian and Ubuntu, this line installs it:\n\n    {command}\n",
                f"Ces essais sont laissés de côté. Sous Debian et Ubuntu, cette ligne l’installe :\n\n    {command}\n",
            )
        )


def install_required_packages(reason: str, packages: str) -> None:
    """Install required packages, or exit with the install command."""
    if not try_apt_install(reason, packages):
        command = format_manual_install_command(packages)
        sys.exit(
            translate(
                f"On Debian and Ubuntu, type this line, then try again:\n\n    {command}\n",
                f"Sous Debian et Ubuntu, tapez cette ligne, puis recommencez :\n\n    {command}\n",
            )
        )


def try_apt_install(reason: str, packages: str) -> bool:
    """Print why packages are needed, install them if running as root with apt-get, and return whether that worked."""
    print_message(f"{reason}.")
    if not shutil.which("apt-get") or os.geteuid() != 0:
        return False

    os.environ["DEBIAN_FRONTEND"] = "noninteractive"
    subprocess.run(["apt-get", "update", "-qq"])
    return subprocess.run(f"{APT_INSTALL} {packages}".split()).returncode == 0


def format_manual_install_command(packages: str) -> str:
    """Return the shell command with which the user can install packages."""
    as_root = "sudo sh -c" if shutil.which("sudo") else "su -c"
    return f'{as_root} "apt-get update; {APT_INSTALL} {packages}"'


def exec_in_venv(*arguments: str) -> None:
    """Replace this process with the environment's Python; on Windows, run it as a child and wait."""
    command = [str(VENV_PYTHON), *arguments]
    if os.name == "posix":
        os.execv(command[0], command)

    child = subprocess.Popen(command)
    while True:
        with contextlib.suppress(KeyboardInterrupt):  # the child also receives Ctrl+C and handles it
            sys.exit(child.wait())


def print_message(message: str) -> None:
    print(message, file=sys.stderr, flush=True)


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
