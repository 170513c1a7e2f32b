"""Where this seat keeps its settings, logs, drafts and backups; imports nothing of ours.

``SECRETARIAT_HOME`` moves the seat's folders (tests, portable use).
"""

from __future__ import annotations

import os
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from platformdirs import PlatformDirs


@cache
def _dirs() -> PlatformDirs:
    from platformdirs import PlatformDirs

    return PlatformDirs("Secretariat", appauthor=False, roaming=False)


def _home() -> Path | None:
    value = os.environ.get("SECRETARIAT_HOME")
    return Path(value) if value else None


def settings_file() -> Path:
    """The seat's settings, TOML."""
    home = _home()
    return (home or Path(_dirs().user_config_dir)) / "settings.toml"


def logs_folder() -> Path:
    """Where the rotating log files lie."""
    home = _home()
    return (home / "logs") if home else Path(_dirs().user_log_dir)


def drafts_folder() -> Path:
    """Where entries that were not recorded yet wait."""
    home = _home()
    return (home or Path(_dirs().user_data_dir)) / "drafts"


def instance_lock() -> Path:
    """The file that the first window of this seat holds; never in a folder that follows its user to other computers."""
    home = _home()
    return (home or Path(_dirs().user_data_dir)) / "window.lock"


def cache_folder() -> Path:
    """What can be made again at any time."""
    home = _home()
    return (home / "cache") if home else Path(_dirs().user_cache_dir)


def sent_notes() -> Path:
    """Where this seat writes down which e-mails left it."""
    return (_home() or Path(_dirs().user_data_dir)) / "sent.txt"


def seen_folder() -> Path:
    """Where this seat writes down the fingerprints of the registers that it saw, a file for each association."""
    return (_home() or Path(_dirs().user_data_dir)) / "seen"


def passing_notes() -> Path:
    """Where the processes of this seat write down what they will not keep."""
    home = _home()
    return (home or Path(_dirs().user_data_dir)) / "passing"


def backups_home() -> Path:
    """Where the backups of every association of this seat lie, a folder for each."""
    home = _home()
    return (home or Path(_dirs().user_data_dir)) / "backups"


def documents_folder() -> Path:
    """Where « Save as » starts."""
    return Path(_dirs().user_documents_dir)
