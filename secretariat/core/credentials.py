"""Keep database and mail passwords in the system keyring, never in a stored or displayed URL."""

from __future__ import annotations

import logging
import os
import re
import sys
from urllib.parse import unquote, urlsplit

logger = logging.getLogger(__name__)


_SCHEME = r"postgres(?:ql)?(?:\+\w+)?://"
_IN_USERINFO = re.compile(rf"(?P<before>{_SCHEME}[^:/@\s]*):(?P<password>[^@\s]*)@")
_IN_QUERY = re.compile(rf"(?P<before>{_SCHEME}[^\s\"'?]*\?(?:[^\s\"']*&)?)password=(?P<password>[^&\s\"']*)&?")
# Each place where a URL may hold a password, and what replaces a match to leave the password out.
_PASSWORD_PATTERNS = ((_IN_USERINFO, r"\g<before>@"), (_IN_QUERY, r"\g<before>"))
_PASSWORDS_VARIABLE = "SECRETARIAT_PASSWORDS"
_session_passwords: dict[tuple[str, str], str] = {}


def extract_passwords(text: str) -> str:
    """Return the text without the passwords of its PostgreSQL URLs, and save them for :func:`get_password`."""
    for pattern, replacement in _PASSWORD_PATTERNS:
        for match in pattern.finditer(text):
            rest_of_url = re.split(r"[\s\"']", text[match.end() :], maxsplit=1)[0]
            save_password(match.expand(replacement) + rest_of_url, unquote(match["password"]))
        text = pattern.sub(replacement, text)
    return text


def _remove_passwords(text: str) -> str:
    for pattern, replacement in _PASSWORD_PATTERNS:
        text = pattern.sub(replacement, text)
    return text


def save_password(address: str, password: str) -> bool:
    """Save a password in the keyring and return whether that succeeded.

    Without a keyring, the password is kept in memory until the program exits.
    """
    if not password:
        return False

    key = _build_keyring_key(address)
    _session_passwords[key] = password

    try:
        import keyring

        keyring.set_password(*key, password)
    except Exception:  # a computer without a keyring asks again at the next start
        logger.info("the keyring did not save a password", exc_info=True)
        return False
    return True


def forget_password(address: str) -> None:
    """Delete a password from the keyring and from memory."""
    key = _build_keyring_key(address)
    _session_passwords.pop(key, None)
    try:
        import keyring

        keyring.delete_password(*key)
    except Exception:  # there was none, or no keyring
        return


def get_password(address: str) -> str | None:
    """Return the password for a server URL from memory, ``PGPASSWORD`` or the keyring; None if unknown."""
    key = _build_keyring_key(address)
    password = _session_passwords.get(key)
    if not password and address.startswith("postgres"):
        password = os.environ.get("PGPASSWORD")
    if password:
        return password

    try:
        import keyring

        return keyring.get_password(*key)
    except Exception:  # a computer without a keyring goes on without a password
        logger.info("the keyring cannot be read", exc_info=True)
        return None


def hide_command_line_passwords() -> None:
    """Re-execute the program without the passwords on its command line, which every user can read.

    Not done on Windows, where command lines are private and a process cannot be replaced.
    """
    arguments = sys.orig_argv
    stripped = [_remove_passwords(argument) for argument in arguments]
    if stripped != arguments and os.name == "posix" and _PASSWORDS_VARIABLE not in os.environ:
        secret = "\n".join(argument for argument, public in zip(arguments, stripped, strict=True) if argument != public)
        os.execve(sys.executable, [sys.executable, *stripped[1:]], {**os.environ, _PASSWORDS_VARIABLE: secret})

    # The new process receives the removed arguments through its environment.
    extract_passwords(os.environ.pop(_PASSWORDS_VARIABLE, ""))


def _build_keyring_key(address: str) -> tuple[str, str]:
    parts = urlsplit(address)
    return f"secretariat:{parts.hostname}/{parts.path.strip('/')}", unquote(parts.username or "")
