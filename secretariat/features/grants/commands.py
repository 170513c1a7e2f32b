"""Define the validated commands for grants.

Each raises ``ValidationError`` on invalid input. ``version`` is the grant's unless noted otherwise.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import collapse_spaces, name_key
from secretariat.features.grants.rules import (
    DOSSIER_STEPS,
    GAP_PERCENT,
    MAX_GRANT_YEARS,
    PAYMENT_STEPS,
    AidType,
    GrantStepKind,
)

_FIRST_YEAR = 1990
_LAST_YEAR = 2150
_MAX_NAME_LENGTH = 200
_MAX_ANSWER_LENGTH = 20_000


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveGrant:
    """Create a grant application, or update the one with ``id``. An unknown funder or action is created.

    ``year_from`` and ``year_to`` are financial years, each known by the year in which it begins.
    """

    id: int | None = None
    version: int | None = None
    funder: str
    action: str
    asked: Decimal
    year_from: int
    year_to: int | None = None
    aid: AidType = AidType.MONEY

    def __post_init__(self) -> None:
        check = _start_validation(self, "asked")
        _check_name(check, "funder", N_("Enter the funder’s name."))
        _check_name(check, "action", N_("Enter the action to be funded."))
        check.require("asked", N_("Enter the amount requested."))
        check.parse_choice("aid", AidType)
        check.check_range("year_from", _FIRST_YEAR, _LAST_YEAR, is_required=True)
        if self.year_from is not None:
            check.check_range("year_to", self.year_from, self.year_from + MAX_GRANT_YEARS - 1)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SetGrantStepDates:
    """Set the due date and the sending date of the application or of the financial report."""

    subsidy_id: int
    version: int | None = None
    kind: GrantStepKind
    due_on: date | None = None
    done_on: date | None = None

    def __post_init__(self) -> None:
        check = _start_validation(self)
        _check_step_kind(check, self.kind, DOSSIER_STEPS)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordGrantDecision:
    """Record the funder's decision (amount granted or reason for refusal), or only its expected date."""

    subsidy_id: int
    version: int | None = None
    due_on: date | None = None
    done_on: date | None = None
    granted: Decimal | None = None
    refusal: str = ""

    def __post_init__(self) -> None:
        check = _start_validation(self, "granted")
        if self.granted and self.refusal:
            check.add_error("refusal", N_("Enter either the amount granted or the reason for refusal, not both."))
        elif self.granted or self.refusal:
            check.require("done_on", N_("Enter the date the decision was notified."))
        elif self.done_on:
            check.add_error("granted", N_("Enter the amount granted or the reason for refusal."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordGrantAgreement:
    """Record a grant agreement: the largest share of the cost funded, and the tolerated budget variance."""

    subsidy_id: int
    version: int | None = None
    due_on: date | None = None
    done_on: date | None = None
    reference: str = ""
    cap_percent: int | None = None
    gap_percent: int = GAP_PERCENT
    volunteering: Decimal | None = None

    def __post_init__(self) -> None:
        check = _start_validation(self, "volunteering")
        check.check_range("cap_percent", 1, 100)
        check.check_range("gap_percent", 1, 100, is_required=True)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveGrantInstalment:
    """Save a planned grant payment (step ``id``), or a received one, which is a transaction of the ledger.

    ``transaction_id`` names a payment of this grant, or an income in the grants category that belongs to no grant yet.
    """

    subsidy_id: int
    id: int | None = None
    version: int | None = None  # of the instalment
    grant_version: int | None = None  # a received payment may have no step, and so no version of its own
    kind: GrantStepKind = GrantStepKind.ADVANCE
    amount: Decimal | None = None
    due_on: date | None = None
    done_on: date | None = None
    transaction_id: int | None = None
    account_id: int | None = None
    is_another: bool = False  # confirms that this is not a duplicate of a similar payment

    def __post_init__(self) -> None:
        check = _start_validation(self, "amount")
        _check_step_kind(check, self.kind, PAYMENT_STEPS)
        check.require("amount", N_("Enter the amount."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveActionBudget:
    """Set what a grant's action plans to spend in one financial year, by category id. Other categories are kept."""

    subsidy_id: int
    version: int | None = None
    year: int
    amounts: Mapping[int, Decimal | None]

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        for category_id, amount in self.amounts.items():
            if (amount or 0) < 0:
                check.add_error(str(category_id), N_("Enter an amount without a minus sign."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class ShareExpenses:
    """Charge transactions of the ledger to a grant's action, and maybe to others.

    ``shares`` holds (action name, whole percent) pairs. A total above 100 is saved with a warning (NET-19). Actions
    that are not named lose their share only if ``replaces`` is set.
    """

    subsidy_id: int
    expense_ids: tuple[int, ...]
    version: int | None = None  # of a single transaction
    shares: tuple[tuple[str, int], ...]
    replaces: bool = False

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        object.__setattr__(self, "shares", tuple((collapse_spaces(name), percent) for name, percent in self.shares))
        names = [name_key(name) for name, _percent in self.shares]

        if not all(names) or not all(0 < percent <= 100 for _name, percent in self.shares):
            check.add_error("shares", N_("Enter a name and a share from 1 to 100 for each action."))
        elif len(set(names)) < len(names):
            check.add_error("shares", N_("An action is listed twice. Keep only one line."))
        elif not names:
            check.add_error("shares", N_("Enter a share for at least one action."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveGrantAnswers:
    """Save texts for the grant forms and the narrative report, by question key. Other answers are kept."""

    subsidy_id: int
    version: int | None = None
    answers: Mapping[str, str]

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        object.__setattr__(self, "answers", {key: text.strip() for key, text in self.answers.items()})
        for key, text in self.answers.items():
            if len(text) > _MAX_ANSWER_LENGTH:
                check.add_error(key, N_("This text is too long for the form. Attach it as a file."))
        check.finish()


def _start_validation(request: object, *amount_fields: str) -> FieldValidator:
    check = FieldValidator(request)
    check.collapse_all_spaces()
    check.check_years()
    for field in amount_fields:
        if (amount := getattr(request, field)) is not None and amount <= 0:
            check.add_error(field, N_("Enter an amount above zero."))
    return check


def _check_name(check: FieldValidator, field: str, missing_message: str) -> None:
    if not name_key(name := getattr(check.request, field)):
        check.add_error(field, missing_message)
    elif len(name) > _MAX_NAME_LENGTH:
        check.add_error(field, N_("Shorten this name to {most} characters."), most=_MAX_NAME_LENGTH)


def _check_step_kind(check: FieldValidator, kind: GrantStepKind, kinds: tuple[GrantStepKind, ...]) -> None:
    check.parse_choice("kind", GrantStepKind)
    if kind not in kinds:
        check.add_error("kind", N_("“{text}” is not one of the choices."), text=str(kind))
