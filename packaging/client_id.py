"""Write the project's Microsoft client id into the sources before a build: ``client_id.py ID``."""

from __future__ import annotations

import sys
from pathlib import Path
from uuid import UUID

ACCOUNTS = Path(__file__).resolve().parents[1] / "secretariat" / "features" / "mail" / "accounts.py"
_EMPTY = 'DEFAULT_CLIENT_ID = ""'


def fill_in(source: str, client_id: str) -> str:
    """Return the source with the id as the default. Raises ``ValueError`` if it is no id, or has no place."""
    if source.count(_EMPTY) != 1:
        raise ValueError(f"{_EMPTY} is not in {ACCOUNTS.name}")
    return source.replace(_EMPTY, f'DEFAULT_CLIENT_ID = "{UUID(client_id.strip())}"')


if __name__ == "__main__":
    ACCOUNTS.write_text(fill_in(ACCOUNTS.read_text("utf-8"), sys.argv[1]), "utf-8")
