"""The lines of a file that earlier files brought: banks word one movement differently in each format."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.bank.records import BankLine
from secretariat.bank.rules.known import Movement
from secretariat.bank.rules.texts import are_same_words
from secretariat.base.text import fold
from secretariat.interchange.statements.shapes import StatementLine
from secretariat.store.bulk import runs


class Overlap:
    """Knows the lines that files of other layouts told in their ``periods``, by day and amount; each is one line only.

    A line is one of them when its text fits too. Where none fits within such a period, whose days were told whole, it
    is a twin: only the user knows. HelloAsso exports each form by itself: there only the same payer is the same.
    """

    def __init__(self, periods: Sequence[tuple[date, date]] = (), *, is_online: bool = False) -> None:
        self._periods, self._is_online = periods, is_online
        self._lines: dict[tuple[date, int], dict[int, str]] = {}
        self._doubted: list[StatementLine] = []
        self._ids: set[int] = set()
        self._prints: dict[str, int] = {}
        self._before: dict[int, int] = {}
        self.is_answered = False  # the user said that a twin is the known line: that is to be kept

    def add(self, line: BankLine) -> None:
        """One that another layout told."""
        self._lines.setdefault((line.booked_on, int(line.amount.scaleb(2))), {})[line.id] = self._said(line)

    def found_before(self, shared: Mapping[str, Any]) -> None:
        """What an earlier file of the same layout found is not asked again."""
        self._before |= {print_: int(id_) for id_, print_ in shared["prints"].items()}

    def sift(self, lines: Sequence[StatementLine], known: Mapping[int, int]) -> list[StatementLine]:
        """The lines that are surely new; ``known`` are ids by fingerprint. Twins are kept back."""
        self._ids.update(known.values())
        new = []
        for line in (each for each in lines if each.fingerprint not in known):
            free = self._free(line) if self._lines else {}
            fitting = (id_ for id_, text in free.items() if self._fits(text, line))
            before = self._before.get(line.fingerprint)
            if (id_ := before if before in free else next(fitting, None)) is not None:
                self._take(id_, line)
            elif free and not self._is_online and any(first < line.booked_on < last for first, last in self._periods):
                self._doubted.append(line)
            else:
                new.append(line)
        return new

    def twins(self) -> Iterator[tuple[Movement, str]]:
        """Once all were sifted: each twin, with the text of the known line that no other one is."""
        for line in self._doubted:
            for text in list(self._free(line).values())[:1]:
                yield Movement(0, line.booked_on, Decimal(line.amount).scaleb(-2), self._said(line)), text

    def rest(self, *, are_same: bool) -> list[StatementLine]:
        """Those that were kept back and are new."""
        new = []
        for line in self._doubted:
            if are_same and (free := self._free(line)):
                self._take(next(iter(free)), line)
                self.is_answered = True
            else:
                new.append(line)
        return new

    def shared(self) -> dict[str, Any] | None:
        """The known lines that were found, as a statement keeps them."""
        found = [list(each) for each in runs(sorted(self._ids), len(self._ids))]
        return {"runs": found, "prints": self._prints} if found else None

    def _free(self, line: StatementLine) -> dict[int, str]:
        same = self._lines.get((line.booked_on, line.amount), {})
        return {id_: text for id_, text in same.items() if id_ not in self._ids}

    def _take(self, id_: int, line: StatementLine) -> None:
        self._ids.add(id_)
        self._prints[str(id_)] = line.fingerprint

    def _said(self, line: StatementLine | BankLine) -> str:
        if self._is_online:
            return fold(line.email or line.payer)
        return line.text if line.payer in line.text else f"{line.text} {line.payer}"

    def _fits(self, text: str, line: StatementLine) -> bool:
        return text == self._said(line) if self._is_online else are_same_words(text, self._said(line))
