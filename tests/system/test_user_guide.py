"""Check the guide's source, and build its pictures, its site and its PDF."""

from __future__ import annotations

import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from pypdf import PdfReader

from guide_builder import checks
from secretariat.core.clock import read_system_date
from secretariat.core.i18n import set_language
from secretariat.core.resources import resource_path
from secretariat.core.search_query import parse_search_query
from secretariat.core.user_guide import PICTURE, filter_passages, load_all_pages, search_guide

ROOT = Path(__file__).parents[2]


@pytest.fixture(autouse=True)
def _french_screens() -> Iterator[None]:
    """Start and end in French, since the language chooses the guide."""
    set_language("fr")
    yield
    set_language("fr")


@pytest.mark.parametrize(("language", "check"), checks.CHECKS)
def test_the_guide_has_no_problem(language: str, check: checks.Check) -> None:
    assert not "\n".join(checks.run_check(language, check))


def test_the_checks_notice_a_french_label_and_a_lost_page_in_the_english_guide(monkeypatch: pytest.MonkeyPatch) -> None:
    text = "**Close**, **Fermer**, **Add a unicorn**"
    page = replace(load_all_pages()["accueil"], text=text, replaces=("cartes", "absente"))
    monkeypatch.setattr(checks, "load_all_pages", lambda: {page.name: page})
    assert checks.run_check("en", checks.check_bold_texts) == [
        "en: accueil: **Fermer** is not in the catalogue",
        "en: accueil: **Add a unicorn** is not in the catalogue",
    ]
    assert checks.run_check("en", checks.check_english_entry_points) == ["en: there is no French page “absente”"]


def test_the_checks_notice_a_renamed_button_and_a_link_to_no_page(monkeypatch: pytest.MonkeyPatch) -> None:
    page = replace(load_all_pages()["accueil"], text="**Réglages › Lettres types**, **Fermer**, [ici](absente.md)")
    monkeypatch.setattr(checks, "load_all_pages", lambda: {page.name: page})
    assert list(checks.check_bold_texts()) == ["accueil: **Lettres types** is not in the catalogue"]
    assert list(checks.check_links()) == ["accueil: the link to absente.md leads nowhere"]


@pytest.mark.parametrize("heading", ["Bon à savoir", "Good to know"])
@pytest.mark.parametrize("sixth", ["- f", "\nA paragraph.", "<!-- club -->- f<!-- /club -->"])
def test_the_checks_allow_five_notes_and_notice_a_sixth(
    heading: str, sixth: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    five = f"1. A step\n\n## {heading}\n\n- a\n- b\n- c\n<!-- bank -->\n- d\n<!-- /bank -->\n- e\n"
    page = load_all_pages()["accueil"]
    pages = {
        "five": replace(page, name="five", text=f"{five}\n## Another section\n\n- f\n"),
        "six": replace(page, name="six", text=f"{five}{sixth}\n"),
    }
    monkeypatch.setattr(checks, "load_all_pages", lambda: pages)
    assert list(checks.check_notes()) == [f"six: « {heading} » has 6 lines, at most 5 are allowed"]


@pytest.mark.parametrize(
    "text",
    ["- a\n<!-- bank -->\n- b\n<!-- /bank -->\n- c\n", "- a\n<!-- bank -->- b<!-- /bank -->\n- c\n"],
)
def test_a_passage_of_whole_lines_leaves_no_blank_line_in_a_list(text: str) -> None:
    assert filter_passages(text, {"bank"}) == "- a\n- b\n- c\n"
    assert filter_passages(text, ()) == "- a\n- c\n"


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("comment imprimer une carte", "cartes"),
        ("ETIQUETTE", "etiquettes"),
        ("ajouter un tarif", "tarifs"),
        ("changer d'ordinateur", "changer-ordinateur"),
        ("gmail", "messagerie-gmail"),
        ("champs personnalises", "champs-personnalises"),
        ("pass sport", "autres-moyens"),
        ("je me suis trompé", "je-me-suis-trompe"),
        ("je me suis trompée", "je-me-suis-trompe"),
        ("réparer une erreur", "je-me-suis-trompe"),
    ],
)
def test_a_search_gives_the_page_of_the_task_first(text: str, name: str) -> None:
    assert search_guide(load_all_pages().values(), parse_search_query(text))[0].name == name


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("how do I print a card", "cards"),
        ("Excel", "import"),
        ("record a payment", "dues"),
        ("AGM", "convocations"),
        ("restore a backup", "backups"),
        ("undo", "mistakes"),
    ],
)
def test_an_english_search_gives_the_page_of_the_task_first(text: str, name: str) -> None:
    set_language("en")
    assert search_guide(load_all_pages().values(), parse_search_query(text))[0].name == name


def run_guide(*arguments: object) -> str:
    """Run the tool in a process of its own, since it scales Qt, and return what it wrote on its error output."""
    command = [sys.executable, "-m", "guide_builder", *map(str, arguments)]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stderr


@pytest.mark.release
@pytest.mark.runs_first
@pytest.mark.timeout(1800)
@pytest.mark.skipif(sys.platform == "win32", reason="the guide is built on Linux")
def test_every_picture_can_be_made(
    demonstration: Path, tmp_path: Path, tmp_path_factory: pytest.TempPathFactory
) -> None:
    cache = tmp_path_factory.mktemp("guide-cache")
    shutil.copy(demonstration, cache / f"cluster-{read_system_date()}.secretariat")  # the longest one to build
    run_guide("pictures", "--output", tmp_path, "--cache", cache)

    sizes = {file.name: file.stat().st_size for file in tmp_path.iterdir()}
    assert sizes.keys() == {file.name for file in resource_path("guide", "pictures").iterdir()}
    assert len(sizes) >= 40
    assert max(sizes.values()) < 150_000

    english = tmp_path / "en"
    run_guide("pictures", "--language", "en", "--output", english, "--cache", cache)
    committed = resource_path("guide", "en", "pictures")
    assert {file.name for file in english.iterdir()} == {file.name for file in committed.iterdir()}


@pytest.mark.release
def test_the_site_builds_without_a_warning_and_loads_nothing_from_elsewhere(tmp_path: Path) -> None:
    pytest.importorskip("mkdocs")
    assert run_guide("site", tmp_path) == ""
    assert {file.stem for file in tmp_path.glob("*.html")} >= {"index", *load_all_pages()}
    for file in tmp_path.glob("*.html"):
        assert not re.findall(r'<(?:script|link|img)[^>]*"(?:https?:)?//[^>]*', file.read_text("utf-8")), file.name


@pytest.mark.release
def test_the_pdf_has_a_bookmark_for_each_page_and_the_pictures(tmp_path: Path) -> None:
    pytest.importorskip("typst")
    assert run_guide("pdf", tmp_path / "guide.pdf") == ""

    reader = PdfReader(tmp_path / "guide.pdf")
    pages = load_all_pages().values()
    bookmarks = [entry.title for part in reader.outline if isinstance(part, list) for entry in part]
    assert bookmarks == [page.title for page in pages]
    assert sum(len(page.images) for page in reader.pages) >= len({*PICTURE.findall("".join(p.text for p in pages))})
