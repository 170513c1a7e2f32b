"""Test that text pasted from Word, LibreOffice, a browser or a plain editor keeps its structure."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.rich_text import format_markdown
from secretariat.formats.pasted_pictures import find_pasted_picture
from secretariat.formats.pasted_rich_text import read_pasted_html, read_pasted_text

pytestmark = pytest.mark.quick

WORD = """<html xmlns:o="urn:schemas-microsoft-com:office:office"><head><meta name=Generator content=Word>
<link rel=File-List href="file:///C:/Temp/clip_filelist.xml">
<!--[if gte mso 9]><xml><w:WordDocument><w:View>Normal</w:View></w:WordDocument></xml><![endif]-->
<style><!-- p.MsoNormal {font-family:"Calibri"} @list l0:level1 {mso-level-text:\\F0B7} --></style></head>
<body lang=FR style='tab-interval:35.4pt'><!--StartFragment-->
<h1 style='mso-list:l2 level1 lfo3'><![if !supportLists]><span><span style='mso-list:Ignore'>1.<span
style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp; </span></span></span><![endif]>Concert<o:p></o:p></h1>
<p class=MsoNormal>Une<i style='mso-bidi-font-style:normal'> nouvelle </i><span style='color:red;font-size:20pt'>salle,
5*3 m_2</span><b style='mso-bidi-font-weight:normal'>&nbsp;: oui</b><o:p></o:p></p>
<p class=MsoNormal><o:p>&nbsp;</o:p></p>
<p class=MsoListParagraphCxSpFirst style='text-indent:-18.0pt;mso-list:l0 level1 lfo1'><![if !supportLists]><span
style='font-family:Symbol'><span style='mso-list:Ignore'>·<span>&nbsp;&nbsp; </span></span></span><![endif]>Piano</p>
<p class=MsoListParagraphCxSpMiddle style='margin-left:72.0pt;mso-list:l0 level2 lfo1'><!--[if !supportLists]--><span
style='font-family:"Courier New"'>o<span>&nbsp; </span></span><!--[endif]-->accord</p>
<p class=MsoListParagraphCxSpMiddle style='mso-list:l1 level1 lfo2'><![if !supportLists]><span
style='mso-list:Ignore'>1)<span>&nbsp; </span></span><![endif]>Devis</p>
<p class=MsoListParagraphCxSpLast style='mso-list:l1 level2 lfo2'><![if !supportLists]><span
style='mso-list:Ignore'>a.<span>&nbsp; </span></span><![endif]>signer<![if !vml]><img src="file:///a.png"><![endif]></p>
<!--EndFragment--></body></html>"""


def test_word_lists_and_numbered_headings_become_real_ones() -> None:
    assert format_markdown(read_pasted_html(WORD).parts).split("\n\n") == [
        r"# 1\. Concert",
        "Une *nouvelle* salle, 5\\*3 m\\_2\u00a0**: oui**",
        "- Piano\n  - accord",
        "1. Devis\n   - a. signer",
        '![](file:///a.png "medium")',
    ]


@pytest.mark.parametrize(
    ("html", "markdown"),
    [
        ('<ol start="3"><li><p>a</p><ul><li><p>b</p></ul><li><p>c</p><p>d</p></ol>', "3. a\n   - b\n\n4. c\\\nd"),
        ("<ul><li>a</li><ul><li>b</li></ul></ul>", "- a\n  - b"),
        ("<ol><li><h2>Budget</h2></li></ol>", r"## 1\. Budget"),
        ('<b style="font-weight:normal"><p>a <span style="font-weight:700">b</span></p></b>', "a **b**"),
        ('<a href="javascript:x()">a</a> <a href="file://pc/x">b</a> <a href="#c">c</a>', "a b c"),
        ('<a href="https://a.example/b (c)">d</a>', "[d](https://a.example/b%20%28c%29)"),
        ('a<script>c</script><p style="display:none">d</p>', "a"),
        ("<p>- a</p><p style='margin-left:35pt'>- b</p>", "- a\n  - b"),
        ("<table><tr><td><p>a</p><p>b</p></td></tr></table>", "a\n\nb"),
        (
            "<table><tr><td colspan=2>a<tr><td rowspan=2><p>b<p>c</p><td align=right>1<tr><td align=right>2</table>",
            "| a |  |\n|---|---:|\n| b&#10;c | 1 |\n|  | 2 |",
        ),
    ],
)
def test_html_keeps_only_its_structure(html: str, markdown: str) -> None:
    assert format_markdown(read_pasted_html(html).parts) == markdown


@pytest.mark.parametrize(
    "struck",
    [
        "<s>30 €</s>",
        "<strike><b>30</b> €</strike>",
        "<del>30 €</del>",
        "<span style='text-decoration: underline line-through'>30 €</span>",
        "<span style='text-decoration-line:line-through'><i style='text-decoration:none'>30 €</i></span>",
        "<span class=msoDel>30 €</span>",
        "<font class=font5>30 €</font>",
    ],
)
def test_struck_text_is_left_out_and_named(struck: str) -> None:
    content = read_pasted_html(f"<style><!-- .font5 {{text-decoration:line-through;}} --></style>À {struck} 35 €.")
    assert format_markdown(content.parts) == "À 35 €."
    assert content.struck_texts == ("30 €",)


def test_excel_cells_take_their_style_from_their_class() -> None:
    sheet = "td {text-align:general; font-weight:400} .xl65 {font-weight:700} .xl66 {text-decoration:line-through}"
    rows = "<tr><td class=xl65>a<td>b<tr><td class=xl66>c<td align=right>1"
    content = read_pasted_html(f"<style>{sheet}</style><table>{rows}</table>")
    assert format_markdown(content.parts) == "| **a** | b |\n|---|---:|\n|  | 1 |"
    assert content.struck_texts == ("c",)


def test_a_heading_on_two_levels_becomes_one_row() -> None:
    heading = "<tr><td rowspan=2>Poste<td colspan=2>2025<tr><td>Prévu<td>Réalisé"
    content = read_pasted_html(f"<table>{heading}<tr><td>Dons<td align=right>1<td align=right>2</table>")
    assert format_markdown(content.parts) == (
        "| Poste | 2025&#10;Prévu | 2025&#10;Réalisé |\n|---|---:|---:|\n| Dons | 1 | 2 |"
    )


def test_emojis_stay_text_and_spacers_are_no_pictures() -> None:
    content = read_pasted_html('Bravo <img src="https://a.example/e" alt="👏"><img src="https://a.example/t" width=1>')
    assert format_markdown(content.parts) == "Bravo 👏"


@pytest.mark.parametrize(
    "address",
    [
        "https://a.example/msohtmlclip1/a.png",
        "file://poste/msohtmlclip1/a.png",
        "file:////poste/msohtmlclip1/a.png",
        "file:///%5Cposte/msohtmlclip1/a.png",
        "file:///home/anne/msohtmlclip1/../photo.png",
        "file:///home/anne/photo.png",
        "data:image/png;base64,A",
    ],
)
def test_only_pictures_that_come_with_the_paste_are_read(address: str) -> None:
    assert find_pasted_picture(address) is None


def test_typed_bullets_in_plain_text_become_lists() -> None:
    text = "Budget *2027*\r\n- salle\r\n   - chauffage\r\n•\tpiano\r\no\taccord\r\n\r\n2) voter\r\n-5 °C\r\n2026. Fin"
    assert format_markdown(read_pasted_text(text)).split("\n\n") == [
        r"Budget \*2027\*",
        "- salle\n  - chauffage",
        "- piano\n  - accord",
        "2. voter",
        "-5 °C",
        r"2026\. Fin",
    ]


_TAGS = ["table", "tr", "td", "td rowspan=3", "ul", "ol", "li", "p", "h1", "b", "pre", "![if x]", "![", "caption"]


@given(
    st.lists(st.sampled_from([*(f"<{end}{tag}>" for tag in _TAGS for end in ("", "/")), "x", "x", "x"]), max_size=25)
)
def test_broken_html_loses_no_text(pieces: list[str]) -> None:
    assert format_markdown(read_pasted_html("".join(pieces)).parts).count("x") == pieces.count("x")
