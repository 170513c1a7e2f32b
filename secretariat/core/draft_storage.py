"""Store unsaved form input on this computer, in one file per association."""

from __future__ import annotations

import hashlib
import json
from contextlib import suppress
from pathlib import Path
from typing import Any

from secretariat.core.atomic_write import replace_file
from secretariat.core.encryption import EncryptionKey, KeyRequiredError, decrypt_bytes, encrypt_bytes
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError
from secretariat.core.file_names import ensure_folder
from secretariat.core.user_dirs import drafts_folder

Draft = dict[str, Any]


def move_drafts(old_target: str, new_target: str) -> None:
    """Make the drafts, if there are any, follow an association to another file or to a server."""
    with suppress(OSError):
        drafts_file(old_target).replace(drafts_file(new_target))


def drafts_file(target: str) -> Path:
    """Return the path of this workstation's drafts file for a database."""
    return drafts_folder() / f"{hashlib.sha256(target.encode()).hexdigest()[:16]}.json"


def read_drafts(file: Path) -> dict[str, Draft]:
    """Return the drafts by name; none if the file is missing, damaged or under an unknown key."""
    try:
        data = json.loads(decrypt_bytes(file.read_bytes()))
    except (OSError, ValueError, KeyRequiredError):
        return {}
    drafts = data.items() if isinstance(data, dict) else ()
    return {str(name): draft for name, draft in drafts if isinstance(draft, dict)}


def write_drafts(file: Path, drafts: dict[str, Draft], key: EncryptionKey | None) -> None:
    """Replace the stored drafts, encrypted if there is a key; without any draft, delete the file."""
    # Ignore failures: the input is still on the screen.
    with suppress_and_log("the drafts of forms were not saved", OSError, InfrastructureError):
        if not drafts:
            file.unlink(missing_ok=True)
            return

        ensure_folder(file.parent)
        partial = file.with_suffix(".new")
        partial.touch(mode=0o600)
        partial.write_bytes(encrypt_bytes(json.dumps(drafts, ensure_ascii=False).encode(), key))
        replace_file(partial, file)
