"""Say for the preview what an import does with each line."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial

from secretariat.core.i18n import _, for_screen
from secretariat.core.member_kind import MemberKind
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.rows import Difference, ImportLine, LineStatus, MemberImportAction
from secretariat.features.member_import.understanding.match_evidence import iter_match_evidence
from secretariat.features.member_import.understanding.matches import format_postcode_and_city
from secretariat.features.member_import.understanding.member_changes import MemberChanges
from secretariat.features.members.fields.importable_fields import BY_KEY


class ImportLineReporter:
    """Describe drafts by their index.

    ``describe_others`` gives the differences that ``changes`` does not hold. ``keeps_enrolment`` tells whether a line's
    rate, activities and discount only hold from the next season. ``get_payments`` gives a line's own changes of money.
    """

    def __init__(
        self,
        changes: MemberChanges,
        describe_others: Callable[[int], Sequence[Difference]],
        keeps_enrolment: Callable[[int], bool],
        get_payments: Callable[[int], Sequence[Difference]],
    ) -> None:
        self._keeps_enrolment = keeps_enrolment
        self._changes = changes
        self._describe_others = describe_others
        self._matched = changes.matched
        self._matches = changes.matched.matches
        self._lines = changes.matched.lines
        self._drafts = self._lines.drafts
        self._get_payments = get_payments

        self._lists_payments = self._lines.mapping.kind is ListKind.PAYMENTS
        self._further = self._lines.repeats if self._lists_payments else {}
        self._further_counts: Counter[int] = Counter()  # of their differences, by the member's first line
        for index, first in self._further.items():
            self._further_counts[first] += len(get_payments(index))

        candidate_ids = {doubt.candidate.party_id for doubt in self._matches.doubts.values()}
        self._candidates = {row.id: row for row in self._matched.parsed.known.identities if row.id in candidate_ids}

    def count_statuses(self) -> Counter[LineStatus]:
        handled = {index for index, draft in enumerate(self._drafts) if draft.reasons}
        handled |= self._matches.doubts.keys() | self._matches.party_ids.keys() | self._matches.folded
        counts = Counter(map(self._get_status, sorted(handled)))
        if rest := len(self._drafts) - len(handled):
            counts[LineStatus.NEW] += rest
        return counts

    def _get_status(self, index: int) -> LineStatus:
        if self._drafts[index].reasons:
            return LineStatus.REFUSED
        if index in self._matches.doubts:
            return LineStatus.DOUBTFUL
        if index in self._further:
            return LineStatus.CHANGED if self._get_payments(index) else LineStatus.UNCHANGED
        if index not in self._matches.party_ids and index not in self._matches.folded:
            return LineStatus.NEW
        return LineStatus.CHANGED if index in self._changes.changed_values else LineStatus.UNCHANGED

    def build_line(self, index: int) -> ImportLine:
        draft = self._drafts[index]
        doubt = self._matches.doubts.get(index)
        change = self._changes.updates.get(index)
        prefers_file = self._matched.prefers_file(index)
        warnings = draft.warnings
        if index in self._lines.party_ids:
            warnings = tuple(change.warnings) if change else ()

        candidate = doubt.candidate if doubt else None
        if candidate and candidate.party_id is not None:
            stored = self._candidates[candidate.party_id]._asdict()
            candidate = replace(candidate, evidence=tuple(iter_match_evidence(draft.values, stored)))

        is_undecided = index not in self._matches.repeated and self._matched.get_choice(index) is None
        return ImportLine(
            line=draft.line,
            name=draft.name or next((contact.name for contact in draft.values.get("contacts", ())), ""),
            place=format_postcode_and_city(draft.values),
            status=self._get_status(index),
            reasons=draft.reasons if doubt is None else (doubt.reason,),
            warnings=warnings,
            compare=partial(self._list_differences, index),
            duplicate=candidate,
            choice=MemberImportAction.MERGE if prefers_file else self._matched.resolve_action(index),
            handling=draft.handling,
            needs_choice=doubt is not None and is_undecided,
            is_held=prefers_file or bool(change and change.is_held and doubt is None),
            may_be_member=draft.may_be_member,
            is_second=draft.is_second,
            is_payment=self._lists_payments and bool(self._get_payments(index)),
            is_further=index in self._further,
        )

    def _list_differences(self, index: int) -> Sequence[Difference]:
        if index in self._further:
            return for_screen(list(self._get_payments(index)))

        differences = []
        if index not in self._lines.party_ids:
            differences = self._changes.describe_new(index)
        elif index in self._changes.changed_values:
            differences = self._changes.updates[index].differences
        differences = [*differences, *self._describe_others(index)]
        if count := self._further_counts[index]:  # the member's payments come last, in the order of her lines
            differences = differences[:-count]
        # Those that were worked out while the list was being saved are in the language of the documents.
        differences = for_screen(differences)

        if self._matched.parsed.command.source.member_kind is MemberKind.PERSONS:
            rate = (BY_KEY["category"].label, self._drafts[index].values.get("category"))
            differences = [
                replace(entry, label=_("Rate")) if (entry.label, entry.after) == rate else entry
                for entry in differences
            ]

        labels = (BY_KEY["category"].label, _("Rate"), _("Activities"), _("Discount"))
        if self._lines.party_ids.get(index) in self._lines.outdated_ids:
            # These are for the enrolment of the list's season, and replace nothing.
            return [replace(entry, before="") if entry.label in labels else entry for entry in differences]
        if self._keeps_enrolment(index):
            return [entry.postpone() if entry.label in labels else entry for entry in differences]
        return differences
