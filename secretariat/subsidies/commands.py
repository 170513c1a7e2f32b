"""What may be asked about subsidies. Each raises ``Invalid``; ``version`` is that of the subsidy unless told."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.base.text import bare, squeeze
from secretariat.subsidies.rules import GAP_PERCENT, MOST_YEARS, PAID, SENT, Aid, Nature, StepKind

_FIRST_YEAR, _LAST_YEAR = 1990, 2150
_LONGEST_NAME, _LONGEST_ANSWER = 200, 20_000


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveSubsidy:
    """Begin a request, or change the one of ``id``. A funder or an action of a new name is made with it."""

    id: int | None = None
    version: int | None = None
    funder: str
    action: str
    asked: Decimal
    year_from: int
    year_to: int | None = None
    aid: Aid = Aid.MONEY

    def __post_init__(self) -> None:
        check = _checking(self, "asked")
        _named(check, "funder", N_("Type who is asked for the money."))
        _named(check, "action", N_("Type the action that the money is for."))
        check.require("asked", N_("Type the amount that is asked for."))
        check.word("aid", Aid)
        check.between("year_from", _FIRST_YEAR, _LAST_YEAR, is_required=True)
        if self.year_from is not None:
            check.between("year_to", self.year_from, self.year_from + MOST_YEARS - 1)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class DateStep:
    """Say by when the request or the final account is to be sent, and when it was."""

    subsidy_id: int
    version: int | None = None
    kind: StepKind
    due_on: date | None = None
    done_on: date | None = None

    def __post_init__(self) -> None:
        check = _checking(self)
        _one_of(check, self.kind, SENT)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordDecision:
    """The answer of the funder: an amount ``granted``, or the reason of a ``refusal``; or only when it is expected."""

    subsidy_id: int
    version: int | None = None
    due_on: date | None = None
    done_on: date | None = None
    granted: Decimal | None = None
    refusal: str = ""

    def __post_init__(self) -> None:
        check = _checking(self, "granted")
        if self.granted and self.refusal:
            check.refuse("refusal", N_("Type either an amount granted or the reason of a refusal, not both."))
        elif self.granted or self.refusal:
            check.require("done_on", N_("Type the day on which the decision was notified."))
        elif self.done_on:
            check.refuse("granted", N_("Type the amount granted, or the reason of the refusal."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordConvention:
    """What the convention says: the share of the cost that is paid at most, and the gap that needs no sentence."""

    subsidy_id: int
    version: int | None = None
    due_on: date | None = None
    done_on: date | None = None
    reference: str = ""
    cap_percent: int | None = None
    gap_percent: int = GAP_PERCENT
    volunteering: Decimal | None = None

    def __post_init__(self) -> None:
        check = _checking(self, "volunteering")
        check.between("cap_percent", 1, 100)
        check.between("gap_percent", 1, 100, is_required=True)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveInstalment:
    """A payment that is expected, or came: on a typed day, or by a line of the bank, which tells day and amount."""

    subsidy_id: int
    id: int | None = None
    version: int | None = None  # of the instalment
    kind: StepKind = StepKind.ADVANCE
    amount: Decimal | None = None
    due_on: date | None = None
    done_on: date | None = None
    line_id: int | None = None
    is_another: bool = False  # than one that looks the same

    def __post_init__(self) -> None:
        check = _checking(self, "amount")
        _one_of(check, self.kind, PAID)
        if self.line_id is None:
            check.require("amount", N_("Type the amount, or choose its line of the bank."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveExpense:
    """A line of cost as it is seen from a subsidy, whose action had ``planned`` so much for it.

    ``shares`` are names of actions with whole percents. More than 100 in all is recorded and warned of (NET-19).
    """

    subsidy_id: int
    id: int | None = None
    version: int | None = None  # of the expense
    label: str
    nature: Nature
    year: int
    paid: Decimal | None = None
    planned: Decimal | None = None
    shares: tuple[tuple[str, int], ...]

    def __post_init__(self) -> None:
        check = _checking(self)
        _named(check, "label", N_("Type what the expense is."))
        check.word("nature", Nature)
        for field in ("paid", "planned"):
            if (getattr(self, field) or 0) < 0:
                check.refuse(field, N_("Type an amount without a minus."))
        object.__setattr__(self, "shares", tuple((squeeze(name), percent) for name, percent in self.shares))
        names = [bare(name) for name, _percent in self.shares]
        if not all(names) or not all(0 < percent <= 100 for _name, percent in self.shares):
            check.refuse("shares", N_("Give each action its name, and a share from 1 to 100."))
        elif len(set(names)) < len(names):
            check.refuse("shares", N_("An action stands here twice: give it one share."))
        elif not names:
            check.refuse("shares", N_("Give a share to one action at least."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveAnswers:
    """Texts for the forms and the story, by the keys of ``rules.papers``; the others stay."""

    subsidy_id: int
    version: int | None = None
    answers: Mapping[str, str]

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        object.__setattr__(self, "answers", {key: text.strip() for key, text in self.answers.items()})
        for key, text in self.answers.items():
            if len(text) > _LONGEST_ANSWER:
                check.refuse(key, N_("This is too long for a form: add it to the dossier as a file."))
        check.finish()


def _checking(request: object, *amounts: str) -> FieldCheck:
    check = FieldCheck(request)
    check.squeeze_all()
    check.years()
    for field in amounts:
        if (amount := getattr(request, field)) is not None and amount <= 0:
            check.refuse(field, N_("Type an amount above zero."))
    return check


def _named(check: FieldCheck, field: str, missing: str) -> None:
    if not bare(name := getattr(check.request, field)):
        check.refuse(field, missing)
    elif len(name) > _LONGEST_NAME:
        check.refuse(field, N_("Shorten this name to {most} letters."), most=_LONGEST_NAME)


def _one_of(check: FieldCheck, kind: StepKind, kinds: tuple[StepKind, ...]) -> None:
    check.word("kind", StepKind)
    if kind not in kinds:
        check.refuse("kind", N_("“{text}” is not one of the choices."), text=str(kind))
