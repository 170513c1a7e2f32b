"""Ship a single OpenSSL on Windows by patching libpq to use Python's."""

from __future__ import annotations

import re
from pathlib import Path, PurePath

Entry = tuple[str, str, str]
_VENDORED_DLL = re.compile(rb"(lib(?:crypto|ssl)-3)-x64-[0-9a-f]{32}\.dll\0")


def with_one_openssl(binaries: list[Entry], folder: Path) -> list[Entry]:
    """Return ``binaries`` without psycopg's OpenSSL, and write a patched libpq to ``folder``.

    The hashed DLL names inside libpq are replaced with Python's shorter names, NUL-padded to the same length.
    """
    entries: list[Entry] = []
    for destination, source, kind in binaries:
        name = PurePath(destination.replace("\\", "/")).name
        if _VENDORED_DLL.fullmatch(name.encode() + b"\0"):
            continue
        if name.startswith("libpq-"):
            changed, count = _VENDORED_DLL.subn(
                lambda match: (match[1] + b".dll").ljust(len(match[0]), b"\0"), Path(source).read_bytes()
            )
            if count != 2:
                raise ValueError(f"{name} asks for {count} libraries of OpenSSL, not for two")
            source = str(folder / name)
            Path(source).write_bytes(changed)
        entries.append((destination, source, kind))
    return entries
