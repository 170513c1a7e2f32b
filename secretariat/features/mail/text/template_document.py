"""Convert a template to the lines and tables that its editor shows, and back.

A merge field or a block is one character, whose run has its source as ``field``. So is a conditional passage that
shows nothing. Of any other passage the editor shows one case, whose runs carry the whole passage as ``passage``: the
other cases thus follow the text through every edit, and through undo.
"""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache, partial
from itertools import count, groupby
from typing import Any, NamedTuple

from secretariat.core.rich_text import MarkdownLine, MarkdownPart, MarkdownRun, Runs, join_run_texts, parse_markdown
from secretariat.core.template_markdown import (
    BRACE_TAGS,
    OFF_END,
    OFF_START,
    format_phrase,
    format_template,
    hide_tag,
    hide_tags,
    map_runs,
    parse_phrase,
    restore_tags,
    split_at_tags,
)
from secretariat.features.mail.text.template_conditions import evaluate_condition
from secretariat.features.mail.text.template_parser import (
    TemplateConditionalNode,
    TemplateNode,
    parse_template,
    split_paragraphs,
    unparse_template,
)
from secretariat.features.mail.text.template_types import Placeholder, parse_placeholder

OBJECT_CHAR = "\ufffc"
_BRACES = {tag: brace for brace, tag in BRACE_TAGS.items()}
_GAP = re.compile(r"\n\s*\n\s*")
_OUTER_GAP = re.compile(r"^((?:\{%[^%]*%\}|\{#éteint )+)\n\s*|\n\s*(?=(?:\{%[^%]*%\}|#\})+$)")
_passage_keys = count()


class ShownCase(NamedTuple):
    """The displayed case of a conditional passage. ``key`` tells apart two passages with the same ``source``."""

    key: int
    source: str
    case_index: int

    @property
    def node(self) -> TemplateConditionalNode:
        return _parse_passage(self.source)


CasePath = tuple[ShownCase, ...]
"""The passages that enclose a run, from the outermost."""


@lru_cache(maxsize=256)
def _parse_passage(source: str) -> TemplateConditionalNode:
    (node,) = parse_template(source)
    assert isinstance(node, TemplateConditionalNode)
    return node


@lru_cache(maxsize=256)
def parse_case_path(passage: str) -> CasePath:
    return tuple(ShownCase(*case) for case in json.loads(passage)) if passage else ()


def format_case_path(path: CasePath) -> str:
    return json.dumps(path, ensure_ascii=False) if path else ""


def build_off_case() -> ShownCase:
    """Return a new passage that keeps its text from being printed."""
    return ShownCase(next(_passage_keys), OFF_START + OFF_END, 0)


def find_paragraph_cases(passages: Iterable[str]) -> CasePath:
    """Return the passages with a single case that enclose all the runs of a paragraph, given their ``passage``."""
    cases = []
    for level in zip(*map(parse_case_path, passages), strict=False):
        if len(set(level)) > 1 or len(level[0].node.cases) > 1:
            break
        cases.append(level[0])
        if not level[0].node.is_off:
            break
    return tuple(cases)


def is_block(field: str) -> bool:
    """Return whether the ``field`` of a run is a placeholder, such as « [ordre du jour] »."""
    return field.startswith("[")


def read_template(source: str, values: Mapping[str, Any], blocks: Collection[Placeholder] = ()) -> list[MarkdownPart]:
    """Return a template as it reads with these merge values. A conditional paragraph is shown in any case."""
    parts: list[MarkdownPart] = []
    for paragraph in split_paragraphs(source):
        placeholder = parse_placeholder(paragraph)
        if placeholder is not None and placeholder in blocks:
            parts.append(MarkdownLine((MarkdownRun(OBJECT_CHAR, field=placeholder.mark),)))
            continue

        # Empty lines remain only within a condition, which the editor keeps in one paragraph.
        text = _GAP.sub("&#10;&#10;", hide_tags(_OUTER_GAP.sub(r"\1", paragraph)))
        for part in parse_markdown(text):
            parts.append(map_runs(part, partial(_read_runs, values, is_paragraph=isinstance(part, MarkdownLine))))
    return parts


def _read_runs(values: Mapping[str, Any], runs: Runs, *, is_paragraph: bool) -> Runs:
    tags = [tag for _run, tag in split_at_tags(runs) if tag]
    if all(tag.startswith("{{") for tag in tags) or any(run.image for run in runs):
        return tuple(_show_fields(runs, ()))
    return tuple(_show_nodes(parse_template(format_phrase(runs)), values, (), is_paragraph=is_paragraph))


def read_phrase(source: str, values: Mapping[str, Any], path: CasePath = ()) -> Runs:
    """Return a part of a paragraph as it reads with these merge values, within the passages of ``path``."""
    return tuple(_show_nodes(parse_template(source), values, path, is_paragraph=False))


def _show_nodes(
    nodes: Sequence[TemplateNode], values: Mapping[str, Any], path: CasePath, *, is_paragraph: bool
) -> Iterator[MarkdownRun]:
    for is_conditional, group in groupby(nodes, key=lambda node: isinstance(node, TemplateConditionalNode)):
        if not is_conditional:
            yield from _show_fields(parse_phrase(unparse_template(tuple(group))), path)
            continue

        for node in group:
            assert isinstance(node, TemplateConditionalNode)
            is_whole = is_paragraph and len(nodes) == 1 and len(node.cases) == 1
            index = 0 if is_whole or node.is_off else find_active_case(node, values)
            source = unparse_template((node,))
            if index is None or not unparse_template(node.cases[index].body).replace("&#10;", "").strip():
                yield MarkdownRun(OBJECT_CHAR, field=source, passage=format_case_path(path))
            else:
                inner_path = (*path, ShownCase(next(_passage_keys), source, index))
                yield from _show_nodes(
                    node.cases[index].body, values, inner_path, is_paragraph=is_whole and node.is_off
                )


def find_active_case(node: TemplateConditionalNode, values: Mapping[str, Any]) -> int | None:
    """Return the index of the case that is printed with these merge values, if any."""
    return next((index for index, case in enumerate(node.cases) if evaluate_condition(case.condition, values)), None)


def _show_fields(runs: Runs, path: CasePath) -> Iterator[MarkdownRun]:
    passage = format_case_path(path)
    for whole_run in runs:
        if whole_run.image:  # its description has no tags but those of braces
            pieces = split_at_tags((whole_run,))
            yield whole_run._replace(text="".join(_BRACES.get(tag, run.text) for run, tag in pieces))
            continue
        for run, tag in split_at_tags((whole_run,)):
            if tag and tag not in _BRACES:
                yield run._replace(text=OBJECT_CHAR, field=tag, passage=passage)
            else:
                yield run._replace(text=_BRACES.get(tag, run.text), passage=passage)


def write_template(parts: Iterable[MarkdownPart]) -> str:
    """Return the template of the lines and tables of the editor."""
    write_runs = partial(_write_runs, set())
    return format_template(map_runs(line, write_runs) for part in parts for line in _isolate_objects(part))


def write_phrase(runs: Runs, written_keys: Iterable[int] = ()) -> str:
    """Return the source of a part of a paragraph. The passages of ``written_keys`` began earlier in the text."""
    return format_phrase(_write_runs(set(written_keys), runs))


def _isolate_objects(part: MarkdownPart) -> Iterator[MarkdownPart]:
    """Give each block and picture a paragraph of its own, outside any condition."""
    if not isinstance(part, MarkdownLine):
        yield part
        return
    for is_object, runs in groupby(part.runs, key=lambda run: is_block(run.field) or bool(run.image)):
        if is_object:
            yield from (MarkdownLine((run._replace(passage=""),)) for run in runs)
        else:
            yield part._replace(runs=tuple(runs))


def _write_runs(written_keys: set[int], runs: Runs) -> Runs:
    """Put the tags back, set aside. Of a passage that was cut in several, the first piece keeps the other cases."""
    written: list[MarkdownRun] = []
    open_cases: list[tuple[ShownCase, str]] = []  # with the source that follows the case
    for run in (*runs, MarkdownRun("")):
        path = parse_case_path(run.passage)
        while tuple(case for case, _end in open_cases) != path[: len(open_cases)]:
            written.append(MarkdownRun(hide_tag(open_cases.pop()[1])))
        for case in path[len(open_cases) :]:
            start, end = _format_other_cases(case, has_bodies=case.key not in written_keys)
            written_keys.add(case.key)
            written.append(MarkdownRun(hide_tag(start)))
            open_cases.append((case, end))

        text = hide_tag(run.field) * len(run.text) if run.field else run.text.replace(OBJECT_CHAR, "")
        written.append(run._replace(text=text, field="", passage=""))
    return tuple(run for run in written if run.text or run.image)


def _format_other_cases(shown: ShownCase, *, has_bodies: bool) -> tuple[str, str]:
    """Return the source of a passage before and after the text of its displayed case."""
    node = shown.node
    index = shown.case_index
    sources = [case.opening + (unparse_template(case.body) if has_bodies else "") for case in node.cases]
    later_sources = sources[index + 1 :] if has_bodies else []
    return "".join(sources[:index]) + node.cases[index].opening, "".join(later_sources) + node.closing


def subject_to_phrase(subject: str) -> str:
    """Escape a subject, which is plain text with tags."""
    return format_phrase((MarkdownRun(hide_tags(subject)),))


def phrase_to_subject(phrase: str) -> str:
    return restore_tags(join_run_texts(parse_phrase(phrase)))
