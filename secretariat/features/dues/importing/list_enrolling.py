"""Enrol the members of an imported list, each on the day that the list gives her."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_financial_years
from secretariat.features.dues.importing.list_repricing import ListRepricer
from secretariat.features.dues.importing.member_list_family_discount import ImportedDiscounts, fix_family_reductions
from secretariat.features.dues.importing.understanding.claims import (
    ListedAccount,
    ListedClaim,
)
from secretariat.features.dues.importing.understanding.list_plan import DuesPlan
from secretariat.features.dues.queries.renewal_choices import load_later_record_choices
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.rows.enrolment_plans import SeasonTerms
from secretariat.features.dues.rules.listed_family_discounts import infer_family_discount
from secretariat.features.dues.service.change_approval import keep_protected
from secretariat.features.dues.service.enrolling import enrol
from secretariat.features.dues.service.headcount_following import follow_headcounts
from secretariat.features.dues.service.record_following import follow_record_changes, mark_followed
from secretariat.features.dues.text.enrolment_phrases import format_family_rule
from secretariat.features.ledger.corrections import announce_correction_date
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.member_refs import is_saved_ref, resolve_ref
from secretariat.features.members.mutations.dues_options import set_activities, set_discount
from secretariat.features.members.mutations.edit_member import load_latest_membership


class ListEnroller:
    """The part of the loader that creates and corrects dues, through the same functions as the forms."""

    def __init__(self, plan: DuesPlan) -> None:
        self._plan = plan
        self._context = plan.context
        self._findings = plan.findings
        self.proposed_family_discount = ""

    def enrol_members(self, unit: WriteUnit, new_ids: Mapping[int, int], paid_on: date) -> dict[int, str]:
        """Create and correct the dues; return why some payers get none, by party id."""
        year = self._context.year
        enrolments = self._plan.enrolments
        listed_on = self._choose_enrolment_date(paid_on)
        follow_headcounts(unit)  # first, or the list's amount would be raised again by its bracket
        if enrolments is not None:
            if refs := enrolments.fixed_refs:
                fix_family_reductions(unit, year, {resolve_ref(ref, new_ids) for ref in refs}, enrolments.first_date)
            # The approved changes come first, so that following the records does not announce them as refused.
            ListRepricer(enrolments).save_changes(unit, new_ids)
            if refs := enrolments.growing_household_refs:
                # Enrolled alone, the newcomer would hold the due, and her discount would apply to its rate.
                on = date.min if self._context.is_club else None
                party_ids = {resolve_ref(ref, new_ids) for due in enrolments.season.list_dues(refs) for ref in due.refs}
                enrol(unit, self._load_terms(unit, year, on, listed_on), party_ids, with_household=False)

        unenrolled_ids = [new_ids[ref] for ref in self._findings.unenrolled_refs]
        keeps_later = bool(self._context.known.later_choices)
        follow_record_changes(
            unit,
            year=year,
            approve=keep_protected,
            unenrolled_ids=unenrolled_ids,
            kept_ids=enrolments.unlowered_refs if enrolments else (),
            keeps_later_choices=keeps_later,
            listed_on=listed_on,
        )
        if enrolments is None:
            return {}

        if year < self._context.known.running.year:
            on = announce_correction_date(unit, self._context.period.starts_on)
        else:
            on = self._choose_unpaid_date(unit, paid_on)
        terms = self._load_terms(unit, year, on, listed_on)
        if enrolments.unannounced_refs:
            enrol(unit, terms, enrolments.unannounced_refs, with_household=False, is_announced=False)
        reasons = self._enrol_payers(unit, new_ids, paid_on, listed_on)
        if refs := enrolments.renewed_refs | self._findings.stated_refs:
            enrol(unit, terms, self._list_party_ids(year, refs, new_ids), with_household=False)

        ListRepricer(enrolments).save_changes(unit, new_ids)
        ListRepricer(enrolments).save_discounts(unit, new_ids)
        follow_record_changes(unit, year=year, approve=keep_protected, keeps_later_choices=keeps_later)
        if self._context.source.may_set_amounts and (enrolments.gives_discounts or enrolments.fixed_refs):
            self._recognise_family_discount(unit, new_ids)
        self._restore_later_choices(unit)
        return reasons

    def _choose_enrolment_date(self, paid_on: date) -> date | None:
        """Return the one day on which a club's list enrols known and new members: that of its first new payment.

        Returns None if each has a date of her own, as in a first list or in a list of orders.
        """
        if self._plan.enrolments is None or self._plan.orders or not self._context.is_club:
            return None
        if not any(map(is_saved_ref, self._plan.get_season(self._context.year).dues)):
            return None

        days = self._list_payment_dates((claim for claim, _amount in self._findings.new_payments), paid_on)
        return min(*days, self._context.today, self._context.period.ends_on)

    def _choose_unpaid_date(self, unit: WriteUnit, paid_on: date) -> date | None:
        """Return the day from which a club's renewing members owe if they have not paid: that of those who have."""
        claims = (claim for account in self._findings.accounts.values() for claim in account.claims)
        days = self._list_payment_dates(claims, paid_on)
        if not days or self._plan.orders or not self._context.is_club:
            return None

        starts_on = self._context.period.starts_on
        financial_year_start = load_financial_years(unit.session).find_start(starts_on)
        return max(min((day for day in days if day >= financial_year_start), default=starts_on), starts_on)

    def _list_payment_dates(self, claims: Iterable[ListedClaim], paid_on: date) -> list[date]:
        """List the days on which those of some payments that are for the list's season are recorded."""
        year = self._context.year
        dates = self._plan.choose_dates(paid_on)
        entries = (claim.entry for claim in claims if claim.entry.year == year)
        return [max(entry.received_on or dates[year], self._context.known.open_on) for entry in entries]

    def _load_terms(self, unit: WriteUnit, year: int, on: date | None, listed_on: date | None) -> SeasonTerms:
        terms = load_season_terms(unit.session, self._context.today, year, on)
        return replace(terms, listed_on=listed_on) if year == self._context.year else terms

    def _recognise_family_discount(self, unit: WriteUnit, new_ids: Mapping[int, int]) -> None:
        """Propose a family discount if the season has none, and convert the discounts that it explains."""
        listed_ids = {resolve_ref(ref, new_ids) for ref, line in self._plan.lines.items() if line.has_discount}
        discounts = ImportedDiscounts(unit, self._context.year, listed_ids)

        rule = self._plan.get_season(self._context.year).prices.family_discount
        if rule is None:
            rule = infer_family_discount(discounts.families, prefers_percent=self._writes_percentages)
            if rule is None:
                return
            self.proposed_family_discount = format_family_rule(rule, self._context.currency)
            if not self._context.answers.takes_family_discount:
                return
            discounts.adopt(rule)
        discounts.convert(rule)

    @property
    def _writes_percentages(self) -> bool:
        columns = self._context.itemised.find(ColumnRole.DISCOUNT, ColumnRole.DEDUCTION)
        rows = (self._context.headers, *(cells for _line, cells in self._context.source.table.rows))
        return any("%" in cell for cells in rows for index, cell in enumerate(cells) if index in columns)

    def _restore_later_choices(self, unit: WriteUnit) -> None:
        """Give back their records' choices to those who have renewed since the list's season."""
        if not self._context.known.later_choices:
            return
        for party_id, listed in load_later_record_choices(unit.session, self._context.year).items():
            choice = self._context.known.later_choices.get(party_id, listed)
            if choice != listed:
                load_latest_membership(unit, party_id).category_id = choice.category_id
                set_activities(unit, party_id, choice.activity_ids)
                set_discount(
                    unit, party_id, choice.discount, is_from_list=party_id in self._context.known.listed_discount_ids
                )
        mark_followed(unit)

    def _list_party_ids(self, year: int, refs: set[int], new_ids: Mapping[int, int]) -> set[int]:
        """Return whom to enrol for some references: all who share a new due, else only those who are listed."""
        listed = refs & self._plan.lines.keys()
        sharers = {ref for due in self._plan.get_season(year).list_dues(listed) if not due.states for ref in due.refs}
        return {resolve_ref(ref, new_ids) for ref in sharers | listed}

    def _enrol_payers(
        self, unit: WriteUnit, new_ids: Mapping[int, int], paid_on: date, listed_on: date | None
    ) -> dict[int, str]:
        reasons: dict[int, str] = {}
        listed = list(self._findings.accounts.values())
        for claim in self._findings.exemptions:
            refs = frozenset((claim.member.ref,))
            listed.append(ListedAccount(claim.entry.year, refs, is_household=False, price=ZERO, claims=[claim]))

        # An order enrols on its own day, whichever others its file holds; another payment, in its financial year.
        financial_years = load_financial_years(unit.session)
        dates = self._plan.choose_dates(paid_on)
        batches: dict[tuple[int, date], list[ListedAccount]] = defaultdict(list)
        for account in listed:
            first_on = min(claim.entry.received_on or dates[account.year] for claim in account.claims)
            if not self._plan.orders:
                first_on = financial_years.find_start(max(first_on, self._context.known.open_on))
            batches[account.year, first_on].append(account)

        for (year, _day), accounts in sorted(batches.items()):
            payers = self._list_party_ids(year, {ref for account in accounts for ref in account.refs}, new_ids)
            days = (claim.entry.received_on or dates[year] for account in accounts for claim in account.claims)
            terms = self._load_terms(unit, year, min(days), listed_on)
            claims = [claim for account in accounts for claim in account.claims] if self._plan.orders else []
            ordered_ids = {resolve_ref(claim.member.ref, new_ids) for claim in claims}
            plan = enrol(unit, terms, payers, with_household=False, is_from_payment=True, ordered_ids=ordered_ids)
            reasons |= {member.party_id: str(member.problem) for member in plan.left_out}
        return reasons
