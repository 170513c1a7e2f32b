"""Test parsing a template into editable passages, and writing it back character for character."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as some

from secretariat.features.association.default_letter_texts import (
    load_default_subject,
    load_default_template,
    load_stock_paragraphs,
)
from secretariat.features.mail.templates import build_example_fields
from secretariat.features.mail.text.template_conditions import describe_condition, describe_condition_results
from secretariat.features.mail.text.template_engine import CompiledTemplate, check_template
from secretariat.features.mail.text.template_parser import (
    TemplateConditionalNode,
    TemplateNode,
    TemplateRawNode,
    parse_paragraphs,
    parse_template,
    unparse_template,
)
from secretariat.features.mail.text.template_types import TemplateType, find_merge_field, parse_placeholder
from tests.helpers.rules.template_passages import TEMPLATES, TEXTS, unparse_paragraph

pytestmark = pytest.mark.quick

for_each_template = pytest.mark.parametrize("kind", TEMPLATES, ids=lambda kind: kind.name)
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
def test_parsing_then_unparsing_returns_any_text_unchanged(text: str) -> None:
    assert unparse_template(parse_template(text)) == text
    assert "".join(unparse_paragraph(paragraph) for paragraph in parse_paragraphs(text)) == text


def _assert_all_nodes_labelled(kind: TemplateType, nodes: tuple[TemplateNode, ...]) -> None:
    for node in nodes:
        assert not isinstance(node, TemplateRawNode), node
        if isinstance(node, TemplateConditionalNode):
            for case in node.cases:
                assert not case.condition or describe_condition(case.condition), case.condition
                _assert_all_nodes_labelled(kind, case.body)
        elif hasattr(node, "name"):
            assert kind.fields[node.name].label, node.name


@for_each_template
def test_every_condition_and_field_of_the_default_templates_has_a_label(kind: TemplateType) -> None:
    _assert_all_nodes_labelled(kind, parse_template(load_default_subject(kind.name)))
    for paragraph in parse_paragraphs(TEXTS[kind.name]):
        _assert_all_nodes_labelled(kind, paragraph.nodes)


def test_a_field_means_the_same_in_every_template() -> None:
    for kind in TEMPLATES:
        for name, field in kind.fields.items():
            assert find_merge_field(name) == field, name


def test_a_placeholder_means_the_same_in_every_template() -> None:
    for kind in TEMPLATES:
        for placeholder in kind.placeholders:
            assert parse_placeholder(placeholder.mark) == placeholder


@for_each_template
def test_every_default_template_passes_the_template_check(kind: TemplateType) -> None:
    check_template(kind, TEXTS[kind.name], build_example_fields(kind), load_default_subject(kind.name))


@for_each_template
def test_a_paragraph_switched_off_is_not_printed_and_comes_back_identical(kind: TemplateType) -> None:
    text = TEXTS[kind.name]
    values = build_example_fields(kind)

    def render(template_text: str) -> list[str]:
        return [
            piece
            for _placeholder, below in CompiledTemplate(kind, template_text).render_sections(values)
            for piece in below
        ]

    whole = render(text)
    paragraphs = parse_paragraphs(text)
    for rank, paragraph in enumerate(paragraphs):
        if paragraph.placeholder:
            continue
        assert paragraph.may_be_off

        before = "".join(unparse_paragraph(passage) for passage in paragraphs[:rank])
        after = "".join(unparse_paragraph(passage) for passage in paragraphs[rank + 1 :])
        switched_off = f"{before}{{#éteint {unparse_template(paragraph.nodes)}#}}{paragraph.gap}{after}"
        assert len(whole) - len(render(switched_off)) in (0, 1)  # 0 if a condition already hides the paragraph

        reparsed = parse_paragraphs(switched_off)
        assert [passage.is_off for passage in reparsed] == [index == rank for index in range(len(paragraphs))]
        assert "".join(unparse_template(passage.nodes) + passage.gap for passage in reparsed) == text


def test_a_known_condition_is_described_in_french() -> None:
    assert describe_condition("has_quorum") == "les statuts fixent un quorum"
    assert describe_condition("not is_first and second_without_quorum") == (
        "c’est la seconde convocation et que la seconde assemblée se tient sans quorum"
    )


def test_an_unknown_or_malformed_condition_has_no_description() -> None:
    assert describe_condition("votes > 3") == ""
    assert describe_condition("is broken (") == ""


@for_each_template
def test_every_stock_paragraph_can_be_added_to_its_template(kind: TemplateType) -> None:
    for title, text in load_stock_paragraphs(kind.name).items():
        assert len(parse_paragraphs(text)) == 1, title
        check_template(
            kind, f"{TEXTS[kind.name]}\n\n{text}\n", build_example_fields(kind), load_default_subject(kind.name)
        )
        _assert_all_nodes_labelled(kind, parse_template(text))


def test_stock_paragraphs_name_only_existing_templates() -> None:
    heads = [block.strip().splitlines()[0] for block in load_default_template("paragraphs").split("\n\n")]
    assert len(heads) > 10
    assert {name for head in heads for name in head.partition(" : ")[2].split()} <= {*TEXTS, "organisations"}


def test_the_description_of_a_variant_states_each_fact_once() -> None:
    results = [("has_quorum", True), ("not is_first and has_quorum", True)]
    assert describe_condition_results(results) == "Les statuts fixent un quorum, c’est la seconde convocation"
    results = [("has_quorum", True), ("is_first and has_quorum", False)]
    assert describe_condition_results(results) == "Les statuts fixent un quorum, c’est la seconde convocation"
