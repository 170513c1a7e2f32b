"""Check letter templates and render them to paragraphs, in a Jinja sandbox."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import lru_cache, partial
from typing import Any, NamedTuple

from jinja2 import StrictUndefined, Template, TemplateError, TemplateSyntaxError, UndefinedError
from jinja2.meta import find_undeclared_variables
from jinja2.sandbox import ImmutableSandboxedEnvironment, SecurityError

from secretariat.core.errors import UserError
from secretariat.core.french_wording import add_non_breaking_spaces, drop_repeated_association, prefix_with_elision
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list
from secretariat.core.text_normalization import normalize
from secretariat.features.mail.text.template_types import Placeholder, TemplateType, find_custom_merge_fields

# A private-use character stands for a line break while rendering, since a template's own lines are joined.
_LINE_BREAK = "\ue001"
_LINE_BREAKS = re.compile(f"[ {_LINE_BREAK}]*{_LINE_BREAK}[ {_LINE_BREAK}]*")


class MergeLines(str):
    """A merge value that is printed on lines of its own within its paragraph, such as a list."""

    __slots__ = ()


class InvalidTemplateError(UserError):
    """Raised when a template cannot be used; ``values["line"]`` is the faulty line, counted from 1."""


class CompiledTemplate:
    """Hold a template split at its placeholders and compiled. Values are strings, numbers and booleans."""

    def __init__(self, kind: TemplateType, text: str) -> None:
        self._kind = kind
        self._sections = [
            (placeholder, _compile_passage(section)) for placeholder, section in _split_at_placeholders(kind, text)
        ]

    def render_part(self, part: str, values: Mapping[str, Any]) -> tuple[str, ...]:
        """Render the paragraphs of a named part, turning ``**…**`` into bold tags.

        Raises ``InvalidTemplateError``.
        """
        _placeholder, passage = self._sections[self._kind.parts.index(part)]
        return _render(passage, values)

    def render_sections(self, values: Mapping[str, Any]) -> tuple[tuple[Placeholder | None, tuple[str, ...]], ...]:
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
                line=1,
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
    """Compile and cache a template. Raises ``InvalidTemplateError`` with the faulty line."""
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
    return " ".join(_render(_compile_passage(text), values)).replace("<b>", "").replace("</b>", "")


def check_template(kind: TemplateType, text: str, values: Mapping[str, Any], subject: str = "") -> None:
    """Raise ``InvalidTemplateError`` if the body or subject cannot be rendered, or a required field is omitted."""
    compiled = CompiledTemplate(kind, text)
    render_subject(subject, values)
    compiled.render_sections(values)
    compiled.check_required_fields(values)


def _render(passage: _Passage, values: Mapping[str, Any]) -> tuple[str, ...]:
    return _render_cached(passage, tuple([(name, values[name]) for name in passage.names if name in values]))


@lru_cache(maxsize=64)
def _render_cached(passage: _Passage, values: tuple[tuple[str, Any], ...]) -> tuple[str, ...]:
    """Render the paragraphs of a passage, once for all recipients with the same values."""
    try:
        text = passage.template.render(values)
    except UndefinedError as error:
        raise InvalidTemplateError(
            N_("The field “{field}” does not exist. Remove it, or restore the original text."),
            line=_find_error_line(error),
            field=_extract_quoted_name(str(error)),
        ) from error
    except (SecurityError, TemplateError, TypeError, ValueError, ArithmeticError) as error:
        raise _build_syntax_error(_find_error_line(error)) from error

    return tuple(
        _convert_bold_markup(drop_repeated_association(add_non_breaking_spaces(paragraph)))
        for paragraph in _split_paragraphs(text)
    )


def _split_at_placeholders(kind: TemplateType, text: str) -> list[tuple[Placeholder | None, str]]:
    """Split a template into (placeholder, text below it) pairs; the first placeholder is None.

    Each text is prefixed with empty lines so that errors report the original line numbers.
    """
    lines = text.splitlines()
    starts = _find_placeholder_lines(kind, lines)
    ends = [start - 1 for _placeholder, start in starts[1:]] + [len(lines)]

    sections = []
    for rank, ((placeholder, start), end) in enumerate(zip(starts, ends, strict=True)):
        section = "\n" * start + "\n".join(lines[start:end])
        is_unprinted = rank < len(kind.parts) and not kind.parts[rank]
        if is_unprinted and section.strip():
            raise InvalidTemplateError(
                N_("Nothing is printed between “{first}” and “{second}”. Move this text."),
                line=start + 1,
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
            line=len(lines),
        )
    return starts


def _prepare_value(value: Any) -> Any:
    """Remove the bold marks from a merge value, so that only the template decides what is bold. Keep a list's lines."""
    if isinstance(value, MergeLines):
        value = _LINE_BREAK.join(("", *value.splitlines(), ""))
    if not isinstance(value, str):
        return value
    return value.replace("<b>", "").replace("</b>", "").replace("**", "")


environment = ImmutableSandboxedEnvironment(
    undefined=StrictUndefined, autoescape=False, trim_blocks=False, finalize=_prepare_value
)

environment.filters |= {word: partial(prefix_with_elision, word) for word in ("de", "le", "que")}
# In « le **{{ day }}** » only the day is bold.
_BEFORE_FIELD = re.compile(r"\b(?P<word>de|le|que) (?P<bold>(?:(?<!le )\*\*)?){{ (?P<field>\w+) }}")


class _Passage(NamedTuple):
    """Hold a compiled Jinja template and the names of the variables that it uses."""

    template: Template
    names: frozenset[str]


@lru_cache(maxsize=256)
def _compile_passage(source: str) -> _Passage:
    """Compile a passage with French elision, so that « de {{ member }} » gives « d’Alizé Studio »."""
    text = _BEFORE_FIELD.sub(r"\g<bold>{{ \g<field>|\g<word> }}", source)
    try:
        return _Passage(environment.from_string(text), frozenset(find_undeclared_variables(environment.parse(text))))
    except TemplateSyntaxError as error:
        raise _build_syntax_error(error.lineno) from error


def _build_syntax_error(line: int) -> InvalidTemplateError:
    return InvalidTemplateError(
        N_("Part of the text is incomplete: a brace or a condition is missing. Restore the original text."),
        line=line,
    )


def _find_error_line(error: BaseException) -> int:
    trace = error.__traceback__
    line = 1
    while trace is not None:
        if trace.tb_frame.f_code.co_filename == "<template>":
            line = trace.tb_lineno
        trace = trace.tb_next
    return line


def _extract_quoted_name(message: str) -> str:
    return message.split("'")[1] if message.count("'") >= 2 else message


def _split_paragraphs(text: str) -> list[str]:
    blocks: list[list[str]] = [[]]
    for line in text.splitlines():
        if line.strip():
            blocks[-1].append(line.strip())
        elif blocks[-1]:
            blocks.append([])
    return [_LINE_BREAKS.sub("\n", " ".join(block)).strip("\n") for block in blocks if block]


def _convert_bold_markup(text: str) -> str:
    pieces = text.split("**")
    if len(pieces) % 2 == 0:  # an odd number of marks leaves one unmatched
        return text.replace("**", "")
    return "".join(f"<b>{piece}</b>" if rank % 2 and piece else piece for rank, piece in enumerate(pieces))
