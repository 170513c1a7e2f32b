"""Parse a letter template into paragraphs, merge fields and conditional passages.

``parse_template`` and ``unparse_template`` are exact inverses: unchanged text is written back as it was.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import TypeAlias

from jinja2 import TemplateError, nodes

from secretariat.core.i18n import N_, _
from secretariat.features.mail.text.template_engine import Placeholder, environment, find_merge_field, parse_placeholder

_TAG = re.compile(r"(\{\{.*?\}\}|\{%.*?%\}|\{#.*?#\})", re.S)
# Empty lines end a paragraph, and a placeholder such as « [ordre du jour] » has its own line.
_GAP = re.compile(r"(\n[ \t]*\n\s*|\n(?=[ \t]*\[[^\]\n]*\][ \t]*(?:\n|\Z))|(?<=\])[ \t]*\n)")
# A paragraph that is switched off stays in the text as a comment, which is not printed.
_OFF = "{#éteint "
_END = "#}"


@dataclass(frozen=True, slots=True)
class TemplateTextNode:
    """Hold literal text; ``**`` starts and ends bold."""

    text: str


@dataclass(frozen=True, slots=True)
class TemplateFieldNode:
    """Hold a merge field with its braces, such as ``{{ day }}`` or ``{{ majority|capitalize }}``."""

    raw: str

    @property
    def name(self) -> str:
        return self.raw[2:-2].split("|")[0].strip()


@dataclass(frozen=True, slots=True)
class TemplateRawNode:
    """Hold markup that the editor does not understand and writes back unchanged."""

    raw: str


@dataclass(frozen=True, slots=True)
class TemplateBranch:
    """Hold one branch of a conditional passage; ``condition`` is empty for ``else``."""

    opening: str
    condition: str
    body: tuple[TemplateNode, ...] = ()


@dataclass(frozen=True, slots=True)
class TemplateConditionalNode:
    """Hold an ``if``/``elif``/``else`` passage."""

    cases: tuple[TemplateBranch, ...]
    closing: str


TemplateNode: TypeAlias = TemplateTextNode | TemplateFieldNode | TemplateRawNode | TemplateConditionalNode


@dataclass(frozen=True, slots=True)
class Paragraph:
    """Hold a paragraph and the empty lines after it; if ``is_off``, it is kept but not printed."""

    nodes: tuple[TemplateNode, ...]
    gap: str = ""
    is_off: bool = False

    @property
    def condition(self) -> str:
        """Return the condition that governs the whole paragraph; empty if there is none."""
        match self.nodes:
            case [TemplateConditionalNode(cases=[only_case])]:
                return only_case.condition
            case _:
                return ""

    @property
    def placeholder(self) -> Placeholder | None:
        """Return the placeholder, such as the agenda, that this paragraph consists of, or None."""
        return parse_placeholder(unparse_template(self.nodes))

    @property
    def may_be_off(self) -> bool:
        """Return whether the paragraph can be disabled, which requires wrapping it in a comment."""
        return _END not in unparse_template(self.nodes)


def unparse_template(parts: Sequence[TemplateNode]) -> str:
    """Convert parsed nodes back to their template text."""
    return "".join(map(_unparse_node, parts))


def _unparse_node(node: TemplateNode) -> str:
    if isinstance(node, TemplateTextNode):
        return node.text
    if isinstance(node, TemplateConditionalNode):
        return "".join(case.opening + unparse_template(case.body) for case in node.cases) + node.closing
    return node.raw


def parse_template(text: str) -> tuple[TemplateNode, ...]:
    """Parse template text into nodes; unbalanced conditions give a single ``TemplateRawNode``."""
    parsed, rest = _parse_nodes([part for part in _TAG.split(text) if part])
    return (TemplateRawNode(text),) if rest else parsed


def _parse_statement(token: str) -> tuple[str, str]:
    """Return the keyword and the condition of a ``{% … %}`` tag; both are empty for any other token."""
    if not token.startswith("{%"):
        return "", ""
    keyword, _space, condition = token[2:-2].strip(" -+\n").partition(" ")
    return keyword, condition


def _parse_nodes(parts: list[str]) -> tuple[tuple[TemplateNode, ...], list[str]]:
    """Parse up to the tag that ends the current branch; return (nodes, remaining tokens)."""
    parsed: list[TemplateNode] = []
    while parts:
        part = parts[0]
        keyword, condition = _parse_statement(part)
        if keyword in ("elif", "else", "endif"):
            break

        parts = parts[1:]
        if keyword == "if":
            conditional, parts = _parse_conditional(part, condition, parts)
            if conditional is None:
                return tuple(parsed), [part]  # a token that is left over marks the text as unbalanced
            parsed.append(conditional)
        elif part.startswith("{{"):
            parsed.append(TemplateFieldNode(part))
        elif part.startswith(("{%", "{#")):
            parsed.append(TemplateRawNode(part))
        else:
            parsed.append(TemplateTextNode(part))
    return tuple(parsed), parts


def _parse_conditional(
    opening: str, condition: str, parts: list[str]
) -> tuple[TemplateConditionalNode | None, list[str]]:
    """Parse the branches that follow an ``if`` tag; return (node, remaining tokens), or no node without ``endif``."""
    cases: list[TemplateBranch] = []
    while True:
        body, parts = _parse_nodes(parts)
        cases.append(TemplateBranch(opening, condition.strip(), body))
        if not parts:
            return None, []

        opening, *parts = parts
        keyword, condition = _parse_statement(opening)
        if keyword == "endif":
            return TemplateConditionalNode(tuple(cases), opening), parts


def parse_paragraphs(text: str) -> tuple[Paragraph, ...]:
    """Split a template at its empty lines; a conditional with its own empty line is a paragraph."""
    parsed: list[Paragraph] = []
    current: list[TemplateNode] = []

    def close(gap: str = "", *, is_off: bool = False) -> None:
        nonlocal current
        if current or gap:
            parsed.append(Paragraph(tuple(current), gap, is_off))
        current = []

    def add_text(literal: str) -> None:
        for rank, piece in enumerate(_GAP.split(literal)):
            is_gap = rank % 2 == 1
            if is_gap and parsed and not current and not parsed[-1].gap:
                parsed[-1] = replace(parsed[-1], gap=piece)
            elif is_gap:
                close(piece)
            elif piece:
                current.append(TemplateTextNode(piece))

    for node in parse_template(text):
        if isinstance(node, TemplateTextNode):
            add_text(node.text)
        elif isinstance(node, TemplateRawNode) and node.raw.startswith(_OFF) and node.raw.endswith(_END):
            close()
            current = list(parse_template(node.raw[len(_OFF) : -len(_END)]))
            close(is_off=True)
        elif not current and _ends_with_paragraph_break(node):
            current = [node]
            close()
        else:
            current.append(node)

    close()
    return tuple(parsed)


def _ends_with_paragraph_break(node: TemplateNode) -> bool:
    """Return whether a conditional's last text, before ``endif``, contains a paragraph break."""
    if not isinstance(node, TemplateConditionalNode) or not node.cases[-1].body:
        return False
    last = node.cases[-1].body[-1]
    return isinstance(last, TemplateTextNode) and _GAP.search(last.text) is not None


def find_personal_conditions(text: str) -> tuple[str, ...]:
    """Return the distinct conditions of a template that depend on the recipient."""
    conditions: dict[str, None] = {}

    def walk(parts: Sequence[TemplateNode]) -> None:
        for node in parts:
            if isinstance(node, TemplateConditionalNode):
                for case in node.cases:
                    fields = [find_merge_field(name) for name in re.findall(r"\w+", case.condition)]
                    if any(field is not None and field.is_personal for field in fields):
                        conditions[case.condition] = None
                    walk(case.body)

    walk(parse_template(text))
    return tuple(conditions)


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
        # Of « A or B », what another fact rules out is left unsaid.
        options = [
            _describe_test(test, holds)
            for test, holds in _split_test(*fact, nodes.Or)
            if _describe_test(test, not holds) not in stated - {""}
        ]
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
    """Return the (test, is true) pairs that ``joint`` joins; « not (A or B) » joins two with ``And``."""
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
