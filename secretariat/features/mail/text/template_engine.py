"""Check letter templates and render them to lines and tables, in a Jinja sandbox."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache, partial
from itertools import groupby
from typing import Any, NamedTuple

from jinja2 import StrictUndefined, Template, TemplateError, TemplateSyntaxError, UndefinedError
from jinja2.meta import find_undeclared_variables
from jinja2.sandbox import ImmutableSandboxedEnvironment, SecurityError

from secretariat.core.errors import UserError
from secretariat.core.french_wording import add_non_breaking_spaces, drop_repeated_association, prefix_with_elision
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list
from secretariat.core.rich_text import (
    LINE_BREAK,
    MarkdownLine,
    MarkdownPart,
    MarkdownRun,
    MarkdownTable,
    Runs,
    join_run_texts,
    normalize_runs,
    parse_markdown,
)
from secretariat.core.template_markdown import hide_tags, split_at_tags
from secretariat.core.text_normalization import normalize
from secretariat.features.mail.text.template_types import Placeholder, TemplateType, find_custom_merge_fields

# Jinja never sees a template's text. It prints the number of a slot, then the value of the slot's field if it has one.
_SLOT_MARK = "\ufde2"
# The lines of a list are kept, whereas those of any other value are joined.
_LIST_BREAK = "\ufde3"
_LIST_BREAKS = re.compile(f"[ {_LIST_BREAK}]*{_LIST_BREAK}[ {_LIST_BREAK}]*")
_EMPTY_LINES = re.compile(r"\s*\n\s*\n\s*")
_NEWLINE = re.compile(r"\s*\n\s*")
_ELIDED_WORD = re.compile(r"\b(de|le|que) $")
_BARE_FIELD = re.compile(r"{{ (\w+) }}")


class MergeLines(str):
    """A merge value that is printed on lines of its own within its paragraph, such as a list."""

    __slots__ = ()


class InvalidTemplateError(UserError):
    """Raised when a template cannot be used."""


class CompiledTemplate:
    """Hold a template split at its placeholders and compiled. Values are strings, numbers and booleans."""

    def __init__(self, kind: TemplateType, text: str) -> None:
        self._kind = kind
        self._sections = [
            (placeholder, _compile_passage(section)) for placeholder, section in _split_at_placeholders(kind, text)
        ]

    def render_part(self, part: str, values: Mapping[str, Any]) -> tuple[MarkdownPart, ...]:
        """Render the lines and tables of a named part. Raises ``InvalidTemplateError``."""
        _placeholder, passage = self._sections[self._kind.parts.index(part)]
        return _render(passage, values)

    def render_sections(
        self, values: Mapping[str, Any]
    ) -> tuple[tuple[Placeholder | None, tuple[MarkdownPart, ...]], ...]:
        """Render the template as (placeholder, paragraphs below it) pairs.

        The placeholder of the first pair is None. Raises ``InvalidTemplateError``.
        """
        return tuple((placeholder, _render(section, values)) for placeholder, section in self._sections)

    def check_required_fields(self, values: Mapping[str, Any]) -> None:
        """Raise ``InvalidTemplateError`` if the template omits a required field, such as a date or venue."""
        missing_labels = []
        for group in self._kind.required_fields:
            name = next((name for name in group if values.get(name)), "")
            if name and not self._uses_field(name, values):
                missing_labels.append(_(self._kind.fields[name].label))

        if missing_labels:
            raise InvalidTemplateError(
                N_("The text must contain these fields: {fields}. Insert them again."),
                fields=format_list([label[:1].lower() + label[1:] for label in missing_labels]),
            )

    def _uses_field(self, name: str, values: Mapping[str, Any]) -> bool:
        """Return whether changing the field's value changes the rendered text."""
        altered_values = {**values, name: f"{values[name]}\ue000"}  # a private-use character, which no text contains
        if condition := self._kind.fields[name].implied_by:
            altered_values[condition] = not values[condition]
        return self.render_sections(values) != self.render_sections(altered_values)


@lru_cache(maxsize=32)
def compile_template(kind: TemplateType, text: str) -> CompiledTemplate:
    """Compile and cache a template. Raises ``InvalidTemplateError``."""
    return CompiledTemplate(kind, text)


class EmptyFieldError(UserError):
    """Raised when a template prints a merge field that is empty for the recipient."""


class _MissingValue:
    """Stand in for an empty field: false in conditions, and raises ``EmptyFieldError`` when printed."""

    def __init__(self, label: str) -> None:
        self._label = label

    def __bool__(self) -> bool:
        return False

    def __str__(self) -> str:
        label = _(self._label)
        raise EmptyFieldError(N_("{field} is missing"), field=label[:1].lower() + label[1:])


def guard_empty_values(kind: TemplateType, values: Mapping[str, Any]) -> dict[str, Any]:
    """Return a copy of the merge values in which printing an empty one raises ``EmptyFieldError``."""
    guarded = dict(values)
    for name, value in values.items():
        if value == "":
            merge_field = kind.fields.get(name) or find_custom_merge_fields(name).get(name)
            if merge_field and merge_field.label and not merge_field.sign:
                guarded[name] = _MissingValue(merge_field.label)
    return guarded


def render_subject(text: str, values: Mapping[str, Any]) -> str:
    """Render a subject template as one plain line.

    Raises ``InvalidTemplateError`` or ``EmptyFieldError``.
    """
    lines = _render(_compile_passage(text, is_markdown=False), values)
    texts = [join_run_texts(line.runs) for line in lines if isinstance(line, MarkdownLine)]
    return " ".join(texts).replace(LINE_BREAK, " ")


def check_template(kind: TemplateType, text: str, values: Mapping[str, Any], subject: str = "") -> None:
    """Raise ``InvalidTemplateError`` if the body or subject cannot be rendered, or a required field is omitted."""
    compiled = CompiledTemplate(kind, text)
    render_subject(subject, values)
    compiled.render_sections(values)
    compiled.check_required_fields(values)


def _render(passage: _Passage, values: Mapping[str, Any]) -> tuple[MarkdownPart, ...]:
    return _render_cached(passage, tuple([(name, values[name]) for name in passage.names if name in values]))


@lru_cache(maxsize=64)
def _render_cached(passage: _Passage, values: tuple[tuple[str, Any], ...]) -> tuple[MarkdownPart, ...]:
    """Render the lines and tables of a passage, once for all recipients with the same values."""
    try:
        output = passage.template.render(values).split(_SLOT_MARK)
    except UndefinedError as error:
        raise InvalidTemplateError(
            N_("The field “{field}” does not exist. Remove it, or restore the original text."),
            field=_extract_quoted_name(str(error)),
        ) from error
    except (SecurityError, TemplateError, TypeError, ValueError, ArithmeticError) as error:
        raise _build_syntax_error() from error

    paragraphs: list[list[tuple[_Slot, str]]] = [[]]
    for number, value in zip(output[1::2], output[2::2], strict=False):
        if not number:
            paragraphs.append([])
        else:
            slot = passage.slots[int(number)]
            paragraphs[-1].append((slot, slot.text + value))
    return tuple(part for pieces in paragraphs for part in _build_parts(pieces))


def _build_parts(pieces: Sequence[tuple[_Slot, str]]) -> Iterator[MarkdownPart]:
    """Yield the table or the line of these (slot, text) pairs. Empty lines in a value start further lines."""
    part = next((slot.part for slot, text in pieces if text.strip() or slot.style.image), None)
    if isinstance(part, MarkdownTable):
        cells = {cell: _join_pieces(group) for cell, group in groupby(pieces, key=lambda piece: piece[0].cell)}
        columns = range(len(part.right))
        rows = (tuple(cells.get((row, column), ()) for column in columns) for row in range(len(part.rows)))
        yield part._replace(rows=tuple(rows))
    elif part is not None:
        lines: list[list[tuple[_Slot, str]]] = [[]]
        for slot, text in pieces:
            if "\n" in text and part.number is None:
                first, *others = _EMPTY_LINES.split(text)
                lines[-1].append((slot, first))
                lines += ([(slot, other)] for other in others)
            else:
                lines[-1].append((slot, text))
        yield from (part._replace(runs=runs) for runs in map(_join_pieces, lines) if runs)


def _join_pieces(pieces: Iterable[tuple[_Slot, str]]) -> Runs:
    """Return the runs of a line or a cell."""
    styles: list[MarkdownRun] = []
    texts: list[str] = []
    for slot, text in pieces:
        if styles and slot.style == styles[-1]:
            texts[-1] += text
        elif text or slot.style.image:
            styles.append(slot.style)
            texts.append(text)

    runs = tuple(map(_build_run, styles, texts))
    has_outer_space = runs and (runs[0].text[:1].isspace() or runs[-1].text[-1:].isspace())
    return normalize_runs(runs) if has_outer_space else runs


@lru_cache(maxsize=256)
def _build_run(style: MarkdownRun, text: str) -> MarkdownRun:
    """Return a run with French typography. Most are the same for all recipients."""
    if "\n" in text:
        text = _NEWLINE.sub(" ", text)
    if _LIST_BREAK in text:
        text = _LIST_BREAKS.sub(LINE_BREAK, text)
    return MarkdownRun(drop_repeated_association(add_non_breaking_spaces(text)), *style[1:])


def _split_at_placeholders(kind: TemplateType, text: str) -> list[tuple[Placeholder | None, str]]:
    """Split a template into (placeholder, text below it) pairs; the first placeholder is None."""
    lines = text.splitlines()
    starts = _find_placeholder_lines(kind, lines)
    ends = [start - 1 for _placeholder, start in starts[1:]] + [len(lines)]

    sections = []
    for rank, ((placeholder, start), end) in enumerate(zip(starts, ends, strict=True)):
        section = "\n".join(lines[start:end])
        is_unprinted = rank < len(kind.parts) and not kind.parts[rank]
        if is_unprinted and section.strip():
            raise InvalidTemplateError(
                N_("Nothing is printed between “{first}” and “{second}”. Move this text."),
                first=kind.placeholders[rank - 1].mark,
                second=kind.placeholders[rank].mark,
            )
        sections.append((placeholder, section))
    return sections


def _find_placeholder_lines(kind: TemplateType, lines: list[str]) -> list[tuple[Placeholder | None, int]]:
    """Return (placeholder, its line counted from 1) pairs, after (None, 0) for the start of the text.

    Raises ``InvalidTemplateError`` if a type with named parts lacks one of its placeholders.
    """
    expected = list(kind.placeholders) if kind.parts else []
    marks = {normalize(placeholder.mark): placeholder for placeholder in kind.placeholders}
    starts: list[tuple[Placeholder | None, int]] = [(None, 0)]
    for line_number, line in enumerate(lines, start=1):
        placeholder = marks.get(normalize(line).strip())
        if placeholder is None:
            continue
        if not kind.parts:  # the placeholders may stand anywhere
            starts.append((placeholder, line_number))
        elif expected and expected[0] == placeholder:
            starts.append((placeholder, line_number))
            del expected[0]

    if expected:
        raise InvalidTemplateError(
            N_("The placeholder “{mark}” is missing from the text. Restore the original text."),
            mark=expected[0].mark,
        )
    return starts


def _prepare_value(value: Any) -> Any:
    if isinstance(value, MergeLines):
        value = _LIST_BREAK.join(("", *value.splitlines(), ""))
    if not isinstance(value, str) or value.isprintable():
        return value
    return "\n".join(f"{value}.".splitlines())[:-1].replace(_SLOT_MARK, "")


environment = ImmutableSandboxedEnvironment(
    undefined=StrictUndefined, autoescape=False, trim_blocks=False, finalize=_prepare_value
)

environment.globals.clear()  # letters need none, and they would be copied for each recipient
environment.filters |= {word: partial(prefix_with_elision, word) for word in ("de", "le", "que")}


class _Slot(NamedTuple):
    """A piece of a template's text, or the place of a field, with its part and its (row, column) in a table."""

    text: str
    style: MarkdownRun
    part: MarkdownPart
    cell: tuple[int, int]


@dataclass(frozen=True, eq=False)
class _Passage:
    """A compiled Jinja template, the slots that it prints and the names of the variables that it uses."""

    template: Template
    slots: Sequence[_Slot]
    names: frozenset[str]


@lru_cache(maxsize=256)
def _compile_passage(source: str, *, is_markdown: bool = True) -> _Passage:
    """Compile a passage. Its Markdown is read now, so that neither a condition nor a value can alter a style."""
    text = hide_tags(source)
    slots: list[_Slot] = []
    program = []
    for part in parse_markdown(text) if is_markdown else (MarkdownLine((MarkdownRun(text),)),):
        program.append(_SLOT_MARK * 2)
        for cell, runs in _iter_cells(part):
            for run, tag in _elide(list(split_at_tags(runs))):
                if not tag or tag.startswith("{{"):
                    program.append(f"{_SLOT_MARK}{len(slots)}{_SLOT_MARK}")
                    slots.append(_Slot(run.text, run._replace(text=""), part, cell))
                program.append(tag)

    try:
        names = find_undeclared_variables(environment.parse(source))
        return _Passage(environment.from_string("".join(program)), slots, frozenset(names))
    except TemplateSyntaxError as error:
        raise _build_syntax_error() from error


def _iter_cells(part: MarkdownPart) -> Iterator[tuple[tuple[int, int], Runs]]:
    rows = part.rows if isinstance(part, MarkdownTable) else ((part.runs,),)
    for row, cells in enumerate(rows):
        for column, runs in enumerate(cells):
            yield (row, column), runs


def _elide(pieces: list[tuple[MarkdownRun, str]]) -> list[tuple[MarkdownRun, str]]:
    """Move a French word into the field that follows it, so that « de {{ member }} » gives « d’Alizé Studio »."""
    for rank in range(1, len(pieces)):
        before, _tag = pieces[rank - 1]
        style, tag = pieces[rank]
        word = _ELIDED_WORD.search(before.text)
        field = _BARE_FIELD.fullmatch(tag)
        # In « le **{{ day }}** » only the day is bold.
        if word and field and (word[1] != "le" or before._replace(text="") == style):
            pieces[rank - 1] = before._replace(text=before.text[: word.start()]), ""
            pieces[rank] = style, f"{{{{ {field[1]}|{word[1]} }}}}"
    return pieces


def _build_syntax_error() -> InvalidTemplateError:
    return InvalidTemplateError(
        N_("Part of the text is incomplete: a brace or a condition is missing. Restore the original text.")
    )


def _extract_quoted_name(message: str) -> str:
    return message.split("'")[1] if message.count("'") >= 2 else message
