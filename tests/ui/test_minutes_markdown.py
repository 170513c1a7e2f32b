"""What is typed into the minutes is read back, and printed, as it was typed."""

from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st

from secretariat.ui.meetings.minutes_cards import changed_words
from secretariat.ui.meetings.minutes_markdown import BULLET, Grid, Line, Run, read, tidy, words_of, written

_RUNS = st.lists(
    st.builds(Run, st.text("ab é1.-*_`~#|[]<>&{}\\!()+=", min_size=1, max_size=6), st.booleans()), max_size=4
)


@given(_RUNS, st.sampled_from([None, BULLET, 3]))
def test_no_sign_that_is_typed_is_lost_or_added(runs: list[Run], number: int | None) -> None:
    line = Line(tidy(runs), number=number)
    found = [(words_of(each.runs), each.number) for each in read(written(line)) if isinstance(each, Line)]
    assert found == ([(words_of(line.runs), number)] if line.runs else [])


def test_bold_italic_headings_and_tables_come_back() -> None:
    runs = (Run("Mme Évrard", is_bold=True), Run(", "), Run("trésorière", is_italic=True))
    for part in (Line(runs), Line((Run("Titre"),), heading=2), Grid((((Run("a|b"),), ()), (runs, ())), (False, True))):
        assert read(written(part)) == (part,)


def test_of_two_texts_only_the_words_that_changed_are_marked() -> None:
    before, after = changed_words("arrêté à 482 euros.\nMerci.", "arrêté à 486 euros en tout.\nMerci.")
    assert [run.text for run in before if run.tone] == ["482 euros."]
    assert words_of(after).split() == ["arrêté", "à", "486", "euros", "en", "tout.", "Merci."]
