"""Locate this workstation's settings, logs, drafts and backups. Imports no project module.

``SECRETARIAT_HOME`` overrides the location, for tests and portable use.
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


def _data_folder() -> Path:
    return _home() or Path(_dirs().user_data_dir)


def settings_file() -> Path:
    """Return the path of the workstation's TOML settings file."""
    home = _home()
    return (home or Path(_dirs().user_config_dir)) / "settings.toml"


def logs_folder() -> Path:
    """Return the folder of the rotating log files."""
    home = _home()
    return (home / "logs") if home else Path(_dirs().user_log_dir)


def drafts_folder() -> Path:
    """Return the folder where unsaved form input is kept."""
    return _data_folder() / "drafts"


def keys_folder() -> Path:
    """Return the folder of the keys of protected associations, each wrapped by a password."""
    return _data_folder() / "keys"


def sign_ins_folder() -> Path:
    """Return the folder of the encrypted tokens of mail accounts."""
    return _data_folder() / "sign-ins"


def instance_lock_file() -> Path:
    """Return the lock file held by the first running window; it is never in a roaming profile."""
    return _data_folder() / "window.lock"


def cache_folder() -> Path:
    """Return the folder for files that can be regenerated at any time."""
    home = _home()
    return (home / "cache") if home else Path(_dirs().user_cache_dir)


def sent_mail_log_file() -> Path:
    """Return the file that logs the e-mails sent from this workstation."""
    return _data_folder() / "sent.txt"


def seen_fingerprints_folder() -> Path:
    """Return the folder of minute book fingerprints seen by this workstation, one file per association."""
    return _data_folder() / "seen"


def temp_registry_folder() -> Path:
    """Return the folder where each process lists its temporary files."""
    return _data_folder() / "passing"


def backups_root() -> Path:
    """Return the folder that contains one backup folder per association."""
    return _data_folder() / "backups"


def versions_root() -> Path:
    """Return the folder that holds, per association, its other versions and the last actions seen here."""
    return _data_folder() / "versions"


def shared_root() -> Path:
    """Return the folder that holds, per shared association, its link and possibly its local file."""
    return _data_folder() / "shared"


def documents_folder() -> Path:
    """Return the user's documents folder, the default for « Save as »."""
    return Path(_dirs().user_documents_dir)
