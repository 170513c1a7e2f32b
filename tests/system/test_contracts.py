"""Test rules that apply to the source code itself."""

from __future__ import annotations

import inspect
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path

import grimp
import pytest

import secretariat.__main__
import secretariat.application
import secretariat.pdf
import secretariat.ui.theme
from secretariat.application import facade
from secretariat.core.registry import get_features
from secretariat.ui.context import UiChangeFeed, UiContext
from secretariat.ui.theme import Theme
from tests.helpers.discovery import (
    UI,
    attribute_name,
    find_modules,
    read_sources,
)

ROOT = Path(__file__).resolve().parents[2]
SOURCES = sorted(Path(secretariat.__path__[0]).rglob("*.py"))


def _read_source(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def test_public_class_names_are_unique() -> None:
    names = Counter(name for path in SOURCES for name in re.findall(r"(?m)^class ([A-Z]\w*)", _read_source(path)))
    assert names
    assert [name for name, count in names.items() if count > 1] == []


def test_tests_share_code_only_through_helpers() -> None:
    graph = grimp.build_graph("tests")
    imported = {name for module in graph.modules for name in graph.find_modules_directly_imported_by(module)}
    assert imported
    assert [name for name in imported if not name.startswith("tests.helpers")] == []


def test_screens_hold_no_literal_colour_other_than_black() -> None:
    violations = [
        f"{module}:{number}"
        for module, source in read_sources(UI).items()
        for number, text in enumerate(source.splitlines(), 1)
        if re.search(r"[\"']#[0-9A-Fa-f]{6}\b", text) and "#000000" not in text
    ]
    assert not violations, violations


def test_money_and_tables_use_our_own_widgets() -> None:
    forbidden = re.compile(r"\b(QDoubleSpinBox|QSortFilterProxyModel|setIndexWidget|resizeColumnsToContents)\b")
    violations = [
        f"{path.relative_to(ROOT)}: {match.group()}"
        for path in SOURCES
        if (match := forbidden.search(re.sub(r'"""[\s\S]*?"""|#.*', "", _read_source(path))))
    ]
    assert not violations, violations


def test_no_module_constant_is_translated_at_import() -> None:
    violations = [
        f"{path.relative_to(ROOT)}:{number}"
        for path in SOURCES
        for number, text in enumerate(_read_source(path).splitlines(), 1)
        if re.match(r"[A-Z_]+\s*(:[^=]+)?=\s*(_|ngettext|pgettext)\(", text)
    ]
    assert not violations, violations


def test_every_module_has_a_docstring() -> None:
    assert not [str(path.relative_to(ROOT)) for path in SOURCES if not _read_source(path).lstrip().startswith('"""')]


def test_sources_and_documents_hold_no_path_or_address_of_a_particular_computer() -> None:
    marks = re.compile(r"/(home|root|work)/\w+|localhost:\d{4}|pypi-")
    files = [*SOURCES, ROOT / "constraints.txt", ROOT / "README.md", *(ROOT / "docs").rglob("*.md")]
    assert not [str(path.relative_to(ROOT)) for path in files if path.exists() and marks.search(_read_source(path))]


@pytest.mark.parametrize(
    "name", [secretariat.__main__.__name__, secretariat.application.__name__, secretariat.pdf.__name__]
)
def test_importing_a_module_without_screens_does_not_import_qt(name: str) -> None:
    code = f"import sys, {name}; sys.exit('PySide6' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", code], cwd=ROOT, check=False).returncode == 0


def test_change_feed_and_theme_signals_are_never_connected_to_a_lambda() -> None:
    # A lambda stays connected after its widget was deleted; a method of a QObject does not.
    feed = attribute_name(lambda: UiContext.feed)
    theme = attribute_name(lambda: UiContext.theme)
    for signal in (
        rf"{feed}\.{attribute_name(lambda: UiChangeFeed.changed)}",
        rf"({secretariat.ui.theme.current.__name__}\(\)|\b{theme})\.{attribute_name(lambda: Theme.changed)}",
    ):
        assert find_modules(rf"{signal}\.connect\(")
        assert not find_modules(rf"{signal}\.connect\(\s*lambda")


def _find_service_features() -> dict[str, str]:
    """Return the feature that owns each service of ``Application``, by attribute name."""
    source = inspect.getsource(facade)
    imports = re.findall(r"from secretariat\.features\.(\w+)\S* import (.+)", source)
    features = {name: feature for feature, names in imports for name in names.split(", ")}
    properties = re.findall(r"property\n    def (\w+)\(self\) -> (\w+):", source)
    attributes = re.findall(r"self\.(\w+) = self\.service\((\w+)\)", source)
    return {name: features[service] for name, service in properties + attributes if service in features}


def test_features_use_only_the_services_of_features_that_they_declare() -> None:
    owners = _find_service_features()
    assert owners["overview"] == "members_tab"

    violations = []
    for name, feature in get_features().items():
        forbidden = {service for service, owner in owners.items() if owner not in (name, *feature.depends_on)}
        for path in (ROOT / "secretariat" / "features" / name).rglob("*.py"):
            used = re.findall(r"(?:\b|_)(?:app|application|opened|services)\.(\w+)", _read_source(path))
            violations += [f"{path.relative_to(ROOT)}: app.{service}" for service in forbidden.intersection(used)]
    assert not violations, "\n".join(sorted(violations))
