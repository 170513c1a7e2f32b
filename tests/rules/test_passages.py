"""PAPERS-03: a letter is edited as it reads, and its text comes back sign for sign."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as some

from secretariat.application.wordings import WORDINGS, example
from secretariat.association.phrases import delivered_subject, delivered_wording, ready_paragraphs
from secretariat.mailing.phrases.passages import Choice, Kept, Node, condition_text, paragraphs, parse, source
from secretariat.mailing.phrases.wordings import Wording, WordingKind, check_wording, field_named, place_at

TEXTS = {kind.name: delivered_wording(kind.name) for kind in WORDINGS}
kinds = pytest.mark.parametrize("kind", WORDINGS, ids=lambda kind: kind.name)
_PIECES = [
    "a ",
    "**b** ",
    "\n\n",
    "\n",
    "{{ day }}",
    "{% if place %}",
    "{% elif e %}",
    "{% else %}",
    "{% endif %}",
    "{# c #}",
    "{% set x = 1 %}",
    "[encadré]",
    "{#éteint d#}",
    "é’ ",
]


@given(some.lists(some.sampled_from(_PIECES), max_size=14).map("".join))
def test_any_text_comes_back_as_it_was(text: str) -> None:
    assert source(parse(text)) == text
    assert "".join(paragraph.source() for paragraph in paragraphs(text)) == text


def _walk(kind: WordingKind, nodes: tuple[Node, ...]) -> None:
    for node in nodes:
        assert not isinstance(node, Kept), node
        if isinstance(node, Choice):
            for case in node.cases:
                assert not case.condition or condition_text(case.condition), case.condition
                _walk(kind, case.body)
        elif hasattr(node, "name"):
            assert kind.fields[node.name].label, node.name


@kinds
def test_the_delivered_letters_have_no_passage_without_a_name(kind: WordingKind) -> None:
    """Every condition has its French sentence, every field its tile: no code is ever shown."""
    _walk(kind, parse(delivered_subject(kind.name)))
    for paragraph in paragraphs(TEXTS[kind.name]):
        _walk(kind, paragraph.nodes)


def test_a_field_and_a_place_mean_the_same_in_every_letter() -> None:
    for kind in WORDINGS:
        for name, field in kind.fields.items():
            assert field_named(name) == field, name
        for place in kind.places:
            assert place_at(place.mark) == place


@kinds
def test_every_letter_is_delivered_as_it_may_be_recorded(kind: WordingKind) -> None:
    check_wording(kind, TEXTS[kind.name], example(kind), delivered_subject(kind.name))


@kinds
def test_a_paragraph_switched_off_is_not_printed_and_comes_back_identical(kind: WordingKind) -> None:
    text, values = TEXTS[kind.name], example(kind)

    def printed(made: str) -> list[str]:
        return [each for _place, below in Wording(kind, made).pieces(values) for each in below]

    whole = printed(text)
    held = paragraphs(text)
    for rank, paragraph in enumerate(held):
        if paragraph.place:
            continue
        assert paragraph.may_be_off
        off = f"{''.join(each.source() for each in held[:rank])}{{#éteint {source(paragraph.nodes)}#}}{paragraph.gap}"
        off += "".join(each.source() for each in held[rank + 1 :])
        assert len(whole) - len(printed(off)) in (0, 1)
        again = paragraphs(off)
        assert [each.is_off for each in again] == [at == rank for at in range(len(held))]
        assert "".join(source(each.nodes) + each.gap for each in again) == text


def test_a_condition_is_said_in_a_sentence() -> None:
    assert condition_text("has_quorum") == "les statuts fixent un quorum"
    assert condition_text("not is_first and second_without_quorum") == (
        "c’est la seconde convocation et que la seconde assemblée se tient sans quorum"
    )
    assert condition_text("votes > 3") == ""
    assert condition_text("is broken (") == ""


@kinds
def test_every_ready_paragraph_can_be_added_to_its_letter(kind: WordingKind) -> None:
    for title, text in ready_paragraphs(kind.name).items():
        assert len(paragraphs(text)) == 1, title
        check_wording(kind, f"{TEXTS[kind.name]}\n\n{text}\n", example(kind), delivered_subject(kind.name))
        _walk(kind, parse(text))


def test_ready_paragraphs_are_for_letters_that_exist() -> None:
    heads = [block.strip().splitlines()[0] for block in delivered_wording("paragraphs").split("\n\n")]
    assert len(heads) > 10
    assert {name for head in heads for name in head.partition(" : ")[2].split()} <= {*TEXTS}
