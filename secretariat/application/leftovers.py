"""Remove or encrypt what an association leaves on this computer outside its file.

See docs/design/sharing.md#encryption.
"""

from __future__ import annotations

import shutil
from pathlib import Path

from secretariat.core.draft_storage import drafts_file, read_drafts, write_drafts
from secretariat.core.user_dirs import cache_folder
from secretariat.db.backups.backup import list_backups
from secretariat.db.raw_sqlite import read_file_key


def remove_opened_documents() -> None:
    """Delete the unencrypted copies made for other programs. A locked copy is deleted at the next start."""
    for name in ("records", "drafts", "letters"):
        shutil.rmtree(cache_folder() / name, ignore_errors=True)


def convert_leftovers(file: Path) -> None:
    """Rewrite a file's drafts with its current key and, if it has one, delete the documents that may quote it."""
    key = read_file_key(file)
    for path in {str(file), *(backup.original for backup in list_backups(file))}:
        if drafts := read_drafts(drafts_file(path)):
            write_drafts(drafts_file(path), drafts, key)

    if key is not None:
        remove_opened_documents()
