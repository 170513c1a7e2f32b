"""Test that what the Windows program is built from is pinned, complete and consistent with the project."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
import tomllib
from importlib import metadata
from pathlib import Path
from types import SimpleNamespace

import pytest
from packaging.markers import default_environment
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name
from packaging.version import Version

from secretariat.core.licences import format_licences
from secretariat.shell.selftest import OLDEST_PYTHON, OLDEST_SQLITE

ROOT = Path(__file__).resolve().parents[2]
LOCK = ROOT / "packaging" / "windows.lock"
WINDOWS = {
    **default_environment(),
    "sys_platform": "win32",
    "platform_system": "Windows",
    "platform_machine": "AMD64",
    "os_name": "nt",
    "python_version": "3.13",
    "python_full_version": "3.13.15",
}
# Development tools that check the source, build the guide or start a server, which is done on Linux only.
LINUX_ONLY = {
    "authlib",
    "check-jsonschema",
    "grimp",
    "import-linter",
    "mkdocs",
    "mypy",
    "oidc-provider-mock",
    "ruff",
    "werkzeug",
    "typst",
}


def _read_locked_versions() -> dict[str, str]:
    lines = [line for line in LOCK.read_text("utf-8").splitlines() if line and not line.startswith("#")]
    matches = [re.fullmatch(r"([\w.-]+)==(\S+) --hash=sha256:[0-9a-f]{64}", line) for line in lines]
    assert all(matches), "each line of the lock is one version with one hash"
    return {match[1]: match[2] for match in matches if match}


def _parse_windows_requirements(lines: list[str]) -> dict[str, Requirement]:
    wanted = [Requirement(line) for line in lines if line.strip() and not line.startswith("#")]
    return {
        canonicalize_name(requirement.name): requirement
        for requirement in wanted
        if requirement.marker is None or requirement.marker.evaluate(WINDOWS)
    }


def test_windows_lock_agrees_with_the_constraints() -> None:
    tried = _parse_windows_requirements((ROOT / "constraints.txt").read_text("utf-8").splitlines())
    wrong = {
        name: (version, str(tried[name].specifier))
        for name, version in _read_locked_versions().items()
        if name in tried and not tried[name].specifier.contains(version)
    }
    assert not wrong


def test_windows_lock_holds_every_dependency_of_the_project() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    extras = project["optional-dependencies"]
    asked = _parse_windows_requirements([*project["dependencies"], *extras["postgresql"], *extras["dev"]])
    locked = _read_locked_versions()

    for name, requirement in asked.items():
        if name not in LINUX_ONLY | {"secretariat"}:
            assert requirement.specifier.contains(locked[name]), name
    assert {"pip", "pyinstaller", "psycopg-binary", "shiboken6", "tzdata"} <= set(locked)


@pytest.mark.parametrize(
    ("packages", "extras"),
    [(["secretariat"], ["postgresql"]), (["tests", "benchmarks", "guide_builder"], ["postgresql", "dev"])],
)
def test_every_imported_library_is_declared(packages: list[str], extras: list[str]) -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    lines = project["dependencies"] + [line for extra in extras for line in project["optional-dependencies"][extra]]
    declared = {canonicalize_name(Requirement(line).name) for line in lines} | {"secretariat"}

    sources = (file.read_text("utf-8") for package in packages for file in (ROOT / package).rglob("*.py"))
    imported = {name for source in sources for name in re.findall(r"(?m)^ *(?:from|import) (\w+)", source)}
    providers = metadata.packages_distributions()
    libraries = (imported & providers.keys()) - sys.stdlib_module_names - set(packages)

    assert "sqlalchemy" in libraries
    assert {name for name in libraries if declared.isdisjoint(map(canonicalize_name, providers[name]))} == set()


def _read_runtime_records(monkeypatch: pytest.MonkeyPatch) -> dict[str, dict[str, str]]:
    """Return the locked packages by name, in the form of conda's records."""
    monkeypatch.syspath_prepend(str(ROOT / "packaging"))
    from runtime import read_lock

    records = {}
    for package, digest in read_lock().items():
        name, version, build = package.split("=")
        records[name] = {"name": name, "version": version, "build": build, "sha256": digest}
    return records


def test_the_locked_runtime_is_recent(monkeypatch: pytest.MonkeyPatch) -> None:
    records = _read_runtime_records(monkeypatch)

    assert Version(records["python"]["version"]).release >= OLDEST_PYTHON
    assert Version(records["libsqlite"]["version"]).release >= OLDEST_SQLITE


def test_a_runtime_package_with_another_hash_stops_the_build(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.syspath_prepend(str(ROOT / "packaging"))
    from runtime import check_hashes

    records = _read_runtime_records(monkeypatch)
    records["openssl"]["sha256"] = "0" * 64
    (tmp_path / "conda-meta").mkdir()
    for name, record in records.items():
        (tmp_path / "conda-meta" / f"{name}.json").write_text(json.dumps(record))
    with pytest.raises(SystemExit, match=r"lock: openssl=\S+$"):
        check_hashes(tmp_path)


def test_a_release_gets_the_client_id_of_the_repository(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.syspath_prepend(str(ROOT / "packaging"))
    from client_id import ACCOUNTS, fill_in

    source = ACCOUNTS.read_text("utf-8")
    client_id = "0a1b2c3d-0000-4000-8000-00000000000f"
    assert f'\nDEFAULT_CLIENT_ID = "{client_id}"\n' in fill_in(source, f"{client_id.upper()}\n")


def test_a_badly_formed_client_id_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.syspath_prepend(str(ROOT / "packaging"))
    from client_id import ACCOUNTS, fill_in

    with pytest.raises(ValueError, match="badly formed"):
        fill_in(ACCOUNTS.read_text("utf-8"), "secret")


def test_built_program_includes_the_vat_rules_of_every_member_state(monkeypatch: pytest.MonkeyPatch) -> None:
    from stdnum.eu import vat

    monkeypatch.syspath_prepend(str(ROOT / "packaging"))
    from bundled import VAT_COUNTRIES

    # Northern Ireland ("xi") is checked with the British rules.
    assert set(VAT_COUNTRIES) == vat.MEMBER_STATES - {"xi"} | {"gb"}


def test_the_windows_version_has_three_numbers() -> None:
    from secretariat import __version__

    assert re.fullmatch(r"\d+\.\d+\.\d+", __version__), "the installer and the version resource need them"


def test_the_installer_deletes_whole_folders_only_under_names_that_no_user_gives() -> None:
    script = (ROOT / "packaging" / "installer.nsi").read_text("utf-8")
    # The first three are the licences of a package, in each spelling of its name, and with its version.
    assert re.findall(r'RMDir /r "(.*)"', script) == [r"$3\$1", r"$3\$2", r"$3\$2", r"$INSTDIR\_internal"]
    assert not re.search(r"Delete .*[*?]", script)


@pytest.mark.skipif(not shutil.which("makensis"), reason="NSIS is not installed here: it is Debian's package nsis")
def test_the_installer_compiles_without_a_warning(tmp_path: Path) -> None:
    (tmp_path / "program").mkdir()
    (tmp_path / "program" / "secretariat.exe").touch()
    values = ["-DQUICK", "-DVERSION=1.2.3", f"-DSOURCE={tmp_path / 'program'}", f"-DTARGET={tmp_path / 'out.exe'}"]

    command = ["makensis", "-INPUTCHARSET", "UTF8", "-WX", "-V2", *values, ROOT / "packaging" / "installer.nsi"]
    subprocess.run(command, check=True, env=os.environ | {"LC_ALL": "C.UTF-8"})
    assert (tmp_path / "out.exe").is_file()


def test_the_installer_and_the_built_program_list_the_licences_of_what_was_collected(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.syspath_prepend(str(ROOT / "packaging"))
    from bundled import Report

    modules = [(name, f"{name}.pyc", "PYMODULE") for name in ("idna", "msal")]
    report = Report(SimpleNamespace(pure=modules, binaries=[], datas=[]), ROOT, "1.2.3")
    report.write(tmp_path)

    listed = (tmp_path / "_internal" / "licences" / "index.txt").read_text("utf-8")
    assert f"msal {metadata.version('msal')} — MIT" in listed
    assert "SQLAlchemy" not in listed

    assert {path.name for path in tmp_path.iterdir()} == {"_internal", "sbom.json"}, "the installer deletes no other"

    internal = tmp_path / "_internal"
    for name, source, _kind in report.metadata():
        (internal / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(source, internal / name)
    assert listed == format_licences(metadata.distributions(path=[str(internal)])) + "\n"
