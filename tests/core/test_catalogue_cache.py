"""Test that a compiled catalogue is cached by its content, whatever the file times and the version of Babel."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from babel.messages.pofile import read_po

from secretariat.core import catalogues, i18n, resources, user_dirs

pytestmark = pytest.mark.quick

PO = """msgid ""
msgstr ""
"Content-Type: text/plain; charset=UTF-8\\n"
"Language: {language}\\n"
"Plural-Forms: nplurals={forms}; plural={rule};\\n"

msgid "Yes"
msgstr "{yes}"

msgctxt "key"
msgid "Yes"
msgstr "Touche"

msgid "{{count}} member"
msgid_plural "{{count}} members"
{plurals}
"""


def _build_po(
    yes: str = "Oui", *, language: str = "fr", rule: str = "(n > 1)", plurals: tuple[str, ...] = ("un", "des")
) -> str:
    lines = "\n".join(f'msgstr[{form}] "{text}"' for form, text in enumerate(plurals))
    return PO.format(yes=yes, language=language, rule=rule, forms=len(plurals), plurals=lines)


@pytest.fixture
def source(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Write a source catalogue, with an empty cache, and return its path."""
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "home"))
    folder = tmp_path / "resources"
    (folder / "locale").mkdir(parents=True)
    monkeypatch.setattr(resources, "resources_folder", lambda: folder)
    file = folder / "locale" / "fr.po"
    file.write_text(_build_po(), encoding="utf-8")
    return file


def _list_cached_files() -> list[Path]:
    return sorted(user_dirs.cache_folder().glob("fr-*.mo"))


def test_second_load_uses_the_cache_without_compiling(source: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    assert i18n._load("fr").gettext("Yes") == "Oui"
    monkeypatch.delattr(catalogues, "compile_catalogue")
    monkeypatch.setattr(catalogues, "compile_catalogue", None, raising=False)
    again = i18n._load("fr")
    assert (again.gettext("Yes"), again.gettext("key\x04Yes")) == ("Oui", "Touche")


def test_a_changed_source_is_read_even_with_an_older_time(source: Path) -> None:
    catalogues.compile_beside(source)
    source.write_text(_build_po("Si"), encoding="utf-8")
    os.utime(source, ns=(1, 1))
    assert i18n._load("fr").gettext("Yes") == "Si"


@pytest.mark.parametrize(
    "damage",
    [b"", b"\xde\x12\x04\x95", b"no catalogue at all, but long enough to be read as one"],
    ids=["empty", "magic number only", "other content"],
)
def test_a_damaged_cache_is_written_again(source: Path, damage: bytes) -> None:
    i18n._load("fr")
    (cached,) = _list_cached_files()
    content = cached.read_bytes()
    cached.write_bytes(damage)
    assert i18n._load("fr").gettext("Yes") == "Oui"
    assert cached.read_bytes() == content


def test_source_is_read_when_the_cache_cannot_be_written(source: Path) -> None:
    home = Path(os.environ["SECRETARIAT_HOME"])
    home.write_text("a file where the folder should be", encoding="utf-8")
    assert i18n._load("fr").gettext("Yes") == "Oui"


@pytest.mark.parametrize(
    ("rule", "plurals", "expected"),
    [
        ("(n > 1)", ("un", "des"), ["un", "un", "des", "des"]),
        ("(n==0 ? 0 : n==1 ? 1 : 2)", ("aucun", "un", "des"), ["aucun", "un", "des", "des"]),
    ],
)
def test_plural_form_follows_the_rule_in_the_file(
    source: Path, rule: str, plurals: tuple[str, ...], expected: list[str]
) -> None:
    """Newer versions of Babel count three forms for French where the file holds two."""
    source.write_text(_build_po(rule=rule, plurals=plurals), encoding="utf-8")
    loaded = i18n._load("fr")
    assert [loaded.ngettext("{count} member", "{count} members", count) for count in (0, 1, 2, 1_000_000)] == expected


def test_every_french_plural_uses_the_singular_below_two() -> None:
    with resources.resource_path("locale", "fr.po").open("rb") as file:
        plurals = [entry for entry in read_po(file) if entry.pluralizable]
    loaded = i18n._load("fr")
    for entry in plurals:
        prefix = f"{entry.context}\x04" if entry.context else ""
        one, many = entry.id
        singular, plural = entry.string[:2]
        translations = [loaded.ngettext(prefix + one, many, count) for count in (0, 1, 2, 1_000_000)]
        assert translations == [singular, singular, plural, plural]
