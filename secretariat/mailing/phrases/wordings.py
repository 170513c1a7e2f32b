"""The editable texts of letters: their kinds, and paragraphs made from them without ever running code."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import cache, lru_cache, partial
from typing import Any, NamedTuple

from jinja2 import StrictUndefined, Template, TemplateError, TemplateSyntaxError, UndefinedError
from jinja2.meta import find_undeclared_variables
from jinja2.sandbox import ImmutableSandboxedEnvironment, SecurityError

from secretariat.base.errors import Refusal
from secretariat.base.formats import enumeration
from secretariat.base.i18n import N_, Labelled, _
from secretariat.base.text import fold, said_once, unbroken, with_word


class WrongWording(Refusal):
    """A wording cannot be used as it was typed; ``values["line"]`` is the line at fault, counted from 1."""


class Origin(Labelled):
    """Where the value of a field is changed."""

    MEMBER = "member", N_("Taken from the member’s record")
    ASSOCIATION = "association", N_("Taken from the settings of the association")
    MEETING = "meeting", N_("Taken from the meeting")
    EVENT = "event", N_("Taken from the event")
    DUES = "dues", N_("Taken from the dues")
    PLEDGE = "pledge", N_("Taken from the pledges")
    PRESS = "press", N_("Taken from the press release")


@dataclass(frozen=True, slots=True, kw_only=True)
class MergeField:
    """What a letter may say, in the words of who writes it.

    ``label`` is the name on its tile, empty for what only decides whether a passage appears; ``sign`` stands there
    instead where the tile ends a word; ``is_personal`` when it differs between readers; ``if_so`` and ``if_not`` go on
    a sentence that begins with « when ». A text also says it where it adapts to the condition ``told_by``. Without an
    ``origin`` nobody types its value.
    """

    label: str = ""
    sign: str = ""
    is_personal: bool = False
    if_so: str = ""
    if_not: str = ""
    told_by: str = ""
    origin: Origin | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """A line of its own, such as « [ordre du jour] », where something stands that is not typed in the text.

    ``label`` and ``origin`` tell what it is on the sheet; the two ends of a box have none.
    """

    mark: str
    label: str = ""
    origin: str = ""


BOX, BOX_END = Place(mark="[encadré]"), Place(mark="[fin de l’encadré]")


@dataclass(frozen=True, slots=True, kw_only=True)
class WordingKind:
    """A kind of text with what it may say and the places that it may have.

    A text with ``parts`` has all its places, in order, and each part between them its name, empty where nothing is
    printed; any other text has them where its writer wants them. Of each group in ``must_say`` the first field that has
    a value must be said. The ``hint`` stands in the text for the words of its writer: it leaves with no letter.
    """

    name: str
    label: str
    fields: Mapping[str, MergeField] = field(compare=False, repr=False)
    places: tuple[Place, ...] = ()
    parts: tuple[str, ...] = ()
    must_say: tuple[tuple[str, ...], ...] = ()
    hint: str = ""

    def __post_init__(self) -> None:
        _KINDS.append(self)


_OWN = re.compile(r"\bown_((?:[0-9a-f]{2})+)\b")
_KINDS: list[WordingKind] = []
"""A field and a place mean the same in all of them."""


def field_named(name: str) -> MergeField | None:
    """The merge field of that name, whichever kind of text has it."""
    return next((kind.fields[name] for kind in _KINDS if name in kind.fields), None) or own_fields_in(name).get(name)


def own_name(title: str) -> str:
    """What a text calls a field of the association's own: its title may hold any sign."""
    return f"own_{title.encode().hex()}"


def own_fields_in(text: str) -> dict[str, MergeField]:
    """The fields of the association's own that a text names, whether it still has them or not."""
    titles = {found[0]: bytes.fromhex(found[1]).decode(errors="replace") for found in _OWN.finditer(text)}
    return {name: MergeField(label=title, is_personal=True, origin=Origin.MEMBER) for name, title in titles.items()}


@cache
def with_own(kind: WordingKind, titles: tuple[str, ...]) -> WordingKind:
    """A kind of text that may say these fields of the association's own too."""
    return replace(kind, fields={**kind.fields, **own_fields_in(" ".join(map(own_name, titles)))}) if titles else kind


def place_at(text: str) -> Place | None:
    """The place that a line is, such as « [ordre du jour] », however it is spelt; nothing for any other text."""
    wanted = fold(text).strip()
    if not wanted.startswith("["):
        return None
    return next((place for kind in _KINDS for place in kind.places if fold(place.mark) == wanted), None)


class Wording:
    """One text, cut at its places and compiled; values are plain texts, numbers and booleans."""

    def __init__(self, kind: WordingKind, text: str) -> None:
        self._kind = kind
        self._pieces = [(place, _compiled(piece)) for place, piece in _cut(kind, text)]

    def paragraphs(self, part: str, values: Mapping[str, Any]) -> tuple[str, ...]:
        """The paragraphs of a part, ``**…**`` turned into bold marks. Raises :class:`WrongWording`."""
        return _filled(self._pieces[self._kind.parts.index(part)][1], values)

    def pieces(self, values: Mapping[str, Any]) -> tuple[tuple[Place | None, tuple[str, ...]], ...]:
        """Each place with the paragraphs below it, none first for those above. Raises :class:`WrongWording`."""
        return tuple((place, _filled(piece, values)) for place, piece in self._pieces)

    def refuse_silence(self, values: Mapping[str, Any]) -> None:
        """Raise :class:`WrongWording` when a text does not say what all of its kind must, such as when and where."""
        names = [next((name for name in group if values.get(name)), "") for group in self._kind.must_say]
        silent = [_(self._kind.fields[name].label) for name in names if name and not self._says(name, values)]
        if silent:
            raise WrongWording(
                N_("Put back into the text what it must say: {fields}."),
                line=1,
                fields=enumeration([label[:1].lower() + label[1:] for label in silent]),
            )

    def _says(self, name: str, values: Mapping[str, Any]) -> bool:
        """Whether the text reads otherwise with another value."""
        other = {**values, name: f"{values[name]}\ue000"}
        if condition := self._kind.fields[name].told_by:
            other[condition] = not values[condition]
        return self.pieces(values) != self.pieces(other)


@lru_cache(maxsize=32)
def wording(kind: WordingKind, text: str) -> Wording:
    """A text ready to be filled in. Raises :class:`WrongWording` with the line at fault."""
    return Wording(kind, text)


class EmptyField(Refusal):
    """The letter of somebody would have a gap where something is not known of him."""


class _Unknown:
    """What nobody told: no passage that needs it appears, and no text can print it."""

    def __init__(self, label: str) -> None:
        self._label = label

    def __bool__(self) -> bool:
        return False

    def __str__(self) -> str:
        label = _(self._label)
        raise EmptyField(N_("{field} is missing"), field=label[:1].lower() + label[1:])


def known(kind: WordingKind, values: Mapping[str, Any]) -> dict[str, Any]:
    """The values of one reader, so that a text that would print an empty one raises :class:`EmptyField`."""
    fields = ((name, kind.fields.get(name) or own_fields_in(name).get(name)) for name in values if values[name] == "")
    unknown = {name: _Unknown(field.label) for name, field in fields if field and field.label and not field.sign}
    return {**values, **unknown}


def one_line(text: str, values: Mapping[str, Any]) -> str:
    """A subject, filled in. Raises :class:`WrongWording` and :class:`EmptyField`."""
    return " ".join(_filled(_compiled(text), values)).replace("<b>", "").replace("</b>", "")


def check_wording(kind: WordingKind, text: str, values: Mapping[str, Any], subject: str = "") -> None:
    """Raise :class:`WrongWording` when the text cannot be filled in for a reader, or does not say what it must."""
    made = Wording(kind, text)
    one_line(subject, values)
    made.pieces(values)
    made.refuse_silence(values)


def _filled(passage: _Passage, values: Mapping[str, Any]) -> tuple[str, ...]:
    return _written(passage, tuple([(name, values[name]) for name in passage.names if name in values]))


@lru_cache(maxsize=64)
def _written(passage: _Passage, values: tuple[tuple[str, Any], ...]) -> tuple[str, ...]:
    """The paragraphs of a passage; what it says to many readers alike is written once."""
    try:
        text = passage.template.render(values)
    except UndefinedError as error:
        raise WrongWording(
            N_("“{field}” is not a field of letters. Take it out, or bring the original text back."),
            line=_line_of(error),
            field=_quoted(str(error)),
        ) from error
    except (SecurityError, TemplateError, TypeError, ValueError, ArithmeticError) as error:
        raise _broken(_line_of(error)) from error
    return tuple(_bold(said_once(unbroken(paragraph))) for paragraph in _paragraphs(text))


def _cut(kind: WordingKind, text: str) -> list[tuple[Place | None, str]]:
    """What stands above the first place, then each place with what stands below it.

    Each piece keeps its line numbers by the empty lines put before it.
    """
    lines = text.splitlines()
    wanted = list(kind.places) if kind.parts else []
    marks = {fold(place.mark): place for place in kind.places}
    found: list[tuple[Place | None, int]] = [(None, 0)]
    for rank, line in enumerate(lines, start=1):
        place = marks.get(fold(line).strip())
        if place is not None and (not kind.parts or wanted[:1] == [place]):
            found.append((place, rank))
            del wanted[:1]
    if wanted:
        raise WrongWording(
            N_("The place “{mark}” is missing from the text. Bring the original text back."),
            mark=wanted[0].mark,
            line=len(lines),
        )
    ends = [start - 1 for _place, start in found[1:]] + [len(lines)]
    pieces = [
        (place, "\n" * start + "\n".join(lines[start:end])) for (place, start), end in zip(found, ends, strict=True)
    ]
    for rank, part in enumerate(kind.parts):
        if not part and pieces[rank][1].strip():
            raise WrongWording(
                N_("Nothing is printed between “{first}” and “{second}”. Move this text."),
                line=found[rank][1] + 1,
                first=kind.places[rank - 1].mark,
                second=kind.places[rank].mark,
            )
    return pieces


environment = ImmutableSandboxedEnvironment(
    undefined=StrictUndefined,
    autoescape=False,
    trim_blocks=False,
    finalize=lambda value: (
        value.replace("<b>", "").replace("</b>", "").replace("**", "") if isinstance(value, str) else value
    ),
)


environment.filters |= {word: partial(with_word, word) for word in ("de", "le", "que")}
# In « le **{{ day }}** » only the day is bold.
_BEFORE_FIELD = re.compile(r"\b(de|le|que) ((?:(?<!le )\*\*)?){{ (\w+) }}")


class _Passage(NamedTuple):
    """A text ready to be filled in, with the names of what it says or asks."""

    template: Template
    names: frozenset[str]


@lru_cache(maxsize=256)
def _compiled(source: str) -> _Passage:
    """The text ready to be filled in, where « de {{ member }} » gives « d’Alizé Studio »."""
    text = _BEFORE_FIELD.sub(r"\2{{ \3|\1 }}", source)
    try:
        return _Passage(environment.from_string(text), frozenset(find_undeclared_variables(environment.parse(text))))
    except TemplateSyntaxError as error:
        raise _broken(error.lineno) from error


def _broken(line: int) -> WrongWording:
    return WrongWording(
        N_("A passage of the text is not complete: a brace or a condition is missing. Bring the original text back."),
        line=line,
    )


def _line_of(error: BaseException) -> int:
    trace, line = error.__traceback__, 1
    while trace is not None:
        if trace.tb_frame.f_code.co_filename == "<template>":
            line = trace.tb_lineno
        trace = trace.tb_next
    return line


def _quoted(message: str) -> str:
    return message.split("'")[1] if message.count("'") >= 2 else message


def _paragraphs(text: str) -> list[str]:
    blocks: list[list[str]] = [[]]
    for line in text.splitlines():
        if line.strip():
            blocks[-1].append(line.strip())
        elif blocks[-1]:
            blocks.append([])
    return [" ".join(block) for block in blocks if block]


def _bold(text: str) -> str:
    pieces = text.split("**")
    if len(pieces) % 2 == 0:
        return text.replace("**", "")
    return "".join(f"<b>{piece}</b>" if rank % 2 and piece else piece for rank, piece in enumerate(pieces))
