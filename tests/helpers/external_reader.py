"""Open the same database file from another process."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

_COUNT_SCRIPT = """
import sqlite3, sys
connection = sqlite3.connect(sys.argv[1])
print(connection.execute("SELECT count(*) FROM journal_entry").fetchone()[0])
connection.close()
"""


def count_entries_externally(file: Path) -> int:
    """Count journal entries from a subprocess, which removes the WAL if it is the last to close the file."""
    result = subprocess.run(
        [sys.executable, "-c", _COUNT_SCRIPT, str(file)], check=True, capture_output=True, text=True
    )
    return int(result.stdout)


def holds_file_locks(file: Path) -> bool:
    """Return whether this process still locks its open file, so that no other process can remove the WAL."""
    journal = Path(f"{file}-wal")
    assert journal.exists()
    count_entries_externally(file)
    return journal.exists()
