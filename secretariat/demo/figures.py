"""The key figures of the two demonstration networks, and numbers that add up to them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from random import Random

from secretariat.association.rules import Territory
from secretariat.base.dates import is_working_day
from secretariat.demo import words


@dataclass(frozen=True, slots=True, kw_only=True)
class Profile:
    """What a demonstration shall show: members active today, jobs, events of the year, and where."""

    territory: Territory
    name: str
    short_name: str
    tagline: str
    domain: str
    currency: str
    time_zone: str
    members: int
    jobs: int
    events: int
    board: int
    domains: int
    brackets: tuple[tuple[int, int | None, Decimal], ...]
    flat: Decimal
    summer_month: int
    own_words: Mapping[str, str]

    def local(self, name: str) -> str:
        """What stands here for a name of mainland France."""
        return self.own_words.get(name, name)

    def works_on(self, day: date) -> bool:
        return is_working_day(day, self.territory.value)


METROPOLE = Profile(
    territory=Territory.METROPOLE,
    name="Arvenne Numérique",
    short_name="",
    tagline="Le cluster des entreprises du numérique",
    domain="arvenne-numerique.example",
    currency="EUR",
    time_zone="Europe/Paris",
    members=184,
    jobs=9891,
    events=110,
    board=16,
    domains=24,
    brackets=((0, 9, Decimal(300)), (10, 25, Decimal(600)), (26, 50, Decimal(900)), (51, None, Decimal(1200))),
    flat=Decimal(250),
    summer_month=8,
    own_words={},
)
CALEDONIE = Profile(
    territory=Territory.CALEDONIE,
    name="Caillou Numérique",
    short_name="",
    tagline="Le cluster du numérique calédonien",
    domain="caillou-numerique.example",
    currency="XPF",
    time_zone="Pacific/Noumea",
    members=108,
    jobs=1874,
    events=57,
    board=16,
    domains=32,
    brackets=(
        (0, 9, Decimal(36_000)),
        (10, 25, Decimal(72_000)),
        (26, 50, Decimal(107_000)),
        (51, None, Decimal(143_000)),
    ),
    flat=Decimal(30_000),
    summer_month=1,
    own_words=words.CALEDONIAN,
)
PROFILES = {"metropole": METROPOLE, "caledonie": CALEDONIE}


def headcounts(random: Random, count: int, total: int) -> list[int]:
    """``count`` headcounts of a plausible spread — many small, few large — that add up to ``total`` exactly."""
    weights = [random.lognormvariate(0.0, 1.7) for _ in range(count)]
    scale = total / sum(weights)
    found = [min(int(weight * scale) + 1, max(2, total // 9)) for weight in weights]
    difference = total - sum(found)
    order = sorted(range(count), key=lambda index: -found[index])
    position = 0
    while difference:
        index = order[position % count]
        step = max(1, abs(difference) // count)
        if difference > 0:
            found[index] += min(step, difference)
            difference -= min(step, difference)
        elif found[index] > 1:
            taken = min(step, -difference, found[index] - 1)
            found[index] -= taken
            difference += taken
        position += 1
    return found
