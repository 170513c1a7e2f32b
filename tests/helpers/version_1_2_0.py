"""Unpack the associations that version 1.2.0 wrote. ``tests/data/README.md`` describes them."""

from __future__ import annotations

import json
import lzma
import re
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path
from typing import Any, Literal
from uuid import uuid4

from secretariat.core.resources import resource_path
from secretariat.db.checksum import write_checksum
from tests.helpers import postgresql

Demonstration = Literal["club", "cluster"]

_FOLDER = Path(__file__).parents[1] / "data" / "1.2.0"
_ARCHIVES = {
    "club": resource_path("self_test") / "club-1.2.0.secretariat.xz",
    "cluster": _FOLDER / "cluster.secretariat.xz",
    "empty": _FOLDER / "empty.secretariat.xz",
    "merged": _FOLDER / "merged.secretariat.xz",
    "minutes": _FOLDER / "minutes.secretariat.xz",
    "sittings": _FOLDER / "sittings.secretariat.xz",
}


def unpack_file(
    name: Demonstration | Literal["empty", "merged", "minutes", "sittings"], folder: Path, *statements: str
) -> Path:
    """Write a file of 1.2.0 into a folder, and run SQL statements on it, without upgrading it."""
    file = folder / f"{name}.secretariat"
    file.write_bytes(lzma.decompress(_ARCHIVES[name].read_bytes()))

    if statements:
        edit_file(file, *statements)
    return file


def edit_file(file: Path, *statements: str) -> None:
    """Run SQL statements on a closed file, and give it a valid checksum again."""
    with closing(sqlite3.connect(file)) as connection, connection:
        for statement in statements:
            connection.execute(statement)
        connection.execute("PRAGMA user_version=0")  # otherwise the former checksum is taken to be up to date
    write_checksum(file)


def unpack_file_of_1_1_0(folder: Path) -> Path:
    """Write into a folder the choir that version 1.1.0 wrote."""
    file = folder / "choir.secretariat"
    file.write_bytes(lzma.decompress((_FOLDER.with_name("1.1.0") / "choir.secretariat.xz").read_bytes()))
    return file


def restore_dump(server: str, *statements: str, archive: Path = _FOLDER / "cluster.sql.xz") -> str:
    """Load a dump, by default of 1.2.0, into a new database of the ``server`` fixture, run SQL, and return its URL."""
    name = f"cluster_{uuid4().hex[:8]}"
    postgresql.execute_on(server.format(name="postgres"), f"CREATE DATABASE {name} TEMPLATE template0")
    url = server.format(name=name)

    bin_folder = postgresql.find_bin_folder()
    assert bin_folder is not None
    dump = lzma.decompress(archive.read_bytes())
    command = [bin_folder / "psql", "--no-psqlrc", "--set=ON_ERROR_STOP=1", "--single-transaction", "--file=-", url]
    subprocess.run(command, input=dump, stdout=subprocess.DEVNULL, check=True)

    for statement in statements:
        postgresql.execute_on(url, statement)
    return url


def load_minute_book_papers(name: Demonstration | Literal["minutes", "sittings"]) -> dict[str, str]:
    """Load what ``read_papers`` gave with 1.2.0, apart from two changes of wording.

    Its Word copies said under their title what is now in their footer. Its extracts of notes called them minutes, in a
    title that they repeated.
    """
    archive = _FOLDER / ("sittings-papers.json.xz" if name == "sittings" else "minute-book-papers.json.xz")
    notice = r"Copie du (procès-verbal|compte rendu)\. [^.]+\. | \(version \d\)"
    papers = json.loads(lzma.decompress(archive.read_bytes()))[name]
    title = r"Extrait du procès-verbal (.+?) Extrait du procès-verbal .+?, tenue le [^.]+\.(?= .* Compte rendu \d{4}-)"
    papers = {key: re.sub(title, r"Extrait du compte rendu \1", text) for key, text in papers.items()}
    return {key: re.sub(notice, "", text) if key.startswith("copy") else text for key, text in papers.items()}


def load_command_outputs(name: Demonstration) -> dict[str, Any]:
    """Load the JSON that 1.2.0 printed for a demonstration, by command."""
    return dict(json.loads((_FOLDER / f"{name}.json").read_text("utf-8")))


def load_finalised_report() -> dict[str, Any]:
    """Load the JSON that 1.2.0 printed for the cluster's finalised activity report of 2025."""
    return dict(json.loads(lzma.decompress((_FOLDER / "cluster-report-2025.json.xz").read_bytes())))
