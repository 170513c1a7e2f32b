"""Define the command that saves an event kind."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.field_copying_and_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.events.rules import EventGroup


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveEventKind:
    """Add an event kind, or update the one with ``key``; a built-in kind keeps its family.

    A kind that is not offered stays on its events but cannot be given to others. Raises ``ValidationError``.
    """

    name: str
    family: EventGroup = EventGroup.GATHERING
    is_offered: bool = True
    key: str | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("name")
        check.require("name", N_("Give the kind of event a name."))
        check.parse_choice("family", EventGroup)
        check.finish()
