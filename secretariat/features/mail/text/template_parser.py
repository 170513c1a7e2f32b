"""Parse a letter template into paragraphs, merge fields and conditional passages.

``parse_template`` and ``unparse_template`` are exact inverses: unchanged text is written back as it was.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import TypeAlias

from secretariat.core.structs import Struct
from secretariat.core.template_markdown import OFF_END, OFF_START, TAG

# Empty lines end a paragraph, and a placeholder such as « [ordre du jour] » has its own line.
_GAP = re.compile(r"\n[ \t]*\n\s*|\n(?=[ \t]*\[[^\]\n]*\][ \t]*(?:\n|\Z))|(?<=\])(?<!\\\])[ \t]*\n")


class TemplateTextNode(Struct, frozen=True):
    """Hold Markdown text."""

    text: str


class TemplateFieldNode(Struct, frozen=True):
    """Hold a merge field with its braces, such as ``{{ day }}`` or ``{{ majority|capitalize }}``."""

    raw: str

    @property
    def name(self) -> str:
        return self.raw[2:-2].split("|")[0].strip()


class TemplateRawNode(Struct, frozen=True):
    """Hold markup that the editor does not understand and writes back unchanged."""

    raw: str


class TemplateBranch(Struct, frozen=True):
    """Hold one branch of a conditional passage; ``condition`` is empty for ``else``."""

    opening: str
    condition: str
    body: tuple[TemplateNode, ...] = ()


class TemplateConditionalNode(Struct, frozen=True):
    """Hold an ``if``/``elif``/``else`` passage, or a text that is switched off, whose only case is never true."""

    cases: tuple[TemplateBranch, ...]
    closing: str

    @property
    def is_off(self) -> bool:
        return self.closing == OFF_END


TemplateNode: TypeAlias = TemplateTextNode | TemplateFieldNode | TemplateRawNode | TemplateConditionalNode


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
    parsed, rest = _parse_nodes([part for part in TAG.split(text) if part])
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
        elif part.startswith(OFF_START) and part.endswith(OFF_END):
            body = parse_template(part[len(OFF_START) : -len(OFF_END)])
            parsed.append(TemplateConditionalNode((TemplateBranch(OFF_START, "false", body),), OFF_END))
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


def split_paragraphs(text: str) -> list[str]:
    """Split a template at the empty lines outside its conditions, and after a condition that ends with one."""
    paragraphs = [""]
    for node in parse_template(text):
        if isinstance(node, TemplateTextNode):
            first, *others = _GAP.split(node.text)
            paragraphs[-1] += first
            paragraphs += others
        else:
            is_paragraph = not paragraphs[-1] and _ends_with_paragraph_break(node)
            paragraphs[-1] += _unparse_node(node)
            if is_paragraph:
                paragraphs.append("")
    return [paragraph.strip() for paragraph in paragraphs if paragraph.strip()]


def _ends_with_paragraph_break(node: TemplateNode) -> bool:
    if isinstance(node, TemplateConditionalNode) and node.cases[-1].body:
        return _ends_with_paragraph_break(node.cases[-1].body[-1])
    return isinstance(node, TemplateTextNode) and node.text.rstrip(" \t").endswith("\n\n")
