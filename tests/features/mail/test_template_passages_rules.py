"""Test parsing a template into editable passages, and writing it back character for character."""

from __future__ import annotations

from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as some

from secretariat.core.rich_text import format_markdown
from secretariat.core.template_markdown import convert_legacy_body
from secretariat.features.association.default_letter_texts import (
    load_default_subject,
    load_default_template,
    load_stock_paragraphs,
)
from secretariat.features.mail.templates import build_example_fields
from secretariat.features.mail.text.member_templates import LETTER
from secretariat.features.mail.text.template_conditions import describe_condition, describe_condition_results
from secretariat.features.mail.text.template_document import read_template, write_template
from secretariat.features.mail.text.template_engine import CompiledTemplate, check_template
from secretariat.features.mail.text.template_parser import (
    TemplateConditionalNode,
    TemplateNode,
    TemplateRawNode,
    parse_template,
    split_paragraphs,
    unparse_template,
)
from secretariat.features.mail.text.template_types import TemplateType, find_merge_field, parse_placeholder
from tests.helpers.rules.template_passages import TEMPLATES, TEXTS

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
    assert "".join("".join(split_paragraphs(text)).split()) == "".join(text.split())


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
    _assert_all_nodes_labelled(kind, parse_template(TEXTS[kind.name]))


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
def test_a_paragraph_switched_off_is_not_printed(kind: TemplateType) -> None:
    values = build_example_fields(kind)

    def render(paragraphs: list[str]) -> object:
        return CompiledTemplate(kind, "\n\n".join(paragraphs)).render_sections(values)

    paragraphs = split_paragraphs(TEXTS[kind.name])
    for rank, paragraph in enumerate(paragraphs):
        if not parse_placeholder(paragraph):
            before = paragraphs[:rank]
            after = paragraphs[rank + 1 :]
            assert render([*before, f"{{#éteint {paragraph}#}}", *after]) == render(before + after)


@for_each_template
@given(truths=some.randoms(use_true_random=False))
@settings(max_examples=10)
def test_a_template_written_back_by_the_editor_prints_the_same_whichever_cases_were_shown(
    kind: TemplateType, truths: Random
) -> None:
    def draw_values() -> dict[str, object]:
        return {name: truths.choice(("", name)) for name in kind.fields}

    text = TEXTS[kind.name]
    written = write_template(read_template(text, draw_values(), kind.placeholders))
    values = draw_values()
    expected = CompiledTemplate(kind, text).render_sections(values)
    assert CompiledTemplate(kind, written).render_sections(values) == expected
    assert CompiledTemplate(kind, convert_legacy_body(text)).render_sections(values) == expected


def render_body(text: str, **values: object) -> str:
    ((_placeholder, parts),) = CompiledTemplate(LETTER, text).render_sections(values)
    return format_markdown(parts)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("{{ member }}", r"1\. \*\*Alizé\*\* \<b\> \| x"),
        ("| a | b |\n|---|---|\n| {{ number|lower }} | |", "| a | b |\n|---|---|\n| a7 |  |"),
        ("**{% if no %}Oui{% endif %} et non** !", "**et non**\u00a0!"),
        ("{% if no %}Oui{% endif %}- 5", r"\- 5"),
        ("## {% if no %}Titre{% endif %}\n\nSuite", "Suite"),
        ("- la part de *{{ first_name }}*", "- la part *d’Anne*"),
        ("le **{{ first_name }}**", "le **Anne**"),
        ("**{{ giver }}**", "**Un deux**\n\n**Trois**"),
    ],
)
def test_neither_a_value_nor_a_condition_changes_the_styles(text: str, expected: str) -> None:
    values = {"member": "1. **Alizé** <b> | x", "number": "A7", "first_name": "Anne", "giver": "Un\ndeux\n\nTrois"}
    assert render_body(text, no=False, **values) == expected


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
        assert len(split_paragraphs(text)) == 1, title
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
