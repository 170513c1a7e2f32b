"""Give the lines of a statement their fingerprints, and group them in blocks that leave the sandbox."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from hashlib import blake2b

from secretariat.formats.statements.statement_types import (
    ParsedTransaction,
)

_BLOCK_SIZE = 2_000


# Removed before fingerprinting, so that a text still matches after losing its accents.
_NON_ALPHANUMERIC = re.compile(r"[^a-z0-9]+")
_DIGEST_BYTES = 5


def iter_line_blocks(
    lines: Iterable[tuple[int, ParsedTransaction]], is_sorted: Sequence[bool]
) -> Iterator[tuple[int, list[tuple[object, ...]]]]:
    """Yield (section index, block of lines with their fingerprints); ``is_sorted`` has one value per section."""
    fingerprinters = [_Fingerprinter(is_section_sorted) for is_section_sorted in is_sorted]
    block: list[tuple[object, ...]] = []
    block_index = 0
    for index, line in lines:
        if block and (index != block_index or len(block) == _BLOCK_SIZE):
            yield block_index, block
            block = []
        block_index = index

        # Never translated: the matching rules read the type back from the stored text.
        text = f"{line.text} (type : {line.campaign_type})" if line.campaign_type else line.text
        # The fields of ``StatementLine``, in order.
        block.append(
            (
                fingerprinters[index].next_fingerprint(line),
                line.booked_on,
                line.amount,
                text,
                line.payer,
                line.iban,
                line.email,
                line.reference,
                line.payment_reference,
                line.value_on,
                line.details,
            )
        )

    if block:
        yield block_index, block


class _Fingerprinter:
    """Fingerprint the lines of a section, distinguishing identical lines by their occurrence."""

    def __init__(self, is_sorted: bool) -> None:
        self._is_sorted = is_sorted
        self._day: date | None = None
        self._counts: dict[int, int] = {}

    def next_fingerprint(self, line: ParsedTransaction) -> int:
        """Count a line, and return a number that identifies it in any export, whatever its period or encoding."""
        if self._is_sorted and line.booked_on != self._day:  # lines of other dates cannot be identical
            self._day = line.booked_on
            self._counts.clear()

        normalized = _NON_ALPHANUMERIC.sub("", f"{line.text}{line.payer}{line.reference}".lower())
        identity = f"{line.booked_on}|{line.amount if line.tariff is None else line.tariff}|{normalized}"
        key = hash(identity)
        self._counts[key] = count = self._counts.get(key, 0) + 1
        digest = int.from_bytes(blake2b(f"{identity}|{count}".encode(), digest_size=_DIGEST_BYTES).digest(), "big")

        # The date comes first so that inserts follow the index order and do not rewrite it.
        return line.booked_on.toordinal() << (8 * _DIGEST_BYTES) | digest
