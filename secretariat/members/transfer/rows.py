"""What an import says before anything is written, and what it is asked to do."""

from __future__ import annotations

import enum
from collections.abc import Callable, Sequence
from collections.abc import Mapping as Dictionary
from dataclasses import dataclass, field
from pathlib import Path
from typing import overload

from secretariat.base.i18n import N_, _
from secretariat.interchange.tables import Table
from secretariat.interchange.writers import write_table
from secretariat.members.transfer.mapping import Mapping


class LineStatus(enum.StrEnum):
    NEW = "new"
    CHANGED = "changed"
    UNCHANGED = "unchanged"
    DOUBTFUL = "doubtful"
    REFUSED = "refused"


STATUS_LABELS: Dictionary[LineStatus, str] = {
    LineStatus.NEW: N_("New"),
    LineStatus.CHANGED: N_("Changed"),
    LineStatus.UNCHANGED: N_("Unchanged"),
    LineStatus.DOUBTFUL: N_("Possible duplicates"),
    LineStatus.REFUSED: N_("Refused"),
}


class Choice(enum.StrEnum):
    """What to do with a line, above all with one that may be a member known already."""

    CREATE = "create"
    MERGE = "merge"
    SKIP = "skip"


@dataclass(frozen=True, slots=True, kw_only=True)
class Source:
    """A file that was read: ``digest`` names its bytes, ``was_imported`` says that these very bytes came before."""

    file_name: str
    digest: str
    table: Table
    mapping: Mapping
    was_imported: bool = False
    own_fields: tuple[str, ...] = ()
    """The titles of the association's own fields, which a column may fill."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """One field of a member before and after, as shown; ``label`` is translated."""

    label: str
    before: str
    after: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Twin:
    """A member (``party_id``) or another line (``line``) that a doubtful line may be; ``score`` up to 100."""

    name: str
    place: str
    number: str = ""
    party_id: int | None = None
    line: int = 0
    score: int = 0
    signs: tuple[tuple[bool, str], ...] = ()
    """What the member's record says of the facts that the line tells too, and whether both say the same."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportLine:
    """What one line of the file will do; ``reasons`` and ``warnings`` are sentences, already translated.

    ``choice`` is what will be done with the line; only of a doubtful one it is asked. ``done`` says it of a line that
    is nobody of its own. ``compare`` gives what it makes of the member: few are read.
    """

    line: int
    name: str
    place: str
    status: LineStatus
    reasons: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()
    compare: Callable[[], Sequence[Difference]] = tuple
    twin: Twin | None = None
    choice: Choice = Choice.CREATE
    done: str = ""
    is_asked: bool = False
    """Whether it is doubtful, and nobody chose yet."""
    is_held: bool = False
    """Whether something in it gives way to what somebody typed, unless ``MERGE`` is chosen."""
    may_be_member: bool = False
    """Whether it is refused, and makes a member if ``CREATE`` is chosen."""

    @property
    def is_new(self) -> bool:
        """Whether importing makes a member."""
        return self.status in (LineStatus.NEW, LineStatus.DOUBTFUL) and self.choice is Choice.CREATE

    @property
    def is_written(self) -> bool:
        """Whether importing creates or changes a member."""
        is_somebody = self.status in (LineStatus.NEW, LineStatus.CHANGED, LineStatus.DOUBTFUL)
        return is_somebody and self.choice is not Choice.SKIP

    @property
    def differences(self) -> Sequence[Difference]:
        """The fields that a known member gets anew, or all those of a new one."""
        return self.compare() if self.is_written else ()

    @property
    def changes(self) -> list[str]:
        """The same in words, of a known member with the value before; what replaces something comes first."""
        return [
            _(
                "{field}: {value}",
                field=each.label,
                value=each.after if self.is_new else f"{each.before or '—'} → {each.after}",
            )
            for each in sorted(self.differences, key=lambda each: not each.before)
        ]

    @property
    def summary(self) -> str:
        """What there is to say of the line, in one sentence or a few."""
        told = self.reasons if self.status in (LineStatus.REFUSED, LineStatus.DOUBTFUL) else ()
        said = (*self.warnings, *self.changes) if self.is_new else (*self.changes, *self.warnings)
        return " · ".join((*told, *said))


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportReport:
    """Every line of the file with what it does, in the file's order; ``notes`` are sentences about the whole file.

    ``question`` asks whether what the list says was paid becomes payments (``Mapping.records_dues``).
    The counts are those of lines by status, however doubtful lines were decided; ``to_create`` and ``to_change``
    count what writing does.
    """

    file_name: str
    lines: Sequence[ImportLine]
    columns: Sequence[tuple[str, str]]
    notes: tuple[str, ...] = ()
    question: str = ""
    was_imported: bool = False
    is_written: bool = False
    counts: Dictionary[LineStatus, int] = field(default_factory=dict)
    to_create: int = 0
    to_change: int = 0

    @property
    def new(self) -> int:
        return self.counts.get(LineStatus.NEW, 0)

    @property
    def changed(self) -> int:
        return self.counts.get(LineStatus.CHANGED, 0)

    @property
    def unchanged(self) -> int:
        return self.counts.get(LineStatus.UNCHANGED, 0)

    @property
    def doubtful(self) -> int:
        return self.counts.get(LineStatus.DOUBTFUL, 0)

    @property
    def refused(self) -> int:
        return self.counts.get(LineStatus.REFUSED, 0)

    @property
    def warnings(self) -> int:
        """How many cells were read otherwise than written."""
        return sum(len(line.warnings) for line in self.lines)

    def save(self, target: Path) -> Path:
        """Write the lines with what they do, as CSV, XLSX or ODS. Raises ``UnknownExtension``, ``EnvironmentFault``."""
        headers = (_("Line"), _("Name"), _("City"), _("Status"), _("Detail"))
        rows = [
            (each.line, each.name, each.place, each.done or _(STATUS_LABELS[each.status]), each.summary)
            for each in self.lines
        ]
        write_table(target, headers, rows, title=_("Import"))
        return target

    def problems(self) -> list[str]:
        """One sentence per thing to look at, with its line: what was refused, what is doubtful, what was kept aside."""
        found = list(self.notes)
        for line in self.lines:
            telling = line.reasons if line.status in (LineStatus.REFUSED, LineStatus.DOUBTFUL) else ()
            found += [_("Line {line}: {reason}", line=line.line, reason=text) for text in (*telling, *line.warnings)]
        return found


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportMembers:
    """Import the lines of a source; ``choices`` decides doubtful lines by their line number.

    The others are new members if it ``takes_doubtful`` ones, unless they repeat something.
    """

    source: Source
    mapping: Mapping
    choices: Dictionary[int, Choice] = field(default_factory=dict)
    takes_doubtful: bool = True


class LazyLines(Sequence[ImportLine]):
    """The lines of a report, made when they are looked at: long files are often imported without a look."""

    def __init__(self, make: Callable[[int], ImportLine], count: int) -> None:
        self._make = make
        self._made: list[ImportLine | None] = [None] * count

    def __len__(self) -> int:
        return len(self._made)

    @overload
    def __getitem__(self, index: int) -> ImportLine: ...

    @overload
    def __getitem__(self, index: slice) -> list[ImportLine]: ...

    def __getitem__(self, index: int | slice) -> ImportLine | list[ImportLine]:
        if isinstance(index, slice):
            return [self[at] for at in range(*index.indices(len(self)))]
        line = self._made[index]
        if line is None:
            line = self._made[index] = self._make(range(len(self))[index])
        return line
