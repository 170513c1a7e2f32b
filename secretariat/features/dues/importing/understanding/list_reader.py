"""Compare an imported member list's payments and amounts due with those already recorded, for the loader."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import cached_property
from itertools import chain

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.text_normalization import normalize
from secretariat.features.dues.importing.understanding.claims import (
    ListedAccount,
    ListedClaim,
    sort_claims,
    sum_account_dues,
)
from secretariat.features.dues.importing.understanding.dues_entries import NO_SEASON, ParsedDuesEntry
from secretariat.features.dues.importing.understanding.duplicate_payments import explain_duplicates
from secretariat.features.dues.importing.understanding.family_payments import (
    check_family_balances,
    share_family_payments,
)
from secretariat.features.dues.importing.understanding.findings import ListFindings
from secretariat.features.dues.importing.understanding.further_payments import settle_further_payments
from secretariat.features.dues.importing.understanding.line_amounts import ListedAmounts
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.importing.understanding.list_plan import DuesPlan
from secretariat.features.dues.importing.understanding.list_summary import (
    format_payment_headers,
    list_caught_up_seasons,
    list_open_past_seasons,
    list_paid_past_seasons,
    list_recent_seasons,
    summarize_payments,
)
from secretariat.features.dues.importing.understanding.listed_enrolments import ListedEnrolments
from secretariat.features.dues.importing.understanding.listed_gifts import ListedGifts
from secretariat.features.dues.importing.understanding.listed_season import ListedSeason
from secretariat.features.dues.importing.understanding.missing_choices import MissingChoices
from secretariat.features.dues.importing.understanding.net_columns import NetColumns
from secretariat.features.dues.importing.understanding.payment_cells import OWED_PATTERN
from secretariat.features.dues.importing.understanding.payment_comparison import (
    describe_payment,
    explain_outdated_claim,
    explain_skipped_payment,
    find_other_season,
    is_paid_by_other_means,
    is_payment_left_out,
    list_new_amounts,
    warn_of_credit,
    warn_of_shared_payment,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.amount_cells import sum_cell
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.hookspecs import (
    LinePaymentsPreview,
    ListedMember,
    ListedOrders,
    NewPrices,
)
from secretariat.features.member_import.imported_value_hashes import hash_imported_value
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.member_refs import is_saved_ref, is_unsaved_ref
from secretariat.features.member_import.rows import (
    Difference,
    ListedPaymentsSummary,
    ListedSeasonSummary,
)
from secretariat.importing.left_out import LeftOutAmount
from secretariat.importing.values import ValueQuestion


class DuesListReader:
    """The reader of the amounts due and the payments of a member list. It writes nothing.

    The readers of particular lists extend it. They read ``context``, which does not change, and add to ``findings``.
    """

    def __init__(self, context: ListImportContext) -> None:
        self.context = context
        self.findings = ListFindings()
        self.notes = self.findings.notes
        self._gifts = ListedGifts(self.context, self.findings)
        self._net_columns = NetColumns(context.source, context.known)
        if note := self._net_columns.format_note():
            self.notes.append(note)

        # What ``compare`` works out, for the loader to write.
        self._new_prices = NewPrices()
        self._lines: dict[int, ListedMember] = {}  # by reference
        self._missing_choices = MissingChoices(self.context)
        self._listed_amounts: ListedAmounts | None = None
        self._seasons: dict[int, ListedSeason] = {}  # by starting year
        self._enrolments: ListedEnrolments | None = None
        self._unknown_cells: dict[int, list[str]] = defaultdict(list)  # by column
        self._unclear_columns: dict[int, tuple[int, ...]] = {}  # by position of a line
        self._has_undated_amounts = False  # whether amounts due wait for the user to name their season

    @cached_property
    def columns(self) -> frozenset[int]:
        columns = self.context.dues_columns.list_known_year_columns()
        itemised = self.context.itemised
        if itemised.is_used:
            return columns.union(itemised.payment_columns, itemised.detail_columns)
        return columns

    @property
    def rate_amounts(self) -> Mapping[str, Decimal]:
        return self.context.known.rate_amounts

    @property
    def needs_prices(self) -> bool:
        return self.context.known.is_priced_by_list

    @property
    def activity_amounts(self) -> Mapping[str, Decimal]:
        return self.context.known.activity_amounts

    @property
    def season_starts_on(self) -> date:
        return self.context.period.starts_on

    @property
    def newcomers_join_on(self) -> date | None:
        # Without a date, they would count in every earlier year, whose call would ask them for its dues.
        context = self.context
        if context.is_club or context.source.kind is not ListKind.ENROLMENTS:
            return None
        follows_known_year = context.today < context.period.starts_on or context.year - 1 in context.known.campaigns
        return context.period.starts_on if follows_known_year else None

    @property
    def default_headcount_date(self) -> date:
        return self.context.known.default_headcount_date

    @property
    def later_enrolled_ids(self) -> Collection[int]:
        return self.context.known.later_choices.keys()

    @property
    def _lists_payments(self) -> bool:
        return bool(self.context.dues_columns.groups or self.context.itemised.payment_columns or self._gifts.columns)

    @property
    def _keeps_unpriced_payments(self) -> bool:
        """Return whether a payment is recorded, as a credit, when its member's due cannot be computed."""
        return self.context.is_club

    @property
    def orders(self) -> ListedOrders | None:
        return None

    def add_tax(self, cells: Sequence[str]) -> Sequence[str]:
        return self._net_columns.add_tax(cells)

    def read_price(self, cells: Sequence[str]) -> Decimal | None:
        if self.context.itemised.due_columns:
            return self.context.itemised.read_listed_price(cells)
        if self.context.amount_column is None:
            return None
        return self.context.dues_columns.read_amount(cells[self.context.amount_column])

    def _get_season(self, year: int) -> ListedSeason:
        if year not in self._seasons:
            lines = self._lines
            if year != self.context.year:  # what the list changes on a record is for its own season
                lines = {ref: line for ref, line in lines.items() if (ref, year) not in self.context.ledger.dues}
            self._seasons[year] = self._build_season(year, lines)
        return self._seasons[year]

    def _build_season(self, year: int, lines: Mapping[int, ListedMember]) -> ListedSeason:
        lists_enrolments = self.context.source.kind is ListKind.ENROLMENTS and year == self.context.year
        return ListedSeason(self.context.known, year, lines, self._new_prices, lists_enrolments=lists_enrolments)

    def _plan_enrolments(self, season: ListedSeason, amounts: Mapping[int, Sequence[Decimal]]) -> ListedEnrolments:
        return ListedEnrolments(season, amounts, self.context.answers)

    def compare(
        self, iter_lines: Callable[[], Iterable[ListedMember]], new_prices: NewPrices
    ) -> Iterator[tuple[int, LinePaymentsPreview]]:
        """Yield the position and the preview of each line that mentions dues."""
        if not (self.context.years or self._lists_payments):
            return
        self._new_prices = new_prices
        written = self._read_lines(iter_lines())
        if not self._lines and self.context.source.order_columns is None:  # a list of orders may hold only refunds
            return

        amounts = written
        if self.context.itemised.is_used and self.context.source.order_columns is None:
            amounts = self._itemise(iter_lines(), written)
        single_amounts = {ref: amounts[ref] for ref in amounts if not self._has_joint_amount(self._lines[ref])}
        enrolments = self._plan_enrolments(self._get_season(self.context.year), single_amounts)
        self._enrolments = enrolments

        if self._lists_payments:
            self._compare_payments(line for line in iter_lines() if line.may_have_paid)
        self._drop_unconfirmed_payments()
        self._choose_enrollees(enrolments, amounts)

        hashes = self._hash_amounts(enrolments, amounts, written)
        self._use_amount_columns(enrolments, single_amounts)
        for position in sorted(
            {*self.findings.used_columns, *self.findings.differences, *self.findings.warnings, *enrolments.warnings}
        ):
            preview = LinePaymentsPreview(
                columns=tuple(self.findings.used_columns[position]),
                payments=tuple(self.findings.differences[position]),
                warnings=(*enrolments.warnings[position], *self.findings.warnings[position]),
                hashes=(
                    *hashes.get(position, ()),
                    *enrolments.kept_hashes.get(position, ()),
                    *self.findings.hashes[position],
                ),
                keeps_enrolment=position in enrolments.kept_positions,
                unclear_columns=self._unclear_columns.get(position, ()),
            )
            yield position, preview

    def _drop_unconfirmed_payments(self) -> None:
        """Forget the payments unless the user chose to record them, and also their warnings if she refused."""
        if self.context.source.records_payments is False:
            self.findings.warnings.clear()
        if not self.context.source.records_payments:
            self.findings.accounts.clear()
            self.findings.exemptions.clear()
            self.findings.differences.clear()
            self.findings.used_columns.clear()

    def _choose_enrollees(self, enrolments: ListedEnrolments, priced_refs: Collection[int]) -> None:
        """Decide whom the list enrols for its season, and put their dues first in the preview."""
        enrolled_refs = set(self.findings.stated_refs)
        for account in self.findings.accounts.values():
            if account.year == self.context.year:
                enrolled_refs.update(account.refs)

        is_season_named = self.context.answers.year is not None and self.context.source.may_set_amounts
        asked_refs = priced_refs
        if self.context.source.kind is ListKind.PAYMENTS:
            asked_refs = ()
        elif is_season_named or self._is_for_running_season():
            asked_refs = self._list_renewing_refs()

        # The call may still bring a new scale, so a list without sums leaves a coming season's dues to it.
        has_sums = bool(priced_refs) or self._lists_payments
        awaits_call = self.context.today < self.season_starts_on and not (self.context.is_club or has_sums)
        requests_dues = is_season_named and not (self.orders or awaits_call)
        if priced_refs and not requests_dues and self._may_precede_call:
            requests_dues = self._are_amounts_for_running_season()
            self._has_undated_amounts = not requests_dues and enrolments.season.terms.last_day_to_pay is None
        enrolments.choose_members(asked_refs, enrolled_refs, requests_dues=requests_dues)
        for position, difference in enrolments.describe().items():
            self.findings.differences[position].insert(0, difference)

        dropping_refs = {ref for due in enrolments.dropping for ref in due.refs}
        for ref in self._missing_choices.differences.keys() & (enrolments.accepted_refs | dropping_refs):
            self.findings.differences[self._lines[ref].position] += self._missing_choices.differences[ref]
            enrolments.ahead_refs.add(ref)

    @property
    def _may_renew_everybody(self) -> bool:
        """Return whether this is a new list of enrolments, for which the user has named no season."""
        return self.context.may_request_dues and not self.context.source.was_imported

    @property
    def _may_precede_call(self) -> bool:
        """Return whether dues are called, and the list's amounts may be requested without waiting for the call."""
        return self.context.may_request_dues and not (self.context.is_club or self.orders)

    def _are_amounts_for_running_season(self) -> bool:
        """Return whether the list's payments, or else its titles, put its amounts due in the running season."""
        if paid_years := self.findings.paid_years:
            keeps_history = len(self.context.dues_columns.groups) > 1
            count = paid_years[self.context.year]
            return count > 0 and (keeps_history or count * 2 >= paid_years.total())

        column = self.context.amount_column
        title = "" if column is None else self.context.headers[column]
        return self.context.dues_columns.find_year(title) == self.context.year

    def _is_for_running_season(self) -> bool:
        """Return whether a list of enrolments is that of the running season, which its payments may rule out."""
        if not self._may_renew_everybody:
            return False
        if not self.findings.paid_years:
            return self.context.is_club

        accounts = self.findings.accounts.values()
        count = sum(len(account.claims) for account in accounts if account.year == self.context.year)
        keeps_history = len(self.context.dues_columns.groups) > 1
        return count > 0 and (keeps_history or count * 2 >= self.findings.paid_years.total())

    def _hash_amounts(
        self, enrolments: ListedEnrolments, amounts: Mapping[int, list[Decimal]], written: Mapping[int, list[Decimal]]
    ) -> dict[int, tuple[str, ...]]:
        """Return by position the hashes of the decided amounts due, by which a later import recognises them."""
        if not amounts:
            return {}

        year = self.context.year
        hashes = {}
        for ref in amounts.keys() & enrolments.decided_refs:
            distinct = sorted({*amounts[ref], *written.get(ref, ())})
            hashes[self._lines[ref].position] = tuple(hash_imported_value("due", year, amount) for amount in distinct)
        return hashes

    def _use_amount_columns(self, enrolments: ListedEnrolments, amounts: Mapping[int, list[Decimal]]) -> None:
        """Mark as used the cells that gave an amount due."""
        if self._listed_amounts is not None:
            self._report_itemised_prices(self._listed_amounts, enrolments.accepted_refs | enrolments.kept_refs)
        elif self.context.amount_column is not None:
            for ref in amounts.keys() & (enrolments.accepted_refs | enrolments.kept_refs):
                self.findings.used_columns[self._lines[ref].position].append(self.context.amount_column)

    def _itemise(self, lines: Iterable[ListedMember], written: dict[int, list[Decimal]]) -> dict[int, list[Decimal]]:
        """Return by reference the amounts due of an itemised list, given those ``written`` for its season."""
        season = self._get_season(self.context.year)
        listed = ListedAmounts(self.context.itemised, season, lines)
        self._listed_amounts = listed
        for ref in listed.separate_refs & season.dues.keys():
            # Each line has its own amount, so a household that is only proposed shares nothing.
            self._lines[ref] = self._lines[ref]._replace(rate_sharers=frozenset(season.dues[ref].refs))
        if not self.context.source.may_set_amounts:
            return {}

        amounts: dict[int, list[Decimal]] = {}
        for family in listed.families.values():
            if any(line.ref not in written and self.read_price(line.cells) is not None for line in family):
                continue  # its amounts are for another season
            for line in family:
                if line.position in listed.by_position:
                    amounts.setdefault(line.ref, []).append(listed.by_position[line.position])
        return written | amounts

    def _report_itemised_prices(self, listed: ListedAmounts, priced_refs: Collection[int]) -> None:
        """Use up the cells that became amounts due, and warn of those that are not understood."""
        itemised = self.context.itemised
        columns = {*itemised.due_columns, *itemised.find(ColumnRole.FEE, ColumnRole.DEDUCTION, ColumnRole.SUBTOTAL)}
        if self.context.source.records_payments:
            columns.update(itemised.find(ColumnRole.BALANCE))

        for line in chain.from_iterable(listed.families.values()):
            unclear = itemised.list_unclear_prices(line.cells)
            self._unclear_columns[line.position] = tuple(unclear)
            for index in unclear:
                warning = _(
                    "“{text}” in the column “{column}” is not understood. Check the amount due.",
                    text=line.cells[index],
                    column=self.context.headers[index],
                )
                self.findings.warnings[line.position].append(warning)
            if line.ref in priced_refs and self.context.source.may_set_amounts:
                self.findings.used_columns[line.position] += columns.difference(unclear)

    def _list_renewing_refs(self) -> Collection[int]:
        """Return the members whom a season's list enrols, whether they have paid or not."""
        return self._lines

    def _read_lines(self, lines: Iterable[ListedMember]) -> dict[int, list[Decimal]]:
        """Keep the first line of each member whose due the list may affect, and return the amounts due by reference."""
        amounts: dict[int, list[Decimal]] = {}
        is_about_dues = (
            bool(self.context.dues_columns.groups)
            or self.context.amount_column is not None
            or self.context.answers.year is not None
            or self.context.itemised.is_used
            or bool(self._gifts.columns)
        )

        may_renew = self._may_renew_everybody and self.context.is_club

        for listed in lines:
            amount = self._read_season_amount(listed)
            if amount is not None:
                amounts.setdefault(listed.ref, []).append(amount)
            if listed.ref in self._lines:
                continue

            line = self._missing_choices.complete(listed, amount)
            has_new_rate = is_saved_ref(line.ref) and "category" in line.values
            is_renewing = (
                may_renew and is_saved_ref(line.ref) and (line.ref, self.context.year) not in self.context.ledger.dues
            )
            if (
                is_about_dues
                or is_renewing
                or has_new_rate
                or line.discount
                or line.activities is not None
                or line.new_household
            ):
                self._lines[line.ref] = line._replace(cells=())
        return amounts

    def _read_season_amount(self, line: ListedMember) -> Decimal | None:
        """Return a line's amount due for the list's season, or None. A club's cell for another season is used up."""
        if self.context.amount_column is None or not self.context.source.may_set_amounts:
            return None

        amount = self.read_price(line.cells)
        if amount is None or self._is_for_season(line, amount):
            return amount
        if self.context.is_club:
            self.findings.used_columns[line.position].append(self.context.amount_column)
        return None

    def _is_for_season(self, line: ListedMember, amount: Decimal) -> bool:
        """Return whether a line's amount due is for the list's season, rather than for another that it mentions."""
        year = self.context.year
        if self.context.source.was_imported and self.context.answers.year is None:
            marks = (hash_imported_value("due", other, amount) for other in self.context.years if other != year)
            if any(mark in line.imported_hashes for mark in marks):
                return False

        entries = list(self.context.dues_columns.parse_line(line.cells, self.context.answers.values))
        if len(self.context.dues_columns.groups) > 1 or not entries:
            return True
        is_of_list_season = entries[0].year == year or self.context.amount_column not in self.columns
        return is_of_list_season and not find_other_season(self.context, line, entries[0])

    def _has_joint_amount(self, line: ListedMember) -> bool:
        """Return whether one amount stands for the two dues of a couple, so that it is neither's."""
        return bool(line.couple) and len(line.rate_sharers) == 1 and self.context.amount_column not in line.own_columns

    def _parse_payments(self, member: ListedMember) -> Iterator[ParsedDuesEntry]:
        if self._listed_amounts is not None:
            return self._parse_itemised_payments(member, self._listed_amounts)

        cells = list(member.cells)
        due = self._get_season(self.context.year).dues.get(member.ref)
        if due is not None and due.is_listed_in_full and self.context.amount_column is not None:
            # « Payé : oui » beside a price and a discount means that the discounted amount was paid.
            cells[self.context.amount_column] = str(due.total)
        return (
            self._hold_later_cheque(entry)
            for entry in self.context.dues_columns.parse_line(cells, self.context.answers.values)
        )

    def _hold_later_cheque(self, entry: ParsedDuesEntry) -> ParsedDuesEntry:
        """Hold a cheque whose date was not understood because it is still to come."""
        if not (entry.is_paid and entry.unclear):
            return entry
        dated = self.context.dates.apply(entry, entry.unclear)
        return replace(dated, unclear="") if dated.is_held else entry

    def _parse_itemised_payments(self, member: ListedMember, listed: ListedAmounts) -> Iterator[ParsedDuesEntry]:
        due = listed.by_position.get(member.position)
        others = [line for line in listed.families[member.relatives | {member.ref}] if line.ref != member.ref]
        if not any(line.cells[index] for line in others for index in self.columns):
            due = listed.family_totals.get(member.position, due)

        if due is None and len(member.rate_sharers) == 1:
            due, _problem = self._find_price(member, self.context.year)

        is_on_other_line = others and self.read_price(member.cells) is None and self.context.itemised.due_columns
        return self._parse_itemised_cells(member.cells, due, needs_balance=bool(due) and not is_on_other_line)

    def _parse_itemised_cells(
        self, cells: Sequence[str], due: Decimal | None, *, needs_balance: bool = False
    ) -> Iterator[ParsedDuesEntry]:
        stated = None
        for entry in self.context.dues_columns.parse_line(cells, self.context.answers.values):
            if entry.year == self.context.year:
                stated = entry
                continue
            yield entry
            if not set(entry.columns).isdisjoint(self.context.itemised.payment_columns):
                return  # its date puts this payment in another season

        if stated is None and needs_balance:
            stated = self.context.itemised.read_missing_balance(cells)
        yield from self.context.itemised.list_payments(cells, stated, due)

    def _compare_payments(self, lines: Iterable[ListedMember]) -> None:
        has_paid = False
        has_entries = False
        for line in lines:
            member = line._replace(rate_sharers=self._lines.get(line.ref, line).rate_sharers)
            entries = list(self.context.returned.hold(member.cells, self._parse_payments(member)))
            for entry in self._gifts.take(member, entries):
                self._expect_payment(member, entry)
                self._count_payment(entry)
                is_known = self._report_known_payment(member, entry)
                if is_known:
                    has_paid = True
                elif self._can_take(member, entry.year):
                    has_entries = True
                    has_paid |= entry.is_paid or entry.is_exempt
                    self._add_entry(member, entry)
                elif entry.is_paid and entry.year != NO_SEASON:
                    warning = _(
                        "This payment is not imported, because the member cannot be enrolled for {season}.",
                        season=self.context.years[entry.year].label,
                    )
                    self.findings.warnings[member.position].append(warning)
                elif entry.is_paid and not self._is_history(entry):
                    self.findings.warnings[member.position].append(self._explain_missing_year(entry))

        share_family_payments(self.findings, self._lines, self._get_season)
        for account in self.findings.accounts.values():
            self._drop_repeated_claims(account)
        settle_further_payments(self.context, self.findings)
        self._warn_of_repeated_claims()
        self._drop_duplicates()
        for account in self.findings.accounts.values():
            self._preview_account(account)
        if self._listed_amounts is not None:
            season = self._get_season(self.context.year)
            check_family_balances(self.context, self.findings, self._listed_amounts, season)

        self._note_known_payments()
        if self.findings.gifts and self.context.source.records_payments is not False:
            total = format_money(sum((amount for _claim, amount in self.findings.gifts), ZERO), self.context.currency)
            self.notes.append(_("This list includes {amount} of gifts.", amount=total))
        if has_entries and not has_paid:
            note = _("No payment was found in {columns}. The text is copied to the records.")
            self.notes.append(
                note.format(columns=format_payment_headers(self.context, range(len(self.context.headers))))
            )

    def _expect_payment(self, member: ListedMember, entry: ParsedDuesEntry) -> None:
        """Note the money of an entry, also if a remark beside it was not understood."""
        amount = entry.amount
        if not entry.is_paid:
            is_denied = not entry.unclear or (OWED_PATTERN.search(normalize(entry.unclear)) and not entry.is_returned)
            amount = None if is_denied else amount or sum_cell(entry.unclear)
            if not amount:
                return

        reason = self._explain_missing_year(entry) if self._is_history(entry) else ""
        self.findings.expect(ListedClaim(member, entry), amount, reason)

    def _explain_missing_year(self, entry: ParsedDuesEntry) -> str:
        titles = format_payment_headers(self.context, entry.columns or self.context.dues_columns.telling)
        return _("No dues are recorded for the year of {columns}.", columns=titles)

    def _is_history(self, entry: ParsedDuesEntry) -> bool:
        """Return whether an entry's column only stays on the records, being for an earlier season or for no dues."""
        is_only_year = len(self.context.dues_columns.groups) == 1 and (self.context.years or self._lacks_only_scale)
        return entry.year == NO_SEASON and not is_only_year

    @property
    def _lacks_only_scale(self) -> bool:
        """Return whether the user wants payments recorded whose titles name no year, so that they are no history."""
        return bool(self.context.source.records_payments) and "" in self.context.dues_columns.groups

    def list_left_out(self, skipped: Iterable[ListedMember]) -> list[LeftOutAmount]:
        """Return the money of the list that is neither recorded nor known, with that of its ``skipped`` lines."""
        if not self._lists_payments:
            return []

        for line in skipped:
            self._expect_skipped_line(line)
        return list(self.findings.left_out.values())

    def _expect_skipped_line(self, line: ListedMember) -> None:
        if self.context.itemised.is_used:
            entries = self._parse_itemised_cells(line.cells, self.read_price(line.cells))
        else:
            entries = self.context.dues_columns.parse_line(line.cells, self.context.answers.values)
        for entry in entries:
            self._expect_payment(line, entry)
        self._gifts.expect_skipped_line(line)

    def _count_payment(self, entry: ParsedDuesEntry) -> None:
        """Count a payment for its season or, if the file has no such season, for that of its date."""
        if not entry.is_paid:
            return
        if entry.year != NO_SEASON:
            self.findings.paid_years[entry.year] += 1
        elif entry.paid_on is not None:
            self.findings.paid_years[self.context.find_period(entry.paid_on).year] += 1

    def _report_known_payment(self, member: ListedMember, entry: ParsedDuesEntry) -> bool:
        """Warn of a payment that is recorded for another season; return whether it is."""
        if other_year := find_other_season(self.context, member, entry):
            self.findings.account_for(ListedClaim(member, entry))
            self.findings.used_columns[member.position] += entry.columns
            self.findings.warnings[member.position].append(
                _("This payment is already recorded for {season}.", season=self.context.years[other_year].label)
            )
            return True
        return False

    def _add_entry(self, member: ListedMember, entry: ParsedDuesEntry) -> None:
        for column in entry.unknown_columns:
            self._unknown_cells[column].append(member.cells[column])
        self.findings.warnings[member.position] += self._list_cell_warnings(member, entry)

        is_used = self._add_claim(member, entry) if entry.is_paid else self._add_exemption(member, entry)
        if is_used:
            self.findings.used_columns[member.position] += entry.columns

    def _drop_duplicates(self) -> None:
        """Take out of their accounts the new payments that may be money recorded for something or somebody else."""
        ledger = self.context.ledger
        accounts = self.findings.accounts
        # A family's cheque is repeated on each line, and some lines may come with a later version of the list.
        excluded_ids = ledger.list_imported_ids({year for year, _refs in accounts})
        payments = []
        for account in accounts.values():
            excluded_ids += ledger.list_compared_ids(account.refs, account.year)
            amounts = list_new_amounts(self.context, account, account.refs, ledger)
            payments += [(claim, new) for claim, new in amounts if new and claim.entry.amount in (None, new)]

        dropped = set()
        for (member, entry), warning in explain_duplicates(self.context, payments, excluded_ids):
            dropped.add((member.position, entry))
            self.findings.warnings[member.position].append(warning)
            self.findings.used_columns[member.position].clear()

        for key, account in list(accounts.items()):
            account.claims = [claim for claim in account.claims if (claim.member.position, claim.entry) not in dropped]
            if not account.claims:
                del accounts[key]

    def _note_known_payments(self) -> None:
        if self.findings.known_count and not self.context.source.was_imported:
            note = ngettext(
                "{count} payment of this list is already recorded. It is not imported again.",
                "{count} payments of this list are already recorded. They are not imported again.",
                self.findings.known_count,
            )
            self.notes.append(note)

    def _can_take(self, member: ListedMember, year: int) -> bool:
        """Return whether a member's dues for a year exist or can be created. Other payments stay as text."""
        if year == NO_SEASON:
            return False
        if (member.ref, year) in self.context.ledger.dues:
            return True

        campaigns = self.context.known.campaigns
        if not campaigns.get(year, True):
            return False
        if is_unsaved_ref(member.ref) or year not in campaigns or (self.context.is_club and year == self.context.year):
            return True
        price, _problem = self._find_price(member, year)
        return price is not None

    def _add_claim(self, member: ListedMember, entry: ParsedDuesEntry) -> bool:
        """File a payment under those whose dues it pays, and return whether its cells are thereby used up."""
        price, problem = self._find_price(member, entry.year)
        if price is None and (member.ref, entry.year) not in self.context.ledger.dues:
            if not self._keeps_unpriced_payments or entry.amount is None:
                warning = _(
                    "The {year} payment will only be mentioned on the record. {reason}",
                    year=self.context.years[entry.year].label,
                    reason=problem,
                )
                self.findings.warnings[member.position].append(warning)
            elif not self.context.is_club or member.ref not in self._get_season(entry.year).dues:
                self.findings.warnings[member.position].append(problem)
            if self.context.is_club and entry.amount is None:
                return False

        is_household = len(member.rate_sharers) > 1
        is_joint = bool(member.couple and entry.amount and member.own_columns.isdisjoint(entry.columns))
        if is_household:
            refs = member.rate_sharers
        elif is_joint:
            refs = member.couple
        else:
            refs = frozenset((member.ref,))

        account = self.findings.accounts.setdefault((entry.year, refs), ListedAccount(entry.year, refs, is_household))
        totals = [due.total for due in self._get_season(entry.year).list_dues(refs) if due.total is not None]
        if totals:
            account.price = sum_account_dues(totals, is_household=is_household)

        # Both people of a split line carry its one amount.
        is_counted = is_joint and any(
            claim.member.couple == member.couple and claim.entry.part == entry.part for claim in account.claims
        )
        if is_counted:
            self.findings.account_for(ListedClaim(member, entry))
        else:
            account.claims.append(ListedClaim(member, entry))
        return True

    def _add_exemption(self, member: ListedMember, entry: ParsedDuesEntry) -> bool:
        """File an exemption unless money was received, and return whether its cells are thereby used up."""
        due = self.context.ledger.dues.get((member.ref, entry.year))
        if not entry.is_exempt or len(member.rate_sharers) > 1 or (due is not None and due.received):
            return False

        if due is None:
            price, _problem = self._find_price(member, entry.year)
            needs_waiver = bool(price)
        else:
            needs_waiver = bool(due.amount) and self._may_waive(member, entry.year, due.amount)
        if needs_waiver:
            self.findings.exemptions.append(ListedClaim(member, entry))
            label = pgettext("column", "Dues {year}", year=self.context.years[entry.year].label)
            self.findings.differences[member.position].append(
                Difference(label=label, before="", after=_("Nothing to pay"))
            )
            return True
        return due is not None and not due.amount

    def _may_waive(self, member: ListedMember, year: int, amount: Decimal) -> bool:
        """Ask whether an exemption cancels an existing due. The same file asks again only if it got no answer."""
        source = self.context.source
        unanswered = hash_imported_value("unwaived", year)
        is_decided = source.was_imported and unanswered not in member.imported_hashes
        if is_decided or self._enrolments is None or not source.records_payments:
            return False
        if self._enrolments.may_waive(member, year, amount):
            return True

        if self.context.answers.lowers_dues is None:
            self.findings.hashes[member.position].append(unanswered)
        warning = _(
            "The {season} due of {name} stays at {kept}. With this list it would be {listed}.",
            season=self.context.years[year].label,
            name=member.name,
            kept=format_money(amount, self.context.currency),
            listed=format_money(ZERO, self.context.currency),
        )
        self.findings.warnings[member.position].append(warning)
        return False

    def list_value_questions(self) -> list[ValueQuestion]:
        """Return one question per value of the compared lines that says neither paid nor unpaid."""
        return [
            question
            for column, cells in sorted(self._unknown_cells.items())
            for question in self.context.returned.list_questions(column, cells)
        ]

    def _find_price(self, member: ListedMember, year: int) -> tuple[Decimal | None, str]:
        """Return what a member will be asked, or None and the reason."""
        due = self._get_season(year).dues.get(member.ref)
        if due is None:
            return None, _("This member cannot be enrolled for {season}.", season=self.context.years[year].label)
        problem = _("This person’s rate has no amount.") if self.context.is_club else due.problem
        return due.total, problem

    def _list_cell_warnings(self, member: ListedMember, entry: ParsedDuesEntry) -> list[str]:
        """Return warnings about a cell that was not understood, or that disagrees with a recorded payment."""
        if entry.is_paid:
            if entry.unclear and not entry.paid_on:
                return [_("“{text}” is not a past date. The payment gets the date chosen for all.", text=entry.unclear)]
            return []

        is_later_part = bool(entry.part)  # the first payment of a line has rank 0
        due = self.context.ledger.dues.get((member.ref, entry.year))
        if due is not None and due.received and not is_later_part:
            label = self.context.years[entry.year].label
            warning = _("The list does not show {year} as paid, but a payment is already recorded.", year=label)
            return [] if len(member.rate_sharers) > 1 else [warning]

        if not (is_later_part or entry.is_exempt) and self._is_settled(member, entry.year):
            warning = _(
                "The list does not show this due as paid, but it is marked as settled before the import. If it is "
                "owed, choose “Mark as still owed” in “Dues”."
            )
            return [warning]

        if entry.unclear and is_later_part:
            return [_("“{text}” is not recognised as a payment. The rest of the line is read.", text=entry.unclear)]
        if entry.unclear:
            return [_("“{text}” is not recognised as a payment. No payment is recorded.", text=entry.unclear)]
        return []

    def _is_settled(self, member: ListedMember, year: int) -> bool:
        """Return whether a member owes nothing for a year because her due was settled before the import."""
        recorded = self.context.ledger.dues.get((member.ref, year))
        if recorded is None or recorded.amount:
            return False
        return any(state.settled for due in self._get_season(year).list_dues({member.ref}) for state in due.states)

    def _preview_account(self, account: ListedAccount) -> None:
        """Work out the new payments of an account, and the warnings on its lines."""
        ledger = self.context.ledger
        year = account.year
        label = pgettext("column", "Dues {year}", year=self.context.years[year].label)
        dues = ledger.list_dues(account.refs, year)
        if account.price is None and not (self._keeps_unpriced_payments and account.claims[0].entry.amount):
            return

        amounts = list_new_amounts(self.context, account, account.refs, ledger)
        for claim, amount in amounts:
            if amount:
                self.findings.new_payments.append((claim, amount))
                self.findings.differences[claim.member.position].append(
                    describe_payment(self.context, label, claim.entry, amount, dues)
                )
                self.findings.account_for(claim, amount)
            if not amount or amount < (claim.entry.amount or ZERO):
                self._report_recorded_part(account, claim, label, is_whole=not amount)
        warn_of_credit(self.context, self.findings, account, dues, sum((amount for _claim, amount in amounts), ZERO))

    def _drop_repeated_claims(self, account: ListedAccount) -> None:
        dues = self.context.ledger.list_dues(account.refs, account.year)
        if dues and account.price is None:
            account.price = sum_account_dues([due.amount for due in dues], is_household=account.is_household)

        claims = sort_claims(account, account.price, self.context.source.kind)
        account.claims = claims.distinct

        for claim in claims.shared:
            self.findings.account_for(claim)
            has_own_claim = any(claim.member.ref == kept.member.ref for kept in account.claims)
            if not (has_own_claim or claim.member.couple):
                warn_of_shared_payment(self.findings, claim)

        account.repeated = claims.repeated

    def _warn_of_repeated_claims(self) -> None:
        warning = _("This payment may repeat that of an earlier line. If it is a second payment, enter it.")
        for account in self.findings.accounts.values():
            for claim in account.repeated:
                self.findings.warnings[claim.member.position].append(warning)

    def _report_recorded_part(self, account: ListedAccount, claim: ListedClaim, label: str, *, is_whole: bool) -> None:
        """Account for what recorded payments cover of a claim, unless it may be other money; warn where needed."""
        warnings = self.findings.warnings[claim.member.position]
        dues = self.context.ledger.list_dues(account.refs, account.year)
        if warning := explain_outdated_claim(self.context, label, account, claim):
            warnings.append(warning)
            return

        if dues and is_whole:
            warning = explain_skipped_payment(self.context, label, account, claim, dues[0])
            if is_payment_left_out(self.context, account, claim.entry, dues[0]):
                warnings.append(warning)
                return

        if not warning and is_paid_by_other_means(self.context, account, claim.entry):
            warning = _("{label}: the recorded payment has another means or cheque. If both were made, enter this one.")
            warnings.append(warning.format(label=label))
            return

        if warning:
            warnings.append(warning)
        elif is_whole and not self._is_settled(claim.member, account.year):
            self.findings.known_count += 1
        self.findings.account_for(claim)

    def summarize(self) -> ListedPaymentsSummary:
        """Sum up the new payments, for the user to confirm."""
        return summarize_payments(self.context, self.findings, self.columns)

    def summarize_season(self) -> ListedSeasonSummary:
        """Sum up what the list does to its season's dues, with the questions that this raises."""
        if not self.context.years and not self.context.known.is_next_season_open:
            return ListedSeasonSummary()
        summary = ListedSeasonSummary(
            label=self.context.period.label,
            choices=self.context.list_season_choices(),
            recent_seasons=list_recent_seasons(self.context),
            tax_question=self._net_columns.question,
            amount_column=self.context.amount_column,
            other_season_columns=self.context.itemised.other_season_columns,
        )

        past = list_caught_up_seasons(self.context) | list_paid_past_seasons(self.context, self.findings)
        if self._has_undated_amounts:
            past |= list_open_past_seasons(self.context)
        if past or self._has_undated_amounts:
            running = self.context.known.running
            summary = replace(summary, choices={**past, running.year: running.label, **summary.choices})
        if self.context.is_season_in_title and self.context.answers.year is None and not self.orders:
            summary = replace(summary, choices={}, recent_seasons={})

        if self._enrolments is None:
            return summary
        changes = tuple(self._enrolments.protected_changes)
        return replace(summary, protected_changes=changes, lowered_dues=tuple(self._enrolments.lowered_dues.values()))

    def build_plan(self) -> DuesPlan:
        """Return for the loader what ``compare`` has found."""
        return DuesPlan(
            context=self.context,
            findings=self.findings,
            lines=self._lines,
            new_prices=self._new_prices,
            enrolments=self._enrolments,
            get_season=self._get_season,
            lists_payments=bool(self._lists_payments and self.columns),
            keeps_unpriced_payments=self._keeps_unpriced_payments,
        )
