"""Choose the language of the screens for a user who has saved no choice.

``run.py`` imports this module before anything is installed, even on a Python that is too old.
"""

import os
import re
import sys

_WINDOWS_PRIMARY_LANGUAGE_MASK = 0x3FF
_WINDOWS_FRENCH_OR_NONE = (0x0C, 0x00, 0x7F)  # LANG_FRENCH, LANG_NEUTRAL, LANG_INVARIANT
_NO_LANGUAGE = ("", "c", "posix")


def detect_default_language() -> str:
    """Return ``en`` if the system names a language other than French, and ``fr`` otherwise."""
    if sys.platform == "win32":
        import ctypes

        primary = ctypes.windll.kernel32.GetUserDefaultUILanguage() & _WINDOWS_PRIMARY_LANGUAGE_MASK
        return "fr" if primary in _WINDOWS_FRENCH_OR_NONE else "en"

    language = _read_language("LC_ALL") or _read_language("LC_MESSAGES") or _read_language("LANG")
    if language not in _NO_LANGUAGE:  # as in GNU gettext, the C locale ignores the list of preferences
        language = _read_language("LANGUAGE") or language
    return "fr" if language in ("fr", *_NO_LANGUAGE) else "en"


def _read_language(variable: str) -> str:
    """Return the first language code of an environment variable such as ``fr_BE.UTF-8`` or ``de:en``."""
    return re.split(r"[-_.@:]", os.environ.get(variable, ""))[0].lower()
