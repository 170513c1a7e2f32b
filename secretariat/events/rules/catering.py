"""What a caterer is told: how many come and what they asked for, and nothing else that a form asked them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from secretariat.base.text import bare, words
from secretariat.events.rules.tickets import Offer, is_taken

_FOOD = (
    "repas",
    "dejeun",
    "diner",
    "menu",
    "regime",
    "allerg",
    "intoleran",
    "vege",
    "aliment",
    "buffet",
    "cocktail",
    "dessert",
    "boisson",
    "plateau",
    "meal",
    "diet",
    "food",
    "lunch",
    "dinner",
)


def questions(offers: Iterable[Offer], answers: Iterable[Mapping[str, str]]) -> list[str]:
    """The options of an event, then all else that its people answered; each once, however it is written."""
    found: dict[str, str] = {}
    for asked in (*(each.name for each in offers if not each.is_tariff), *(key for each in answers for key in each)):
        found.setdefault(bare(asked), asked)
    return list(found.values())


def answer_to(question: str, answers: Mapping[str, str]) -> str:
    """What somebody answered, or an empty text."""
    return next((answer for asked, answer in answers.items() if bare(asked) == bare(question)), "")


def wishes(offers: Sequence[Offer], answers: Sequence[Mapping[str, str]]) -> dict[str, list[tuple[str, int]]]:
    """For each option of an event and each question on food: what is asked for, and how often, the commonest first."""
    own, found = questions(offers, ()), {}
    for question in questions(offers, answers):
        if question in own or any(word.startswith(_FOOD) for word in (*words(question), bare(question))):
            said = [answer for each in answers if is_taken(answer := answer_to(question, each))]
            written = {bare(answer): answer for answer in reversed(said)}
            found[question] = [(written[key], count) for key, count in Counter(map(bare, said)).most_common()]
    return found
