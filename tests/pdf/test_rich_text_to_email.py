"""Formatted text and its pictures in an e-mail."""

from __future__ import annotations

import re
from email import message_from_bytes, policy

from secretariat.core.rich_text import MarkdownLine, MarkdownRun, format_markdown, parse_markdown
from secretariat.core.text_pictures import PictureWidth
from secretariat.formats.eml_writer import Attachment, ComposedMail, build_eml_bytes
from secretariat.pdf.letter_content import Letter
from secretariat.pdf.letter_to_email import list_email_pictures, render_letter_html
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.rich_text_to_email import render_parts_html, render_parts_text
from tests.helpers.text_pictures import make_picture, name_picture

PICTURE = make_picture()
NAME = name_picture(PICTURE)
TEXT = f"""## Rentrée

Voir **le** [programme](https://exemple.fr/a?b=1&c=2).

- un
  1. deux

![Le <stand>]({NAME} "small")

| Tarif | Prix |
|---|---:|
| Adulte | 40 € |"""


def test_plain_text_gives_addresses_markers_and_descriptions() -> None:
    assert render_parts_text(parse_markdown(TEXT)).replace("\xa0", " ").splitlines() == [
        "Rentrée",
        "",
        "Voir le programme (https://exemple.fr/a?b=1&c=2).",
        "",
        "- un",
        "   1. deux",
        "",
        "[Image : Le <stand>]",
        "",
        "Tarif   Prix",
        "Adulte  40 €",
    ]


def test_html_has_only_inline_styles_and_fetches_nothing() -> None:
    html = render_parts_html(parse_markdown(TEXT), {NAME: PICTURE}, "#800020")

    assert set(re.findall(r"<(\w+)", html)) == {"h2", "p", "b", "a", "table", "tr", "td", "th", "img", "div"}
    assert "class=" not in html
    assert '<a href="https://exemple.fr/a?b=1&amp;c=2">programme</a>' in html
    assert re.search(r'<img src="cid:[^"]+" alt="Le &lt;stand&gt;" width="198"', html)


def test_typed_markup_stays_text() -> None:
    html = render_parts_html([MarkdownLine((MarkdownRun("<b>A & B</b> <https://a.fr>"),))], {}, "#800020")

    assert "&lt;b&gt;A &amp; B&lt;/b&gt; &lt;" in html
    assert 'href="https://a.fr"' in html


def test_a_picture_that_is_no_longer_stored_is_described() -> None:
    html = render_parts_html(parse_markdown(TEXT), {}, "#800020")

    assert "<img" not in html
    assert "Le &lt;stand&gt;]" in html


def test_a_picture_is_stored_as_a_paragraph_of_its_own() -> None:
    picture = MarkdownRun("a]b", image=NAME, width=PictureWidth.MEDIUM)
    item = MarkdownLine((MarkdownRun("avant "), picture, picture, MarkdownRun(" après")), number=1)

    assert parse_markdown(format_markdown([item])) == (
        MarkdownLine((MarkdownRun("avant"),), number=1),
        MarkdownLine((picture,)),
        MarkdownLine((picture,)),
        MarkdownLine((MarkdownRun("après"),)),
    )


def test_the_logo_travels_inside_the_html_version_and_is_no_attachment() -> None:
    head = Letterhead(name="Les Amis & Cie", logo=make_picture((100, 50)), accent="#800020")
    letter = Letter(subject="Nouvelles", parts=(), letterhead=head, pictures=((NAME, PICTURE),))
    page = render_letter_html(letter)
    mail = ComposedMail(
        name="",
        email="a@exemple.fr",
        subject=letter.subject,
        text="Bonjour",
        page=page,
        pictures=tuple(list_email_pictures(letter, page)),
        attachments=(Attachment(name="a.pdf", content=b"%PDF"),),
    )

    message = message_from_bytes(build_eml_bytes(mail), policy=policy.default)

    assert "Les Amis &amp; Cie" in page
    assert "3px solid #800020" in page
    assert [part.get_filename() for part in message.iter_attachments()] == ["a.pdf"]
    related = message.get_body(("related",))
    assert related is not None
    _html, logo = related.iter_parts()
    assert logo.get_content() == head.logo
    assert f'src="cid:{logo["Content-ID"].strip("<>")}"' in page
