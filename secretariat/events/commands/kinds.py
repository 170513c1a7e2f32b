"""What may be asked of the kinds of event."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.events.rules import EventGroup


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveKind:
    """Add a kind of event, or change the one of this ``key``; a delivered kind keeps its family.

    One that is not offered stays on its events, and is given to no other. Raises ``Invalid``.
    """

    name: str
    family: EventGroup = EventGroup.GATHERING
    is_offered: bool = True
    key: str | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("name")
        check.require("name", N_("Give the kind of event a name."))
        check.word("family", EventGroup)
        check.finish()
