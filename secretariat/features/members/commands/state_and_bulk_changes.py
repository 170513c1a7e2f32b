"""Define the commands that change membership states, admit members and edit many at once."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from secretariat.core.field_copying_and_validation import UNCHANGED, FieldValidator, Unchanged
from secretariat.core.i18n import N_
from secretariat.features.members.commands.contact_inputs_and_validation import check_decision
from secretariat.features.members.rules import ENDED, Channel, State


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeState:
    """Move the current membership of a party to another state (COT-10).

    Striking off and exclusion need the deciding committee and the reason (COT-9). A future date schedules the change.
    ``cancels_dues`` cancels unpaid dues when the membership ends.
    """

    party_id: int
    state: State
    since: date
    decided_by: str = ""
    reason: str = ""
    cancels_dues: bool = False
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("decided_by", "reason")
        check.parse_choice("state", State)
        check_decision(check, self.state, self.decided_by, self.reason)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class Readmit:
    """Open a new membership, with the same number, for a party whose last one ended."""

    party_id: int
    category_id: int
    joined_on: date
    college_id: int | None = None
    admitted_by: str = ""
    admitted_on: date | None = None
    state: State = State.ACTIVE

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("admitted_by")
        if self.state in ENDED:
            check.add_error("state", N_("A new membership cannot begin by ending."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class AdmitMembers:
    """Record a committee's decision to admit members on a date.

    Candidates become active. Other members get the decision unless they already have one.
    """

    party_ids: tuple[int, ...]
    admitted_on: date | None
    admitted_by: str

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("admitted_by")
        if not self.party_ids:
            check.add_error("party_ids", N_("Select the members to change first."))
        check.require("admitted_on", N_("Type the day on which they were admitted."))
        check.require("admitted_by", N_("Say who admitted them: the board, the assembly…"))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class BulkChange:
    """Change the same fields of many members in one step. Omitted fields stay unchanged.

    ``state`` goes with ``since``, ``decided_by`` and ``reason`` as in :class:`ChangeState`.
    """

    party_ids: tuple[int, ...]
    category_id: int | Unchanged = UNCHANGED
    college_id: int | Unchanged | None = UNCHANGED
    channel: Channel | Unchanged = UNCHANGED
    departement: str | Unchanged = UNCHANGED
    add_domains: tuple[str, ...] = ()
    remove_domains: tuple[str, ...] = ()
    state: State | Unchanged = UNCHANGED
    since: date | None = None
    decided_by: str = ""
    reason: str = ""

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        if not self.party_ids:
            check.add_error("party_ids", N_("Select the members to change first."))
        if not isinstance(self.state, Unchanged):
            check.require("since", N_("Type the date from which the new state holds."))
            check_decision(check, self.state, self.decided_by, self.reason)
        changes = (self.category_id, self.college_id, self.channel, self.departement, self.state)
        if all(value is UNCHANGED for value in changes) and not self.add_domains and not self.remove_domains:
            check.add_error("category_id", N_("Choose at least one thing to change."))
        check.finish()
