"""Collect what is found while the lines of an imported member list are compared with the recorded dues."""

from __future__ import annotations

from collections import Counter, defaultdict
from decimal import Decimal

from secretariat.features.dues.importing.understanding.claims import ListedAccount, ListedClaim
from secretariat.features.dues.importing.understanding.dues_entries import ParsedDuesEntry
from secretariat.features.member_import.rows import Difference
from secretariat.importing.left_out import LeftOutAmount


class ListFindings:
    """Hold what the preview shows for each line of a list, and the payments and enrolments to record.

    Every listed payment starts as left out, and stays so unless it is accounted for. A path that drops a line
    therefore cannot lose its money in silence.

    Attributes:
        used_columns: By position of a line, the columns that became amounts due or payments.
        differences: By position, the dues and payments that a line creates or changes.
        warnings: By position, the warnings about a line.
        left_out: The money that is not accounted for, by (position, entry).
        accounts: What the list says was paid, by (starting year, references of the debtors).
        new_payments: The claims that are not recorded yet, each with its new amount.
        gifts: The new gifts, each as the payment that it came with and its own amount.
        hashes: By position, the marks by which the next import of a line knows what this one left open.
        known_count: The number of payments that are recorded already.
        paid_years: How many payments the list has for each season, by starting year, whether imported or not.
        has_announced_credit: A warning says that an excess is kept as a credit.
        stated_refs: The members who are enrolled according to the list, whether they paid or not.
        unenrolled_refs: The new members who have not renewed, according to the list.
        exemptions: The lines whose due is waived.
        settled_amounts: By reference, what an export says was settled before an earlier import.
        notes: The remarks about the list as a whole.
    """

    def __init__(self) -> None:
        self.used_columns: dict[int, list[int]] = defaultdict(list)
        self.differences: dict[int, list[Difference]] = defaultdict(list)
        self.warnings: dict[int, list[str]] = defaultdict(list)
        self.left_out: dict[tuple[int, ParsedDuesEntry], LeftOutAmount] = {}

        self.accounts: dict[tuple[int, frozenset[int]], ListedAccount] = {}
        self.new_payments: list[tuple[ListedClaim, Decimal]] = []
        self.gifts: list[tuple[ListedClaim, Decimal]] = []
        self.hashes: dict[int, list[str]] = defaultdict(list)
        self.known_count = 0
        self.paid_years: Counter[int] = Counter()
        self.has_announced_credit = False
        self.stated_refs: set[int] = set()
        self.unenrolled_refs: set[int] = set()
        self.exemptions: list[ListedClaim] = []
        self.settled_amounts: dict[int, Decimal] = {}
        self.notes: list[str] = []

    def expect(self, claim: ListedClaim, amount: Decimal | None, shared_reason: str = "") -> None:
        """Note an amount that a line says was paid; None if it does not say how much."""
        member, entry = claim
        self.left_out[member.position, entry] = LeftOutAmount(member.line, member.name, amount, shared_reason)

    def account_for(self, claim: ListedClaim, amount: Decimal | None = None) -> None:
        """Note that a payment, or an ``amount`` of it, will be recorded or already is."""
        expected = self.left_out.pop((claim.member.position, claim.entry), None)
        if expected and expected.amount and amount is not None and amount < expected.amount:
            self.expect(claim, expected.amount - amount)
