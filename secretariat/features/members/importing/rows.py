"""Define the preview report of a member import and the command that runs it."""

from __future__ import annotations

import enum
from collections.abc import Callable, Sequence
from collections.abc import Mapping as Dictionary
from dataclasses import dataclass, field
from pathlib import Path
from typing import overload

from secretariat.core.i18n import N_, _
from secretariat.features.members.importing.column_mapping import MemberColumnMapping
from secretariat.formats.table_reader import ParsedTable
from secretariat.formats.table_writer import write_table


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


class MemberImportAction(enum.StrEnum):
    """Enumerate the actions for a line, chiefly for a possible duplicate."""

    CREATE = "create"
    MERGE = "merge"
    SKIP = "skip"


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberImportSource:
    """Hold a parsed file. ``digest`` hashes its bytes; ``was_imported`` means the same bytes came before."""

    file_name: str
    digest: str
    table: ParsedTable
    mapping: MemberColumnMapping
    was_imported: bool = False
    custom_fields: tuple[str, ...] = ()
    """Titles of the custom fields to which a column can be mapped."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """Hold the displayed old and new values of one member field. ``label`` is translated."""

    label: str
    before: str
    after: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportDuplicateCandidate:
    """Describe the member (``party_id``) or other line (``line``) that a line may duplicate; ``score`` <= 100."""

    name: str
    place: str
    number: str = ""
    party_id: int | None = None
    line: int = 0
    score: int = 0
    evidence: tuple[tuple[bool, str], ...] = ()
    """``(is equal, description)`` for each identifying field that both the line and the member have."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportLine:
    """Describe the effect of one line of the file. ``reasons`` and ``warnings`` are translated sentences.

    ``choice`` is the action, asked of the user only for possible duplicates. ``done`` describes the handling of a line
    that is not a member of its own. ``compare`` computes the differences lazily, since few are viewed.
    """

    line: int
    name: str
    place: str
    status: LineStatus
    reasons: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()
    compare: Callable[[], Sequence[Difference]] = tuple
    twin: ImportDuplicateCandidate | None = None
    choice: MemberImportAction = MemberImportAction.CREATE
    done: str = ""
    needs_choice: bool = False
    """Whether the line is a possible duplicate on which the user has not decided yet."""
    is_held: bool = False
    """Whether a manual edit overrides one of the line's values, unless ``MERGE`` is chosen."""
    may_be_member: bool = False
    """Whether the line is rejected but creates a member if ``CREATE`` is chosen."""

    @property
    def is_new(self) -> bool:
        """Return whether importing the line creates a member."""
        return self.status in (LineStatus.NEW, LineStatus.DOUBTFUL) and self.choice is MemberImportAction.CREATE

    @property
    def is_written(self) -> bool:
        """Return whether importing the line creates or changes a member."""
        is_importable = self.status in (LineStatus.NEW, LineStatus.CHANGED, LineStatus.DOUBTFUL)
        return is_importable and self.choice is not MemberImportAction.SKIP

    @property
    def differences(self) -> Sequence[Difference]:
        """Return the changed fields of an existing member, or all fields of a new one."""
        return self.compare() if self.is_written else ()

    @property
    def changes(self) -> list[str]:
        """Return the differences as text, replacements first, with the old value for an existing member."""
        return [
            _(
                "{field}: {value}",
                field=difference.label,
                value=difference.after if self.is_new else f"{difference.before or '—'} → {difference.after}",
            )
            for difference in sorted(self.differences, key=lambda difference: not difference.before)
        ]

    @property
    def summary(self) -> str:
        """Return the line's reasons, changes and warnings as one text."""
        reasons = self.reasons if self.status in (LineStatus.REFUSED, LineStatus.DOUBTFUL) else ()
        details = (*self.warnings, *self.changes) if self.is_new else (*self.changes, *self.warnings)
        return " · ".join((*reasons, *details))


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportReport:
    """Hold the outcome of every line in file order, and ``notes`` on the whole file.

    ``question`` asks whether amounts listed as paid should become payments. ``counts`` are by status, regardless of
    choices on possible duplicates; ``to_create`` and ``to_change`` count the actual writes.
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
        """Return the total number of warnings on all lines."""
        return sum(len(line.warnings) for line in self.lines)

    def save(self, target: Path) -> Path:
        """Write each line's outcome to a CSV, XLSX or ODS file, and return its path.

        Raises an error if the extension is unknown or the file cannot be written.
        """
        headers = (_("Line"), _("Name"), _("City"), _("Status"), _("Detail"))
        rows = [
            (line.line, line.name, line.place, line.done or _(STATUS_LABELS[line.status]), line.summary)
            for line in self.lines
        ]
        write_table(target, headers, rows, title=_("Import"))
        return target

    def problems(self) -> list[str]:
        """Return the file's notes, then one sentence per rejection, possible duplicate or warning, with its line."""
        messages = list(self.notes)
        for line in self.lines:
            reasons = line.reasons if line.status in (LineStatus.REFUSED, LineStatus.DOUBTFUL) else ()
            messages += [_("Line {line}: {reason}", line=line.line, reason=text) for text in (*reasons, *line.warnings)]
        return messages


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportMembers:
    """Import the lines of a source. ``choices`` decides possible duplicates by line number.

    With ``takes_doubtful``, undecided ones become new members unless they are repeats.
    """

    source: MemberImportSource
    mapping: MemberColumnMapping
    choices: Dictionary[int, MemberImportAction] = field(default_factory=dict)
    takes_doubtful: bool = True


class LazyLines(Sequence[ImportLine]):
    """Build the lines of a report on access, since long files are often imported without being reviewed."""

    def __init__(self, build_line: Callable[[int], ImportLine], count: int) -> None:
        self._build_line = build_line
        self._cache: list[ImportLine | None] = [None] * count

    def __len__(self) -> int:
        return len(self._cache)

    @overload
    def __getitem__(self, index: int) -> ImportLine: ...

    @overload
    def __getitem__(self, index: slice) -> list[ImportLine]: ...

    def __getitem__(self, index: int | slice) -> ImportLine | list[ImportLine]:
        if isinstance(index, slice):
            return [self[position] for position in range(*index.indices(len(self)))]
        line = self._cache[index]
        if line is None:
            line = self._cache[index] = self._build_line(range(len(self))[index])
        return line
