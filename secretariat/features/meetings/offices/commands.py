"""Define the command that records an election to offices."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.errors import UserError
from secretariat.core.field_copying_and_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.committees.rules import PRESIDENCY, MandateFunction
from secretariat.features.meetings.minutes.rules.fact_placeholders import MinutesPosition


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveOfficeElection:
    """Record who was elected to which office, or correct the election ``id``.

    ``officers`` are ``(office, person)`` pairs; a person is a party id, or the full name of somebody to add.
    ``newcomer_ids`` were entered as holding their office since always, but took it at this meeting. Without
    ``agenda_item_id``, a new election goes under the first agenda item that waits for one.
    """

    meeting_id: int
    officers: tuple[tuple[MandateFunction, int | str], ...]
    agenda_item_id: int | None = None
    is_by_board: bool = False
    is_unanimous: bool = False
    for_count: int | None = None
    against_count: int | None = None
    abstention_count: int | None = None
    is_accepted: bool = False
    newcomer_ids: frozenset[int] = frozenset()
    spot: MinutesPosition | None = None
    leaving_ids: frozenset[int] = frozenset()  # plain members of the bureau who do not stay in it
    id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        if not self.officers:
            raise UserError(N_("Name at least one person."))
        presidents = {pair for pair in self.officers if pair[0] in PRESIDENCY}
        if len(presidents) > 1 and any(office is MandateFunction.PRESIDENT for office, _person in presidents):
            raise UserError(N_("Several people share the presidency. Choose “Co-president” for each of them."))
        check = FieldValidator(self)
        if min(self.for_count or 0, self.against_count or 0, self.abstention_count or 0) < 0:
            check.add_error("for_count", N_("A number of votes cannot be negative."))
        elif self.is_unanimous and (self.against_count or self.abstention_count):
            check.add_error("is_unanimous", N_("A vote with votes against or abstentions is not unanimous."))
        elif self.for_count is None and (self.against_count or self.abstention_count):
            check.add_error("for_count", N_("Also enter the number of votes in favour."))
        elif self.for_count is not None and self.for_count < max(self.against_count or 0, 1):
            check.add_error("for_count", N_("These figures elect nobody. Check the votes for and against."))
        check.finish()
