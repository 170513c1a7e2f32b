"""Define the command that imports vote files."""

from __future__ import annotations

from dataclasses import dataclass, field

from secretariat.features.evoting.rules.import_preview import VoteImportOptions
from secretariat.formats.table_types import VoteFile


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportOnlineVotes:
    """Import the files of an e-voting tool: either its ballots, or its voter list and its results."""

    meeting_id: int
    files: tuple[VoteFile, ...]
    answers: VoteImportOptions = field(default_factory=VoteImportOptions)
