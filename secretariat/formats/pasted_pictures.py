"""Find the pictures that pasted HTML carries with it. Nothing is fetched from the network."""

from __future__ import annotations

import os
import re
from base64 import b64decode
from contextlib import suppress
from pathlib import Path
from tempfile import gettempdir
from urllib.parse import unquote

_DATA_ADDRESS = re.compile(r"data:image/[\w.+-]+;base64,(?P<content>.+)", re.IGNORECASE | re.DOTALL)
# An address with a host, or with two slashes before its path, names a file on another computer.
_LOCAL_ADDRESS = re.compile(r"file:///(?:(?P<drive>[a-z]:.+)|(?P<path>[^/\\].*))", re.IGNORECASE)
_OFFICE_FOLDER = "msohtmlclip"  # which is outside the temporary folder on a Mac


def find_pasted_picture(address: str) -> bytes | Path | None:
    """Return the content of a ``data:`` address, or the file that a word processor left for the clipboard.

    Any other address gives None: a web page must not be able to name a file of the user's.
    """
    if match := _DATA_ADDRESS.fullmatch(address):
        with suppress(ValueError):
            return b64decode(unquote(match["content"]))
    elif match := _LOCAL_ADDRESS.fullmatch(unquote(address)):
        path = Path(os.path.normpath(match["drive"] or f"/{match['path']}"))
        if path.is_relative_to(gettempdir()) or any(part.startswith(_OFFICE_FOLDER) for part in path.parts[:-1]):
            return path
    return None
