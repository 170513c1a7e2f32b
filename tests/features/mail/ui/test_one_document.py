"""Test that the editor, the stored text, the e-mail and the printed letter have the same words."""

from __future__ import annotations

import re
from html import unescape
from io import BytesIO

from hypothesis import given, seed, settings
from hypothesis import strategies as st
from PySide6.QtGui import QTextCursor
from pytestqt.qtbot import QtBot

from secretariat.core.rich_text import BULLET, MarkdownLine, MarkdownPart, MarkdownRun, MarkdownTable, flatten_parts
from secretariat.core.template_markdown import map_runs
from secretariat.features.mail.text.member_templates import LETTER
from secretariat.features.mail.text.template_document import OBJECT_CHAR
from secretariat.features.mail.text.template_engine import CompiledTemplate
from secretariat.features.mail.ui.composer.body_edit import LetterBodyEdit
from secretariat.features.mail.ui.composer.template_edit import read_parts
from secretariat.pdf.bulk_letter_writer import write_letters
from secretariat.pdf.letter_content import Letter, LetterParagraphs
from secretariat.pdf.letter_to_email import render_letter_html, render_letter_text
from secretariat.ui.widgets.rich_text_blocks import RichTextWriter
from tests.helpers.pdf.pdf_samples import HEAD
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.rich_text import DOCUMENTS, describe_parts

NAME = "**A** <b>{{x}}|_&amp;"
LINK = "https://a.example/b"
WORDS = ("été", "{{", "}}", "{%", "{#", "#}", "**10**", "<b>", "&amp;", "[a](b)", "_x_", "a|b", "\\", "`", "#", "~~")
FIELD = MarkdownRun(OBJECT_CHAR, field="{{ member }}")
_PIECES = st.builds(
    lambda run, is_bold, is_italic: run._replace(is_bold=is_bold, is_italic=is_italic),
    st.sampled_from([*map(MarkdownRun, WORDS), FIELD, MarkdownRun("site", link=LINK)]),
    st.booleans(),
    st.booleans(),
)
_RUNS = st.lists(_PIECES, min_size=1, max_size=3).map(
    lambda runs: tuple(piece for run in runs for piece in (MarkdownRun(" "), run))[1:]
)
_PARTS = st.one_of(
    st.builds(MarkdownLine, _RUNS, heading=st.sampled_from([0, 0, 2]), number=st.none(), depth=st.just(0)),
    st.builds(MarkdownLine, _RUNS, heading=st.just(0), number=st.just(BULLET), depth=st.just(0)),
    st.builds(
        MarkdownTable, st.lists(st.tuples(_RUNS, _RUNS), min_size=1, max_size=3).map(tuple), st.just((False,) * 2)
    ),
)


def type_document(editor: LetterBodyEdit, parts: list[MarkdownPart]) -> str:
    """Enter a document in the editor, and return the text that would be stored."""
    editor.set_markdown("")
    writer = RichTextWriter(QTextCursor(editor.document()))
    for part in parts:
        writer.write(part)
    return editor.markdown()


def merge(stored: str) -> tuple[MarkdownPart, ...]:
    ((_placeholder, parts),) = CompiledTemplate(LETTER, stored).render_sections({"member": NAME})
    return parts


def list_words(text: str) -> list[str]:
    """List the words in alphabetical order, since cells wrap, without bullets and the addresses printed after links."""
    return sorted(word for word in text.replace(f"({LINK})", " ").split() if word not in ("•", "-"))


def test_a_document_has_the_same_words_in_the_editor_the_email_and_the_pdf(qtbot: QtBot) -> None:
    editor = LetterBodyEdit()
    qtbot.addWidget(editor)

    @seed(2027)
    @settings(max_examples=60, deadline=None)
    @given(st.lists(_PARTS, min_size=1, max_size=4))
    def check(parts: list[MarkdownPart]) -> None:
        words = list_words("".join(NAME if run.field else run.text for run in flatten_parts(parts)))
        stored = type_document(editor, parts)
        editor.set_markdown(stored)
        assert list_words(editor.toPlainText().replace(OBJECT_CHAR, NAME)) == words

        letter = Letter(subject="Objet", parts=(LetterParagraphs(paragraphs=("Début", *merge(stored), "Fin")),))
        pdf = BytesIO()
        write_letters(pdf, HEAD, [letter], lambda same: same, title="Lettre")
        html = unescape(re.sub(r"<[^>]*>", " ", render_letter_html(letter)))
        for text in (html, extract_pdf_text(pdf.getvalue())):
            assert list_words(text.partition("Début")[2].partition("Fin")[0]) == words
        # A table that is too wide for plain text repeats its titles, each with a colon.
        assert set(list_words(render_letter_text(letter))) - {"Début", "Fin", ":"} == set(words)

    check()


def test_any_typed_text_keeps_its_characters_and_styles_when_it_is_reopened_and_merged(qtbot: QtBot) -> None:
    editor = LetterBodyEdit()
    qtbot.addWidget(editor)

    def describe(parts: list[MarkdownPart]) -> list[object]:
        """Describe what has text, without the French typography that merging adds."""
        spaced = (
            map_runs(part, lambda runs: tuple(run._replace(text=run.text.replace("\u00a0", " ")) for run in runs))
            for part in parts
        )
        return describe_parts(part for part in spaced if any(run.text.strip() for run in flatten_parts([part])))

    @seed(2027)
    @settings(max_examples=150, deadline=None)
    @given(DOCUMENTS)
    def check(parts: list[MarkdownPart]) -> None:
        stored = type_document(editor, parts)
        typed = describe(read_parts(editor.document()))
        editor.set_markdown(stored)
        assert describe(read_parts(editor.document())) == typed
        assert describe(list(merge(stored))) == typed

    check()
