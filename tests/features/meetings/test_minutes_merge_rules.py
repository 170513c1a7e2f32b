"""MEETINGS-03: what two persons wrote in the same minutes is joined, and nothing of it is lost."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.features.meetings.minutes.rules.concurrent_edit_merge import (
    ParagraphConflict,
    join_paragraphs,
    merge_texts,
    split_paragraphs,
)

BEFORE = "# Séance\n\nUn.\n\nDeux.\n\nTrois.\n"


@pytest.mark.parametrize(
    ("mine", "theirs", "both"),
    [
        (BEFORE, "Tout autre.\n", "Tout autre.\n"),
        ("Tout autre.\n", BEFORE, "Tout autre.\n"),
        (
            BEFORE.replace("Un.", "Un, corrigé."),
            BEFORE + "\nQuatre.\n",
            "# Séance\n\nUn, corrigé.\n\nDeux.\n\nTrois.\n\nQuatre.\n",
        ),
        (
            BEFORE.replace("Deux.", "Deux, dit Paul."),
            BEFORE.replace("Deux.", "Deux, dit Claire."),
            "# Séance\n\nUn.\n\nDeux, dit Claire.\n\nDeux, dit Paul.\n\nTrois.\n",
        ),
        (BEFORE.replace("Deux.\n\n", ""), BEFORE.replace("Trois.", "Trois voix."), "# Séance\n\nUn.\n\nTrois voix.\n"),
        (
            BEFORE.replace("Un.", "Un, dit Paul."),
            BEFORE.replace("Deux.", "Deux voix."),
            "# Séance\n\nUn, dit Paul.\n\nDeux voix.\n\nTrois.\n",
        ),
        (BEFORE.replace("Deux.\n\n", ""), BEFORE.replace("Deux.", "Deux voix."), BEFORE.replace("Deux.", "Deux voix.")),
        (BEFORE.replace("Un.", "Une\nfois."), BEFORE.replace("Un.", "Une fois."), BEFORE.replace("Un.", "Une\nfois.")),
        ("", "", ""),
    ],
)
def test_what_only_one_changed_is_taken_and_where_both_wrote_both_stay(mine: str, theirs: str, both: str) -> None:
    assert merge_texts(BEFORE if mine or theirs else "", mine, theirs).text == both


def test_two_who_write_the_same_from_nothing_have_it_once() -> None:
    assert merge_texts("", BEFORE + "\nPaul.\n", BEFORE + "\nClaire.\n").text == BEFORE + "\nClaire.\n\nPaul.\n"


def test_only_the_same_paragraph_is_a_question() -> None:
    mine = BEFORE.replace("Deux.", "Deux. Paul parle.\n\nPuis il se tait.").replace("Un.", "Un seul.")
    merged = merge_texts(BEFORE, mine, BEFORE.replace("Deux.", "Deux, dit Claire."))
    assert merged.conflicts == (ParagraphConflict(theirs="Deux, dit Claire.", mine="Deux. Paul parle."),)
    assert merge_texts(BEFORE, mine, BEFORE.replace("Trois.", "Trois voix.")).conflicts == ()


_EDITS = st.lists(st.tuples(st.integers(0, 8), st.sampled_from(["add", "change", "remove"])), max_size=5)


def _edited(parts: list[str], edits: list[tuple[int, str]], who: str) -> list[str]:
    edited_parts = list(parts)
    for rank, (at, edit) in enumerate(edits):
        if edit == "add" or at >= len(edited_parts):
            edited_parts.insert(at, f"{who} ajoute {rank}")
        elif edit == "change":
            edited_parts[at] += f" {who}{rank}"
        else:
            del edited_parts[at]
    return edited_parts


@given(_EDITS, _EDITS)
def test_whatever_both_do_all_that_either_wrote_is_there_and_what_both_left_too(
    own: list[tuple[int, str]], other: list[tuple[int, str]]
) -> None:
    base = [f"Alinéa{number}" for number in range(6)]
    mine, theirs = _edited(base, own, "Paul"), _edited(base, other, "Claire")
    both = split_paragraphs(merge_texts(join_paragraphs(base), join_paragraphs(mine), join_paragraphs(theirs)).text)
    assert {*mine, *theirs} - {*base} | {*mine} & {*theirs} <= set(both)
    assert len(both) == len(set(both))
