"""Build file names that are valid on every system, and create missing folders."""

from __future__ import annotations

import mimetypes
import re
import unicodedata
from pathlib import Path

from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import collapse_spaces

ASSOCIATION_SUFFIX = ".secretariat"
MEMBER_LIST_PATTERNS = "*.csv *.txt *.xlsx *.ods *.xls *.vcf"
_RESERVED = frozenset(
    ["con", "prn", "aux", "nul", "clock$", "conin$", "conout$"]
    + [f"{port}{n}" for port in ("com", "lpt") for n in "0123456789¹²³"]
)
# In bytes, extension included: file systems allow 255, synchronised folders less.
_MAX_NAME_BYTES = 180
_INVISIBLE_CATEGORIES = frozenset({"Cc", "Cf", "Co", "Cn", "Cs"})


def safe_file_name(text: str) -> str:
    """Convert a text to a file name valid on Windows, macOS and Linux, keeping accents and the extension."""
    name = unicodedata.normalize("NFC", collapse_spaces(text))
    name = re.sub(r'\s*[<>:"/\\|?*\x00-\x1f\x7f]+\s*', "-", name)
    name = collapse_spaces("".join(char for char in name if unicodedata.category(char) not in _INVISIBLE_CATEGORIES))
    # Avoid hidden files and « .. ».
    name = name.strip(" .-")

    match = re.fullmatch(r"(.+?)(\.\w{1,12})", name)
    stem, extension = match.groups() if match else (name, "")
    max_bytes = _MAX_NAME_BYTES - len(extension.encode())
    stem = _truncate(stem, max_bytes)

    # Windows opens the device whatever follows the first dot.
    if stem.split(".")[0].strip().casefold() in _RESERVED:
        stem = _truncate(f"_{stem}", max_bytes)
    return f"{stem or 'document'}{extension}"


def _truncate(stem: str, max_bytes: int) -> str:
    return stem.encode()[:max_bytes].decode("utf-8", "ignore").rstrip(" .-")


def with_safe_name(file: Path) -> Path:
    """Return the path with a portable file name; a changed name is also made unique in its folder."""
    name = safe_file_name(file.name)
    return file if name == file.name else find_unused_path(file.with_name(name))


def find_unused_path(file: Path) -> Path:
    """Return the path if unused, otherwise the first free variant « name (2) », « name (3) »…"""
    candidate = file
    counter = 1
    while candidate.exists():
        counter += 1
        candidate = file.with_stem(f"{file.stem} ({counter})")
    return candidate


def ensure_folder(folder: Path) -> Path:
    """Create a folder if it is missing and return it. Raises ``InfrastructureError`` on failure."""
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise InfrastructureError(
            N_("The folder “{folder}” cannot be created. Choose another location."), folder=folder
        ) from error
    return folder


def guess_media_type(file_name: str) -> str:
    """Guess a media type from a file's extension, falling back on that of arbitrary binary data."""
    return mimetypes.guess_type(file_name)[0] or "application/octet-stream"
