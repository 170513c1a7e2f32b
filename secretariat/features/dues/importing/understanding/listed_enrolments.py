"""Work out what an imported member list does to the enrolments of its season."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.features.dues.importing.understanding.listed_season import ListedDue, ListedSeason
from secretariat.features.dues.importing.understanding.missing_choices import hash_kept_enrolment
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.hookspecs import ListedMember
from secretariat.features.member_import.imported_value_hashes import hash_imported_value
from secretariat.features.member_import.member_refs import is_saved_ref, is_unsaved_ref
from secretariat.features.member_import.rows import Difference, ImportAnswers, LoweredDue
from secretariat.features.members.text import format_discount_size


class ListedEnrolments:
    """Decide which dues of a season take the amounts of a list, and which stay as they are.

    ``amounts`` gives by reference the amounts due on a member's lines.
    """

    def __init__(self, season: ListedSeason, amounts: Mapping[int, Sequence[Decimal]], answers: ImportAnswers) -> None:
        self.season = season
        self._amounts = amounts
        self._answers = answers
        self._label = pgettext("column", "Dues {year}", year=season.terms.label)
        self.accepted: list[ListedDue] = []
        self._asked_refs: set[int] = set()
        self.dropping: list[ListedDue] = []  # the user is asked about them at the end

        self.warnings: dict[int, list[str]] = defaultdict(list)
        self.protected_changes: list[str] = []
        self.lowered_dues: dict[tuple[int, int], LoweredDue] = {}  # by (starting year, reference of the line)
        self.unlowered_refs: set[int] = set()
        self.kept_refs: set[int] = set()
        self.kept_positions: set[int] = set()
        self.kept_hashes: dict[int, tuple[str]] = {}  # by position, for the import that will be allowed to change them
        self.renewed_refs: set[int] = set()
        # The members whose records already have what the list gives, so that their enrolments have no edit to follow.
        self.ahead_refs: set[int] = set()
        # The known members who join a household's due that is to stay as it is.
        self.unannounced_refs: set[int] = set()

        for due in season.list_dues(season.lines):
            self._plan(due)

    def _format(self, amount: Decimal | None) -> str:
        return format_money(amount or ZERO, self.season.prices.currency)

    def _plan(self, due: ListedDue) -> None:
        lines = [self.season.lines[ref] for ref in due.refs if ref in self.season.lines]
        has_edit = due.total != due.before  # before any amount of the list is imposed
        amount = self.season.reconcile_amounts(due, self._amounts)
        if amount is not None:
            self._plan_differing_amount(due, lines, amount)
        elif due.total is None and lines[0].ref in self._amounts and self.season.terms.scale_id is None:
            self.warnings[lines[0].position].append(_("This person’s rate has no amount."))

        is_stated = due.listed_price is not None or not self._amounts.keys().isdisjoint(due.refs)
        if is_stated and self.season.prices.family_discount is not None:
            due.members = [replace(member, is_family_reduction_fixed=True) for member in due.members]

        names = format_list([member.name for member in due.members])
        before = self._get_current_total(due)
        if self._drops_classes(due, is_amount_explained=amount is None):
            is_accepted = False
            self.dropping.append(due)
            self.unlowered_refs.update(due.refs)
            warning = _(
                "An activity of {name} is no longer on the list. The due stays {amount} until you decide.",
                name=names,
                amount=self._format(due.before),
            )
            self.warnings[lines[0].position].append(warning)
        elif due.needs_approval and not self._is_approved(due):
            self.protected_changes.append(self._format_change(names, due.before, due.total))
            is_accepted = bool(self._answers.changes_protected_dues)
            if not is_accepted:
                self._warn_of_kept_amount(lines[0], due.total, due.before)
        elif due.total is not None and due.total < before:
            is_accepted = self._may_lower(lines[0], names, before, due.total)
            if not is_accepted:
                self.unlowered_refs.update(due.refs)
        else:
            is_accepted = True

        if is_accepted:
            self.accepted.append(due)
            return
        if has_edit:
            self._mark_kept_enrolments(due)
        due.total = due.before
        self.kept_refs.update(due.refs)

    def _drops_classes(self, due: ListedDue, *, is_amount_explained: bool) -> bool:
        """Return whether the list takes a class from a pupil during its season, without saying what she then owes."""
        terms = self.season.terms
        has_amount = is_amount_explained and not self._amounts.keys().isdisjoint(due.refs)
        if has_amount or due.listed_price is not None or not terms.starts_on <= terms.today <= terms.ends_on:
            return False

        enrolled = self.season.enrolled
        pupils = [member for member in due.members if member.party_id in enrolled]
        return any(enrolled[member.party_id].activities.keys() - member.activities.keys() for member in pupils)

    def _may_lower(self, line: ListedMember, names: str, before: Decimal, after: Decimal) -> bool:
        """Add an existing due that the list lowers to the question about them, and return the answer."""
        self._ask_to_lower(self.season.terms.year, line.ref, names, before, after)
        if not self._answers.lowers_dues:
            self._warn_of_kept_amount(line, after, before)
        return bool(self._answers.lowers_dues)

    def may_waive(self, line: ListedMember, year: int, amount: Decimal) -> bool:
        """Add an existing due that a line exempts to the question about lowered dues, and return the answer."""
        self._ask_to_lower(year, line.ref, line.name, amount, ZERO)
        return bool(self._answers.lowers_dues)

    def _ask_to_lower(self, year: int, ref: int, names: str, before: Decimal, after: Decimal) -> None:
        self.lowered_dues[year, ref] = LoweredDue(text=self._format_change(names, before, after), amount=before - after)

    def _format_change(self, names: str, before: Decimal, after: Decimal | None) -> str:
        return _(
            "{name}: {after} instead of {before}", name=names, after=self._format(after), before=self._format(before)
        )

    def _get_current_total(self, due: ListedDue) -> Decimal:
        """Return the amount that the user sees for a due before the import."""
        return due.before

    def _mark_kept_enrolments(self, due: ListedDue) -> None:
        """Mark the enrolments that do not follow their lines."""
        for member in due.members:
            line = self.season.lines.get(member.party_id)
            enrolled = self.season.enrolled.get(member.party_id)
            if line is None or enrolled is None:
                continue
            self.kept_positions.add(line.position)
            if member.party_id not in self._refused_refs:
                self.kept_hashes[line.position] = (hash_kept_enrolment(self.season.terms.year, enrolled),)

    def _is_approved(self, due: ListedDue) -> bool:
        """Return whether a protected due changes without a question."""
        return due.only_adds_new_members

    def get_change_date(self, due: ListedDue) -> date | None:
        """Return the date from which a due changes, if the list gives one."""
        return None

    def _plan_differing_amount(self, due: ListedDue, lines: Sequence[ListedMember], amount: Decimal) -> None:
        """Give a due the amount of the list, or warn that it keeps its own."""
        # The amount of a household that is only proposed is not that of any one of its members.
        is_for_proposed_household = not all(self.season.is_shared_by(due, line.rate_sharers) for line in lines)
        if is_for_proposed_household:
            self.kept_refs.update(due.refs)

        if not is_for_proposed_household and self._has_new_amount(lines):
            parts = {ref: sum(self._amounts.get(ref, ()), ZERO) for ref in due.refs}
            self.season.impose_amount(due, amount, parts)
        else:
            self._warn_of_kept_amount(lines[0], amount, due.total)

    def _has_new_amount(self, lines: Sequence[ListedMember]) -> bool:
        # An amount that was imported before, and differs now, was changed by hand since.
        for line in lines:
            for amount in self._amounts.get(line.ref, ()):
                if line.ref not in self.season.enrolled:
                    return True
                if hash_imported_value("due", self.season.terms.year, amount) not in line.imported_hashes:
                    return True
        return False

    def _warn_of_kept_amount(self, line: ListedMember, listed: Decimal | None, kept: Decimal | None) -> None:
        self.warnings[line.position].append(
            _(
                "The {season} due of {name} stays at {kept}. With this list it would be {listed}.",
                season=self.season.terms.label,
                name=line.name,
                kept=self._format(kept),
                listed=self._format(listed),
            )
        )

    def choose_members(self, asked_refs: Collection[int], payer_refs: Collection[int], *, requests_dues: bool) -> None:
        """Enrol the payers and, once the season's dues are asked for, the new members and those of ``asked_refs``.

        With ``requests_dues``, the list itself asks for them, even before they are called.
        """
        season = self.season
        refs = {*season.enrolled, *payer_refs}
        if requests_dues or season.terms.last_day_to_pay is not None:
            self.renewed_refs = {ref for ref in asked_refs if ref in season.dues and ref not in season.enrolled}
            refs |= self.renewed_refs | {ref for ref in season.lines if is_unsaved_ref(ref)}
            self._asked_refs = refs

        joining_refs = (refs & self.kept_refs) - season.enrolled.keys()
        self.unannounced_refs = {ref for ref in joining_refs if is_saved_ref(ref) and season.dues[ref].states}
        self.accepted = [due for due in self.accepted if due.total is not None and refs.intersection(due.refs)]

    @property
    def growing_household_refs(self) -> set[int]:
        """Return the known members who renew, and whose new due will also be that of a new member."""
        dues = [due for due in self.accepted if not due.states and any(map(is_unsaved_ref, due.refs))]
        return {ref for due in dues for ref in due.refs if is_saved_ref(ref)} & self._asked_refs

    @property
    def accepted_refs(self) -> set[int]:
        return {ref for due in self.accepted for ref in due.refs} - self.kept_refs

    @property
    def _refused_refs(self) -> set[int]:
        """Return the members whose dues the user chose not to lower. The same list does not ask again."""
        return self.unlowered_refs if self._answers.lowers_dues is False else set()

    @property
    def decided_refs(self) -> set[int]:
        return self.accepted_refs | self._refused_refs

    @property
    def first_date(self) -> date:
        """Return the date before which the list changes no due; ``date.min`` if it gives none."""
        return min((self.get_change_date(due) or date.min for due in self.accepted), default=date.min)

    @property
    def fixed_refs(self) -> set[int]:
        """Return the members whose family reduction the list decides."""
        return {member.party_id for due in self.accepted for member in due.members if member.is_family_reduction_fixed}

    @property
    def gives_discounts(self) -> bool:
        """Return whether the list gives a new discount, by an amount or by a column of its own."""
        if any(line.discount for line in self.season.lines.values()):
            return True
        return any(member.discount for due in self.accepted if due.listed_price is not None for member in due.members)

    def describe(self) -> dict[int, Difference]:
        """Return by position of a line the due that it creates or changes."""
        differences = {}
        for due in self.accepted:
            for member in due.members:
                line = self.season.lines.get(member.party_id)
                if line is None:
                    continue
                is_new = not due.states and member.party_id not in self.season.enrolled
                if is_new or due.total != due.before or member.party_id in self.renewed_refs:
                    before = self._format(due.before) if due.states else ""
                    after = self._describe_total(due)
                    differences[line.position] = Difference(label=self._label, before=before, after=after)

        # Even if the records already have the list's activities, there is a question to ask.
        for due in self.dropping:
            for line in filter(None, map(self.season.lines.get, due.refs)):
                before = self._format(due.before)
                differences[line.position] = Difference(label=self._label, before=before, after=_("to be chosen"))
        return differences

    def _describe_total(self, due: ListedDue) -> str:
        text = _("{amount} asked", amount=self._format(due.total))
        if len(due.members) > 1:
            text = _("{amount} asked of the household", amount=self._format(due.total))

        holder = due.members[0]
        if holder.surcharge < 0:
            return text
        if holder.surcharge:
            return _("{asked} ({amount} above the price)", asked=text, amount=self._format(holder.surcharge))
        if holder.discount is not None:
            size = format_discount_size(holder.discount, self.season.prices.currency)
            return _("{asked} ({discount} off)", asked=text, discount=size)
        if holder.family_reduction:
            return _("{asked} ({discount} off)", asked=text, discount=self._format(holder.family_reduction))
        return text
