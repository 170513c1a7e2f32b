"""Load and save this workstation's settings: language, theme, recent files and window positions."""

from __future__ import annotations

import logging
import os
import tomllib
from dataclasses import asdict, dataclass, field, fields
from pathlib import Path
from typing import Any

from secretariat.core.credentials import extract_passwords
from secretariat.core.file_names import ensure_folder
from secretariat.core.user_dirs import settings_file

logger = logging.getLogger(__name__)


RECENT_FILES = 8


@dataclass(slots=True, kw_only=True)
class Settings:
    """Hold the workstation's settings; ``seat`` is its id, and ``ui`` holds widget states by name."""

    language: str = ""  # empty until the user chooses: the screens then follow the system
    theme: str = "system"  # system, light, dark
    text_size: int = 100  # per cent: 100, 112, 125
    actor: str = ""
    seat: str = field(default_factory=lambda: os.urandom(6).hex())
    last_file: str = ""
    open_last: bool = True
    recent_files: list[str] = field(default_factory=list)
    moved_files: dict[str, str] = field(default_factory=dict)  # the server to which each was moved
    last_printer: str = ""
    dictionary_words: list[str] = field(default_factory=list)  # added to the spelling dictionary
    mail: dict[str, Any] = field(default_factory=dict)  # the sender chosen and accounts confirmed, by association
    users: dict[str, str] = field(default_factory=dict)  # who works here, for each association that has users
    ui: dict[str, Any] = field(default_factory=dict)

    def remember_file(self, target: str) -> None:
        """Make a file or server URL the most recently opened one."""
        self.last_file = target
        others = [other for other in self.recent_files if other != target]
        self.recent_files = [target, *others][:RECENT_FILES]

    def choose_startup_target(self, requested: str | None = None) -> str:
        """Return the file or URL to open at startup: the requested one, else the last one, else an empty string."""
        if requested:
            return requested
        last = self.last_file if self.open_last else ""
        return last if "://" in last or os.path.exists(last) else ""

    def save(self, file: Path | None = None) -> None:
        """Write the settings file, ignoring write failures."""
        import tomli_w

        from secretariat.core.atomic_write import replace_file

        target = file or settings_file()
        content = {key: value for key, value in asdict(self).items() if value is not None}
        try:
            ensure_folder(target.parent)
            temporary = target.with_suffix(".new")
            temporary.touch(mode=0o600)
            temporary.write_bytes(tomli_w.dumps(content).encode())
            replace_file(temporary, target)
        except OSError:
            logger.info("the settings were not saved", exc_info=True)


def load_settings(file: Path | None = None) -> Settings:
    """Load the workstation's settings, using defaults for a missing file or for invalid values."""
    source = file or settings_file()
    try:
        content = source.read_text(encoding="utf-8")
        without_passwords = extract_passwords(content)  # 0.1.0 wrote them in the addresses of servers
        stored = tomllib.loads(without_passwords)
    except PermissionError:  # another instance may be writing the file
        return Settings()
    except (OSError, ValueError):
        settings = Settings()
        settings.save(source)  # persist the workstation id from the first start
        return settings

    settings = Settings()
    for setting in fields(Settings):
        value = stored.get(setting.name)
        if value is not None and isinstance(value, type(getattr(settings, setting.name))):
            setattr(settings, setting.name, value)

    if without_passwords != content:
        settings.save(source)
    return settings
