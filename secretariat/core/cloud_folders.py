"""Find this user's synchronised folders, where a backup survives the loss of the computer.

See docs/design/storage.md#backups.
"""

from __future__ import annotations

import os
import sys
from pathlib import Path

from secretariat.core.structs import Struct
from secretariat.core.unsafe_locations import find_synchronised_root
from secretariat.core.user_dirs import documents_folder

_BACKUPS_FOLDER_NAME = "Sauvegardes Secrétariat"


class CloudDestination(Struct, frozen=True):
    """Hold the name of a synchronised folder, such as « OneDrive », and its subfolder for backups."""

    name: str
    folder: Path


def find_cloud_destination() -> CloudDestination | None:
    """Return where to propose online backups: in a synchronised « Documents », else in OneDrive, else None."""
    for parent in _list_candidates():
        folder = parent / _BACKUPS_FOLDER_NAME
        root = find_synchronised_root(folder)
        if root is not None and os.path.isdir(parent):
            return CloudDestination(root.name, folder)
    return None


def list_cloud_folders() -> list[Path]:
    """List the synchronised folders, of any service, in which another computer may have left backups."""
    folders = dict.fromkeys((*_list_candidates(), *Path.home().glob("*")))
    return [
        folder for folder in folders if find_synchronised_root(folder / _BACKUPS_FOLDER_NAME) and os.path.isdir(folder)
    ]


def _list_candidates() -> list[Path]:
    # A personal account comes before an employer's.
    variables = ["OneDriveConsumer", "OneDriveCommercial"]
    named_folders: list[Path] = []

    # Windows may have a OneDrive folder and variable although nobody has signed in, and then uploads nothing.
    if sys.platform != "win32":
        variables.append("OneDrive")
        named_folders = sorted(Path.home().glob("OneDrive*"))

    accounts = [Path(value) for name in variables if (value := os.environ.get(name))]
    return [documents_folder(), *accounts, *named_folders]
