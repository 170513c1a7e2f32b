"""The user's language: gettext catalogues looked up at call time, French first."""

from __future__ import annotations

import enum
import gettext as _gettext
import io
import os
import re
import struct
from collections.abc import Mapping
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from typing import Any, Self, TypeVar

Reason = tuple[str, Mapping[str, Any]]
"""An ``N_`` message and its plain values."""

DEFAULT_LANGUAGE, SOURCE_LANGUAGE = "fr", "en"

_language = DEFAULT_LANGUAGE
_catalogues: dict[str, _gettext.NullTranslations] = {}


def N_(message: str) -> str:
    """Mark a message for translation where it is shown."""
    return message


class Labelled(enum.StrEnum):
    """The words of a closed list, each with the message that people read."""

    label: str

    def __new__(cls, value: str, label: str = "") -> Self:
        word = str.__new__(cls, value)
        word._value_, word.label = value, label
        return word


W = TypeVar("W", bound=Labelled)


def labels(words: type[W]) -> dict[W, str]:
    """What people read, by word."""
    return {each: each.label for each in words}


def _(message: str, **values: object) -> str:
    """The message in the user's language, with its named values filled in."""
    text = message and _catalogue().gettext(message)  # the translation of nothing is the catalogue's header
    return _filled(text, values) if values else text


def ngettext(singular: str, plural: str, count: int, **values: object) -> str:
    """The message in the number that ``count`` asks for; ``{count}`` is always available."""
    shown = values.pop("shown", None)
    text = _catalogue().ngettext(singular, plural, count)
    return _filled(text, {"count": shown if shown is not None else count, **values})


def pgettext(context: str, message: str, **values: object) -> str:
    """The message for one context, where the same English word has two French ones."""
    key = f"{context}\x04{message}"
    text = _catalogue().gettext(key)
    if text == key:
        text = message
    return _filled(text, values) if values else text


_BEFORE_NAME = re.compile(r"\b(de|le|que) {(\w+)}")


@lru_cache(maxsize=4096)
def _elided(text: str) -> tuple[str, tuple[tuple[str, str], ...]]:
    """« Pouvoir {de_name} » for « Pouvoir de {name} », and the words to put before which values."""
    return _BEFORE_NAME.sub(r"{\1_\2}", text), tuple(_BEFORE_NAME.findall(text))


def _filled(text: str, values: Mapping[str, object]) -> str:
    """The text with its values; French « de », « le » and « que » are elided: « de Claire », « d’Écume »."""
    text, before = _elided(text)
    if before:
        from secretariat.base.text import with_word

        values = {**values, **{f"{word}_{name}": with_word(word, values[name]) for word, name in before}}
    return text.format(**values)


def languages() -> dict[str, str]:
    """Every language by its code, called as it calls itself: French first, English last; a catalogue makes one."""
    translated = sorted((po.stem for po in _folder().glob("*.po")), key=lambda code: (code != DEFAULT_LANGUAGE, code))
    return {code: _catalogue(code).gettext(N_("English")) for code in (*translated, SOURCE_LANGUAGE)}


def set_language(code: str) -> None:
    """Choose the language of everything said from now on; an unknown one falls back to French."""
    global _language
    is_known = code == SOURCE_LANGUAGE or (code.isidentifier() and (_folder() / f"{code}.po").is_file())
    _language = code if is_known else DEFAULT_LANGUAGE


def language() -> str:
    """The chosen language's code, ``fr`` or ``en``."""
    return _language


def _folder() -> Path:
    from secretariat.base.resources import resource

    return resource("locale")


def _catalogue(code: str = "") -> _gettext.NullTranslations:
    code = code or _language
    found = _catalogues.get(code)
    if found is None:
        found = _catalogues[code] = _load(code)
    return found


def _load(code: str) -> _gettext.NullTranslations:
    if code == SOURCE_LANGUAGE:
        return _gettext.NullTranslations()
    from secretariat.base.catalogues import compiled, compiled_name
    from secretariat.base.folders import cache_folder

    po = _folder() / f"{code}.po"
    source = po.read_bytes()
    name = compiled_name(code, source)
    for folder in (po.parent, cache_folder()):
        with suppress(OSError, ValueError, struct.error), (folder / name).open("rb") as file:
            return _gettext.GNUTranslations(file)
    content = compiled(source)
    with suppress(OSError):  # a seat that cannot write compiles it again at the next start
        cache_folder().mkdir(parents=True, exist_ok=True)
        written = cache_folder() / f"{name}-{os.getpid()}"
        written.write_bytes(content)
        written.replace(written.with_name(name))
    return _gettext.GNUTranslations(io.BytesIO(content))
