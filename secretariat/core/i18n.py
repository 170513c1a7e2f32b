"""Translate messages at call time with gettext catalogues; French is the default language."""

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
"""An untranslated ``N_`` message and its values."""

DEFAULT_LANGUAGE = "fr"
SOURCE_LANGUAGE = "en"

_language = DEFAULT_LANGUAGE
_catalogues: dict[str, _gettext.NullTranslations] = {}


def N_(message: str) -> str:
    """Mark a message for extraction without translating it; it is translated when displayed."""
    return message


class TextChoices(enum.StrEnum):
    """Define a string enum whose members each have a translatable ``label``."""

    label: str

    def __new__(cls, value: str, label: str = "") -> Self:
        member = str.__new__(cls, value)
        member._value_ = value
        member.label = label
        return member


W = TypeVar("W", bound=TextChoices)


def get_choice_labels(choices: type[W]) -> dict[W, str]:
    """Return the untranslated label of each member of an enum."""
    return {member: member.label for member in choices}


def _(message: str, **values: object) -> str:
    """Translate a message into the user's language and fill in its named values."""
    text = message and _get_catalogue().gettext(message)  # gettext("") would return the catalogue's header
    return _fill_in(text, values) if values else text


def ngettext(singular: str, plural: str, count: int, **values: object) -> str:
    """Translate the singular or plural message for ``count`` and fill in its values.

    ``{count}`` is always available; a ``shown`` value replaces it for display.
    """
    shown = values.pop("shown", None)
    text = _get_catalogue().ngettext(singular, plural, count)
    return _fill_in(text, {"count": shown if shown is not None else count, **values})


def pgettext(context: str, message: str, **values: object) -> str:
    """Translate a message within a context, for English words with several translations."""
    key = f"{context}\x04{message}"
    text = _get_catalogue().gettext(key)
    if text == key:
        text = message
    return _fill_in(text, values) if values else text


_BEFORE_NAME = re.compile(r"\b(de|le|que) {(\w+)}")


@lru_cache(maxsize=4096)
def _prepare_elisions(text: str) -> tuple[str, tuple[tuple[str, str], ...]]:
    """Rewrite « de {name} » as « {de_name} »; return the text and the ``(word, name)`` pairs found."""
    return _BEFORE_NAME.sub(r"{\1_\2}", text), tuple(_BEFORE_NAME.findall(text))


def _fill_in(text: str, values: Mapping[str, object]) -> str:
    """Fill in a message's values, eliding French « de », « le » and « que » as in « d’Écume »."""
    text, before = _prepare_elisions(text)
    if before:
        from secretariat.core.text_normalization import prefix_with_elision

        values = {**values, **{f"{word}_{name}": prefix_with_elision(word, values[name]) for word, name in before}}
    return text.format(**values)


def list_languages() -> dict[str, str]:
    """Return the native name of each available language by code, French first and English last."""
    translated = sorted((po.stem for po in _folder().glob("*.po")), key=lambda code: (code != DEFAULT_LANGUAGE, code))
    return {code: _get_catalogue(code).gettext(N_("English")) for code in (*translated, SOURCE_LANGUAGE)}


def set_language(code: str) -> None:
    """Set the language of all later messages; an unknown code falls back to French."""
    global _language
    is_known = code == SOURCE_LANGUAGE or (code.isidentifier() and (_folder() / f"{code}.po").is_file())
    _language = code if is_known else DEFAULT_LANGUAGE


def get_language() -> str:
    """Return the code of the current language, such as ``fr`` or ``en``."""
    return _language


def _folder() -> Path:
    from secretariat.core.resources import resource_path

    return resource_path("locale")


def _get_catalogue(code: str = "") -> _gettext.NullTranslations:
    code = code or _language
    catalogue = _catalogues.get(code)
    if catalogue is None:
        catalogue = _catalogues[code] = _load(code)
        catalogue.add_fallback(_RewordedMessages(catalogue))
    return catalogue


class _RewordedMessages(_gettext.NullTranslations):
    """Translate the former wording of a message, which the history of an older file may hold."""

    def __init__(self, catalogue: _gettext.NullTranslations) -> None:
        super().__init__()
        self._catalogue = catalogue

    def gettext(self, message: str) -> str:
        current = load_reworded_messages().get(message)
        return self._catalogue.gettext(current) if current else message


@lru_cache(maxsize=1)
def load_reworded_messages() -> dict[str, str]:
    """Load the current English wording of each stored message that was reworded, by its former wording."""
    import json

    return dict(json.loads((_folder() / "reworded.json").read_bytes()))


def _load(code: str) -> _gettext.NullTranslations:
    if code == SOURCE_LANGUAGE:
        return _gettext.NullTranslations()
    from secretariat.core.catalogues import compile_catalogue, compiled_name
    from secretariat.core.user_dirs import cache_folder

    po = _folder() / f"{code}.po"
    source = po.read_bytes()
    name = compiled_name(code, source)
    for folder in (po.parent, cache_folder()):
        with suppress(OSError, ValueError, struct.error), (folder / name).open("rb") as file:
            return _gettext.GNUTranslations(file)
    content = compile_catalogue(source)
    with suppress(OSError):  # without a writable cache, compile again at the next start
        cache_folder().mkdir(parents=True, exist_ok=True)
        written = cache_folder() / f"{name}-{os.getpid()}"
        written.write_bytes(content)
        written.replace(written.with_name(name))
    return _gettext.GNUTranslations(io.BytesIO(content))
