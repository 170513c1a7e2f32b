"""Find, evaluate and put into words the conditions of a letter template."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import lru_cache

from jinja2 import TemplateError, nodes

from secretariat.core.i18n import N_, _
from secretariat.features.mail.text.template_engine import environment
from secretariat.features.mail.text.template_parser import TemplateConditionalNode, TemplateNode, parse_template
from secretariat.features.mail.text.template_types import find_merge_field


def find_personal_conditions(text: str) -> tuple[str, ...]:
    """Return the distinct conditions of a template that depend on the recipient."""
    conditions = filter(_is_personal, _iter_conditions(parse_template(text)))
    return tuple(dict.fromkeys(conditions))


def _iter_conditions(parts: Sequence[TemplateNode]) -> Iterator[str]:
    for node in parts:
        if isinstance(node, TemplateConditionalNode) and not node.is_off:
            for case in node.cases:
                yield case.condition
                yield from _iter_conditions(case.body)


def _is_personal(condition: str) -> bool:
    fields = [find_merge_field(name) for name in re.findall(r"\w+", condition)]
    return any(field is not None and field.is_personal for field in fields)


def describe_condition_results(results: Sequence[tuple[str, bool]]) -> str:
    """Describe (condition, is true) pairs in words: « L’adhérent vote, l’adresse n’est pas connue »."""
    facts = []
    for condition, holds in results:
        if test := _parse_condition(condition):
            facts += _split_test(test, holds, nodes.And)
    stated = {_describe_test(*fact) for fact in facts}

    texts = []
    or_word = _("or")
    for fact in facts:
        # Of « A or B », leave out an alternative that another fact rules out.
        options = [
            _describe_test(test, holds)
            for test, holds in _split_test(*fact, nodes.Or)
            if _describe_test(test, not holds) not in stated - {""}
        ]
        # Skip the fact if a part of it has no description, or if one of its alternatives is already stated.
        if all(options) and (len(options) == 1 or stated.isdisjoint(options)):
            texts.append(f" {or_word} ".join(options))

    text = ", ".join(dict.fromkeys(filter(None, texts)))
    return text[:1].upper() + text[1:]


def describe_condition(condition: str) -> str:
    """Describe a template condition in words that follow « si »; empty for a custom or invalid condition."""
    test = _parse_condition(condition)
    return _describe_test(test, True) if test else ""


def _parse_condition(condition: str) -> nodes.Node | None:
    try:
        (statement,) = environment.parse("{% if " + condition + " %}{% endif %}").body
    except TemplateError:
        return None
    return statement.test if isinstance(statement, nodes.If) else None


def _split_test(test: nodes.Node, holds: bool, joint: type[nodes.Node]) -> list[tuple[nodes.Node, bool]]:
    """Split a test into the (test, is true) pairs that ``joint`` (``And`` or ``Or``) joins.

    Negations are pushed inwards, so « not (A or B) » gives « not A » and « not B » for ``And``.
    """
    if isinstance(test, nodes.Not):
        return _split_test(test.node, not holds, joint)
    if isinstance(test, (nodes.And, nodes.Or)) and isinstance(test, joint) == holds:
        return _split_test(test.left, holds, joint) + _split_test(test.right, holds, joint)
    return [(test, holds)]


def _describe_test(test: nodes.Node, holds: bool) -> str:
    if isinstance(test, nodes.Name):
        field = find_merge_field(test.name)
        if field is not None and field.if_so:
            return _(field.if_so if holds else field.if_not)
        return ""
    if isinstance(test, nodes.Not):
        return _describe_test(test.node, not holds)
    if isinstance(test, (nodes.And, nodes.Or)):
        first = _describe_test(test.left, holds)
        second = _describe_test(test.right, holds)
        joint = N_("{first} and {second}") if isinstance(test, nodes.And) == holds else N_("{first} or {second}")
        return _(joint, first=first, second=second) if first and second else ""
    return ""


def evaluate_condition(condition: str, values: Mapping[str, object]) -> bool:
    """Evaluate a template condition with merge field values; True if it is empty or fails."""
    if not condition:
        return True
    try:
        return bool(_compile_condition(condition)(**values))
    except (TemplateError, TypeError, ValueError, ArithmeticError):
        return True


@lru_cache(maxsize=256)
def _compile_condition(condition: str) -> Callable[..., object]:
    return environment.compile_expression(condition)
