"""The minutes editor marks what an amendment changed."""

from secretariat.core.rich_text import join_run_texts
from secretariat.features.meetings.ui.minutes.editor_fact_cards import diff_words


def test_of_two_texts_only_the_words_that_changed_are_marked() -> None:
    before, after = diff_words("arrêté à 482 euros.\nMerci.", "arrêté à 486 euros en tout.\nMerci.")
    assert [run.text for run in before if run.tone] == ["482 euros."]
    assert join_run_texts(after).split() == ["arrêté", "à", "486", "euros", "en", "tout.", "Merci."]
