"""Translate messages at call time with gettext catalogues.

Screens use the language of this computer. What the association prints, sends, exports or stores is always in French,
like its templates: that text is built inside ``document_language`` (docs/design/window.md#languages).
"""

from __future__ import annotations

import enum
import gettext as _gettext
import io
import os
import re
import struct
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from copy import copy
from dataclasses import fields, is_dataclass
from functools import lru_cache, partial, wraps
from pathlib import Path
from typing import Any, ParamSpec, Self, TypeVar

from secretariat.core.structs import set_frozen_field

Reason = tuple[str, Mapping[str, Any]]
"""An untranslated ``N_`` message and its values."""

DEFAULT_LANGUAGE = "fr"
SOURCE_LANGUAGE = "en"
DOCUMENT_LANGUAGE = "fr"

P = ParamSpec("P")
T = TypeVar("T")
W = TypeVar("W", bound="TextChoices")

_BEFORE_NAME = re.compile(r"\b(de|le|que) {(\w+)}")

_screen_language = DEFAULT_LANGUAGE
# Each thread has its own value, so the window keeps its language while a worker writes a document.
_is_in_document = ContextVar("is_in_document", default=False)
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


def get_choice_labels(choices: type[W]) -> dict[W, str]:
    """Return the untranslated label of each member of an enum."""
    return {member: member.label for member in choices}


@contextmanager
def document_language() -> Iterator[None]:
    """Translate and format in French within a block or a decorated function, in this thread only.

    As a decorator, it does not cover the body of a generator.
    """
    token = _is_in_document.set(True)
    try:
        yield
    finally:
        _is_in_document.reset(token)


@contextmanager
def screen_language() -> Iterator[None]:
    """Return to the screens' language within ``document_language``, to build a message for the user."""
    token = _is_in_document.set(False)
    try:
        yield
    finally:
        _is_in_document.reset(token)


class _Translation(str):
    """Hold a translated text, and the call that builds it again in the current language."""

    rebuild: Callable[[], str]

    def __reduce__(self) -> tuple[type[str], tuple[str]]:
        return str, (str(self),)


def retranslatable(build: Callable[P, str]) -> Callable[P, str]:
    """Let ``for_screen`` and ``for_document`` translate the result of a pure function again.

    Its translated arguments are brought to the current language too. With French screens, results are plain strings.
    """

    @wraps(build)
    def translate(*args: P.args, **kwargs: P.kwargs) -> str:
        if _screen_language == DOCUMENT_LANGUAGE:
            return build(*args, **kwargs)
        text = _Translation(build(*_retranslate(args), **_retranslate(kwargs)))
        text.rebuild = partial(translate, *args, **kwargs)
        return text

    return translate


def for_screen(value: T) -> T:
    """Return a translated text, or a copy of a tuple, list, dict or dataclass of them, in the screens' language.

    Anything else is unchanged, including text that was typed, read from the database, or joined by an f-string.
    """
    if _screen_language == DOCUMENT_LANGUAGE:
        return value
    with screen_language():
        return _retranslate(value)


def for_document(value: T) -> T:
    """Return in French what was translated for a screen. Accepts the same values as ``for_screen``."""
    if _screen_language == DOCUMENT_LANGUAGE:
        return value
    with document_language():
        return _retranslate(value)


def _retranslate(value: Any) -> Any:
    if isinstance(value, _Translation):
        return value.rebuild()
    if type(value) is tuple:
        return tuple(map(_retranslate, value))
    if type(value) is list:
        return list(map(_retranslate, value))
    if type(value) is dict:
        return {key: _retranslate(item) for key, item in value.items()}
    if is_dataclass(value) and not isinstance(value, type):
        row = copy(value)
        for field in fields(value):
            set_frozen_field(row, field.name, _retranslate(getattr(value, field.name)))  # rows are frozen
        return row
    return value


@retranslatable
def _(message: str, **values: object) -> str:
    """Translate a message into the current language and fill in its named values."""
    text = _get_catalogue().gettext(message) if message else message  # gettext("") would return the header
    return _fill_in(text, values) if values else text


@retranslatable
def ngettext(singular: str, plural: str, count: int, **values: object) -> str:
    """Translate the singular or plural message for ``count`` and fill in its values.

    ``{count}`` is always available; a ``shown`` value replaces it for display.
    """
    shown = values.pop("shown", None)
    text = _get_catalogue().ngettext(singular, plural, count)
    return _fill_in(text, {"count": shown if shown is not None else count, **values})


@retranslatable
def pgettext(context: str, message: str, **values: object) -> str:
    """Translate a message within a context, for English words with several translations."""
    key = f"{context}\x04{message}"
    text = _get_catalogue().gettext(key)
    if text == key:
        text = message
    return _fill_in(text, values) if values else text


@lru_cache(maxsize=4096)
def _prepare_elisions(text: str) -> tuple[str, tuple[tuple[str, str], ...]]:
    """Rewrite « de {name} » as « {de_name} »; return the text and the ``(word, name)`` pairs found."""
    return _BEFORE_NAME.sub(r"{\1_\2}", text), tuple(_BEFORE_NAME.findall(text))


def _fill_in(text: str, values: Mapping[str, object]) -> str:
    """Fill in a message's values, eliding French « de », « le » and « que » as in « d’Écume »."""
    text, elisions = _prepare_elisions(text)
    if elisions:
        from secretariat.core.french_wording import prefix_with_elision

        elided = {f"{word}_{name}": prefix_with_elision(word, values[name]) for word, name in elisions}
        values = {**values, **elided}
    return text.format(**values)


def list_languages() -> dict[str, str]:
    """Return the native name of each available language by code, French first and English last."""
    translated = sorted((po.stem for po in _folder().glob("*.po")), key=lambda code: (code != DEFAULT_LANGUAGE, code))
    return {code: _get_catalogue(code).gettext(N_("English")) for code in (*translated, SOURCE_LANGUAGE)}


def set_language(code: str) -> None:
    """Set the language of the screens; an unknown code falls back to French."""
    global _screen_language
    is_known = code == SOURCE_LANGUAGE or (code.isidentifier() and (_folder() / f"{code}.po").is_file())
    _screen_language = code if is_known else DEFAULT_LANGUAGE


def get_language() -> str:
    """Return the code of the current language: ``fr`` within ``document_language``, otherwise the screens'."""
    return DOCUMENT_LANGUAGE if _is_in_document.get() else _screen_language


def _folder() -> Path:
    from secretariat.core.resources import resource_path

    return resource_path("locale")


def _get_catalogue(code: str | None = None) -> _gettext.NullTranslations:
    """Return the catalogue of a language, by default the current one, loading it on first use."""
    code = code or get_language()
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
    """Load a compiled catalogue from the resources or the cache; failing that, compile it and cache it."""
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
