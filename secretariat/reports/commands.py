"""What may be asked about a year's report."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.reports.rules import LONGEST_SENTENCE, Card


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveSentence:
    """Put these words under a card of the draft of a year; without any, the card has no sentence."""

    year: int
    card: Card
    text: str
    over: str | None = None  # the sentence that was shown

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze_all()
        if len(self.text) > LONGEST_SENTENCE:
            check.refuse(
                "text",
                N_("Under a figure there is room for {most} letters: shorten this sentence."),
                most=LONGEST_SENTENCE,
            )
        check.finish()
