"""Match the rates written in a list with those of the association, and ask once about each unknown one."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import group_key
from secretariat.features.member_import.rate_keys import build_rate_key
from secretariat.features.member_import.rows import ImportReport, RateAnswer, RateQuestion
from secretariat.features.members.models import ImportMapping

RATE_NAMES_KEY = "rates"
"""Key under which a saved layout stores the rate that the user chose for each unknown name."""

ACTIVITY_NAMES_KEY = "activities"
"""Key under which a saved layout stores the same choices for activities."""


class UnknownRatesError(UserError):
    """Raised when a list is imported before the user has said what its unknown rates are."""


class UnknownActivitiesError(UserError):
    """Raised when a list is imported before the user has said what its unknown activities are."""


class RateMatcher:
    """Resolve cells to the existing ``names`` of rates, or of activities.

    ``answers`` holds the user's answers, by the unknown name as it is written. Layouts keep them under ``saved_key``.
    An answer may name another unknown spelling, whose answer it then shares.
    """

    def __init__(
        self, session: Session, names: Sequence[str], answers: Mapping[str, RateAnswer], saved_key: str
    ) -> None:
        self.names = names
        self._by_exact_key = {group_key(name): name for name in self.names}
        self._by_key = {build_rate_key(name): name for name in reversed(self.names)}
        for fields in session.scalars(select(ImportMapping.fields)):
            for key, name in fields.get(saved_key, {}).items():
                if name in self.names:
                    self._by_key.setdefault(key, name)

        self._answers = {build_rate_key(name): answer for name, answer in answers.items()}
        self._unknown: dict[str, str] = {}
        self._counts: Counter[str] = Counter()
        self._prices: dict[str, Counter[Decimal]] = defaultdict(Counter)

    def _find(self, text: str) -> str | None:
        if name := self._by_exact_key.get(group_key(text)) or self._by_key.get(build_rate_key(text)):
            return name

        # « étud. » stands for the only rate that begins so.
        if not text.endswith("."):
            return None
        names = [name for key, name in self._by_exact_key.items() if key.startswith(group_key(text))]
        return names[0] if len(names) == 1 else None

    def _follow_answer(self, key: str) -> RateAnswer | None:
        """Return the existing or new rate to which an unknown name's answer leads; None if it leads to neither."""
        seen = set()
        while key in self._answers and key not in seen:
            seen.add(key)
            answer = self._answers[key]
            if name := self._find(answer.name):
                return RateAnswer(name=name)
            if answer.amount is not None:
                return answer
            key = build_rate_key(answer.name)
        return None

    def find_name(self, cell: str) -> str | None:
        """Return the name that a cell stands for, if it exists or an answer gives it. This raises no question."""
        answer = self._follow_answer(build_rate_key(cell))
        return self._find(cell) or (answer.name if answer else None)

    def propose(self, cell: str, amount: Decimal) -> None:
        """Let an unknown name be created with an amount, unless the user answers otherwise."""
        self._answers.setdefault(build_rate_key(cell), RateAnswer(name=cell, amount=amount))

    def resolve(self, cell: str, *, asks: bool, price: Decimal | None = None) -> str:
        """Return the name of the rate that a cell stands for. With ``asks``, an unknown one becomes a question.

        ``price`` is the amount that the line gives for that rate alone.
        """
        name = self._find(cell)
        if name is not None or not asks:
            return name or cell

        key = build_rate_key(cell)
        written = self._unknown.setdefault(key, cell)
        self._counts[key] += 1
        if price:
            self._prices[key][price] += 1

        return self.find_name(cell) or written

    def list_questions(self) -> tuple[RateQuestion, ...]:
        """Return one question for each unknown rate met so far, with its answer if there is one."""
        questions = []
        for key, written in self._unknown.items():
            answer = self._answers[key] if self._follow_answer(key) else None

            # Of two amounts that are as common, the lower one is a discount.
            prices = self._prices[key]
            proposed = max(prices, key=lambda price: (prices[price], price), default=None)
            questions.append(
                RateQuestion(name=written, count=self._counts[key], answer=answer, proposed_amount=proposed)
            )
        return tuple(questions)

    def list_new_rates(self) -> list[RateAnswer]:
        """Return the rates that the answers create."""
        answers = filter(None, map(self._follow_answer, self._unknown))
        return list({group_key(answer.name): answer for answer in answers if answer.amount is not None}.values())

    def list_choices(self) -> dict[str, str]:
        """Return the rate chosen for each unknown name, by rate key, to be remembered."""
        return {key: answer.name for key in self._unknown if (answer := self._follow_answer(key))}


def check_prices_answered(report: ImportReport) -> None:
    """Raise ``UnknownRatesError`` or ``UnknownActivitiesError`` if an unknown rate or activity has no answer."""
    if names := _format_unanswered(report.rate_questions):
        message = N_("The list has a rate that does not exist yet: {names}. Nothing was imported.")
        raise UnknownRatesError(message, names=names)
    if names := _format_unanswered(report.activity_questions):
        message = N_("The list has an activity that does not exist yet: {names}. Nothing was imported.")
        raise UnknownActivitiesError(message, names=names)


def _format_unanswered(questions: Sequence[RateQuestion]) -> str:
    return ", ".join(f"«\u00a0{question.name}\u00a0»" for question in questions if question.answer is None)


def find_rate_by_price(prices: Mapping[str, Decimal], price: Decimal | None) -> str:
    """Return the first rate that has this price, or an empty string."""
    return next((name for name, amount in prices.items() if amount == price), "")
