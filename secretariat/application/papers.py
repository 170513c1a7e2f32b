"""Papers that take several services: convocations by reference."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.base.errors import NotFound
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.meetings.rules import MeetingState
from secretariat.meetings.service import MeetingsService
from secretariat.members.rules import Channel

if TYPE_CHECKING:
    from secretariat.application.core import Application


@dataclass(frozen=True, slots=True, kw_only=True)
class PrintedConvocations:
    """How many letters were printed, and who was left out with the reason, in words."""

    count: int
    left_out: tuple[tuple[str, str], ...]


class NoAssembly(NotFound):
    """No assembly is left to convene."""


def next_assembly_reference(meetings: MeetingsService) -> str:
    """The reference of the next assembly that is not convened yet."""
    for row in meetings.meetings():
        if row.state is MeetingState.DRAFT and not row.is_past and "-AG" in row.reference:
            return row.reference
    raise NoAssembly(N_("No assembly is left to convene: create one first."))


def print_convocations(
    app: Application, reference: str, target: Path, *, record: bool, progress: Progress
) -> PrintedConvocations:
    """One merged PDF for all members with a usable address; with ``record`` for those who have no convocation yet."""
    text = app.meetings.convocation_letters(app.meetings.find(reference), with_candidates=False)
    readers = [each for each in text.addressees if each.aside is None or (each.may_be_included and not record)]
    if record:
        chosen = {each.party_id: (each.channel if each.channel.is_posted else Channel.PAPER,) for each in readers}
        app.write_out(text, chosen, enclosures=(), letters_to=target, held_s=0, progress=progress)
    else:
        text.write_pages(target, readers, (), progress)
    left_out = {each.name: each.aside for each in text.addressees if each.aside is not None and each not in readers}
    return PrintedConvocations(
        count=len(readers), left_out=tuple((name, _(said, **values)) for name, (said, values) in left_out.items())
    )
