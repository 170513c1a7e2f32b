"""What is typed into the minutes is read back, and printed, as it was typed."""

from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.rich_text import (
    BULLET,
    MarkdownLine,
    MarkdownRun,
    MarkdownTable,
    format_markdown,
    join_run_texts,
    normalize_runs,
    parse_markdown,
)
from secretariat.features.meetings.ui.minutes.editor_fact_cards import diff_words

_RUNS = st.lists(
    st.builds(MarkdownRun, st.text("ab é1.-*_`~#|[]<>&{}\\!()+=", min_size=1, max_size=6), st.booleans()), max_size=4
)


@given(_RUNS, st.sampled_from([None, BULLET, 3]))
def test_no_sign_that_is_typed_is_lost_or_added(runs: list[MarkdownRun], number: int | None) -> None:
    line = MarkdownLine(normalize_runs(runs), number=number)
    parsed = [
        (join_run_texts(block.runs), block.number)
        for block in parse_markdown(format_markdown([line]))
        if isinstance(block, MarkdownLine)
    ]
    assert parsed == ([(join_run_texts(line.runs), number)] if line.runs else [])


def test_bold_italic_headings_and_tables_come_back() -> None:
    runs = (MarkdownRun("Mme Évrard", is_bold=True), MarkdownRun(", "), MarkdownRun("trésorière", is_italic=True))
    for part in (
        MarkdownLine(runs),
        MarkdownLine((MarkdownRun("Titre"),), heading=2),
        MarkdownTable((((MarkdownRun("a|b"),), ()), (runs, ())), (False, True)),
    ):
        assert parse_markdown(format_markdown([part])) == (part,)


def test_of_two_texts_only_the_words_that_changed_are_marked() -> None:
    before, after = diff_words("arrêté à 482 euros.\nMerci.", "arrêté à 486 euros en tout.\nMerci.")
    assert [run.text for run in before if run.tone] == ["482 euros."]
    assert join_run_texts(after).split() == ["arrêté", "à", "486", "euros", "en", "tout.", "Merci."]
