"""What may be asked about personal data."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from secretariat.base.errors import Invalid, Refusal
from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.base.identifiers import check_email
from secretariat.privacy.rules import MOST_YEARS, Right, Tie


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveRequest:
    """Enter a request in the register, or change the one of ``id``; it is answered once ``answered_on`` is given."""

    id: int | None = None
    version: int | None = None
    person_id: int | None = None
    name: str
    email: str = ""
    kind: Right
    received_on: date
    identity: str = ""
    is_extended: bool = False
    answered_on: date | None = None
    answer: str = ""

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze_all("answer")
        check.require("name", N_("Say who asks."))
        check.require("received_on", N_("Give the day on which the request came: the month runs from it."))
        check.read("email", check_email)
        check.word("kind", Right)
        check.years()
        if self.answered_on and self.received_on and self.answered_on < self.received_on:
            check.refuse("answered_on", N_("The answer cannot come before the request."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveYears:
    """For how many years people are kept, by what they were."""

    years: Mapping[Tie, int | None]
    over: Mapping[Tie, int] | None = None  # as they were shown

    def __post_init__(self) -> None:
        refusal = Refusal(N_("Type a number between {low} and {high}."), low=1, high=MOST_YEARS)
        if wrong := [tie for tie, years in self.years.items() if not 1 <= (years or 0) <= MOST_YEARS]:
            raise Invalid({tie.value: refusal for tie in wrong})
