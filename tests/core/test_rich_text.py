"""Test formatted text: its round trip through Markdown, its links and its plain form for the search."""

from __future__ import annotations

import pytest
from hypothesis import given, settings

from secretariat.core.rich_text import MarkdownPart, format_markdown, format_printed_address, parse_markdown
from secretariat.core.search_excerpts import iter_plain_paragraphs
from tests.helpers.rich_text import DOCUMENTS, describe_parts

pytestmark = pytest.mark.quick


@pytest.mark.release
@settings(max_examples=200)
@given(DOCUMENTS)
def test_no_character_style_link_or_level_is_lost_or_added(parts: list[MarkdownPart]) -> None:
    text = format_markdown(parts)
    assert describe_parts(parse_markdown(text)) == describe_parts(parts)
    by_paragraph = [part for paragraph in text.split("\n\n") for part in parse_markdown(paragraph)]
    assert describe_parts(by_paragraph) == describe_parts(parts)


def test_a_stored_link_to_a_file_is_reduced_to_its_text() -> None:
    assert format_markdown(parse_markdown("[ici](smb://serveur/a.exe)")) == "ici"


@pytest.mark.parametrize(
    ("text", "link", "printed"),
    [
        ("le site", "https://club.example/%C3%A9t%C3%A9", " (https://club.example/été)"),
        ("www.club.example", "https://www.club.example/", ""),
        ("a@club.example", "mailto:a@club.example", ""),
        ("Anne", "mailto:a@club.example", " (a@club.example)"),
    ],
)
def test_an_address_is_printed_unless_the_text_already_gives_it(text: str, link: str, printed: str) -> None:
    assert format_printed_address(text, link) == printed


def test_search_excerpts_show_the_text_of_a_link() -> None:
    assert list(iter_plain_paragraphs(r"Voir [le **site**](https://a.example) \[1\](2)")) == [
        ("", "Voir le site [1](2)")
    ]
