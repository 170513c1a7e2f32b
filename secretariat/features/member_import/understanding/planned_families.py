"""Work out the families that an import makes (docs/design/imports.md#members)."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from itertools import pairwise

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.core.text_normalization import name_key
from secretariat.features.member_import.member_refs import is_saved_ref
from secretariat.features.member_import.rows import Difference
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.members.rules.families import PersonGroups, Resident


class PlannedFamilies:
    """Hold the families before and after an import. ``persons`` and the list's ``drafts`` are by reference."""

    def __init__(
        self,
        households: Iterable[Sequence[int]],
        persons: Mapping[int, Resident],
        drafts: Mapping[int, MemberImportDraft],
    ) -> None:
        self._persons = persons
        self._drafts = drafts
        self._existing = PersonGroups(households)

        self.stated: list[Sequence[int]] = []  # the families that the list gives
        self.leaving_ids: set[int] = set()
        self.accepted = PersonGroups()  # the families as they will be saved
        self._probable = PersonGroups()  # with those that the user keeps apart, whose money the list may still mix

    def move_out(self, child_id: int, former_guardian_id: int) -> None:
        """Take a child out of her family if her former guardian is in it."""
        if former_guardian_id in self._existing.get(child_id):
            self.leaving_ids.add(child_id)

    def guess(
        self, links: Iterable[Sequence[int]], new_wards: Collection[int], exported_refs: Collection[int]
    ) -> list[frozenset[int]]:
        """Accept the ``stated`` families, and return those of the list's persons once the newcomers are placed.

        A guess never joins two families that the records or the list keep apart: the user may have split them.

        Args:
            links: The persons who are one family, the surest first.
            new_wards: The children whom the list gives a guardian. One without a family counts as a newcomer.
            exported_refs: The persons of our own export, which states their families.
        """
        groups = [*(group - self.leaving_ids for group in self._existing.list_groups()), *self.stated]
        self.accepted = PersonGroups(groups)
        self._probable = PersonGroups(groups)
        guessed = PersonGroups(groups)

        settled_refs = set(filter(is_saved_ref, self._persons)) - self.leaving_ids
        settled_refs -= {ref for ref in new_wards if len(self._existing.get(ref)) == 1}
        settled_refs.update(exported_refs, *self.stated)

        for refs in links:
            if not all(ref in exported_refs for ref in refs):
                self._probable.join(refs)
            settled = [ref for ref in refs if not settled_refs.isdisjoint(guessed.get(ref))]
            guessed.join(set(refs).difference(settled[1:]))
        return [group for group in guessed.list_groups() if not group.isdisjoint(self._drafts)]

    def join(self, refs: Sequence[int]) -> None:
        """Make one family of some persons, as the user asks once the others are guessed."""
        self.accepted.join(refs)
        self._probable.join(refs)

    def get_household_rate(self, ref: int) -> str:
        """Return the key of a person's rate if it is owed once by a household, else an empty string."""
        return self._persons[ref].household_rate if ref in self._persons else ""

    def list_rate_sharers(self, ref: int) -> frozenset[int]:
        """Return the persons who owe one household rate together with a person, that person included.

        A family that the user keeps apart counts, so that a payment written on two lines is never doubled.
        """
        rate = self.get_household_rate(ref)
        if not rate:
            return frozenset((ref,))

        housemates = [other for other in self._probable.get(ref) if other in self._persons]
        sharers = [other for other in housemates if self._persons[other].household_rate == rate]
        return frozenset((ref, *sharers))

    def group_relatives(self) -> PersonGroups:
        """Group those who may pay for each other: families and, without addresses, namesakes on adjacent lines."""
        groups = PersonGroups(self._probable.list_groups())
        persons = [self._persons[ref] for ref in sorted(self._drafts, key=lambda ref: self._drafts[ref].line)]
        for above, below in pairwise(persons):
            live_apart = above.street and below.street  # at one address, they are a household already
            if name_key(above.last_name) == name_key(below.last_name) and not live_apart:
                groups.join((above.ref, below.ref))
        return groups

    def get_new_household(self, ref: int) -> frozenset[int]:
        """Return the persons of a person's household if the import changes it; else an empty set."""
        group = self.accepted.get(ref)
        return frozenset() if group == self._existing.get(ref) else group

    def describe(self, ref: int) -> list[Difference]:
        """Return the change to a person's family, if any, for the preview."""
        before = self._format_relatives(ref, self._existing)
        after = self._format_relatives(ref, self.accepted)
        return [] if after == before else [Difference(label=_("Household"), before=before, after=after)]

    def _format_relatives(self, ref: int, families: PersonGroups) -> str:
        others = [other for other in families.get(ref) if other != ref and other in self._persons]
        # A guardian who joins is there twice, as a record and as a line.
        names = {self._persons[other].name for other in others}
        return format_list(sorted(names)) if names else ""

    def list_changed(self) -> list[frozenset[int]]:
        """Return the accepted families that differ from the stored ones."""
        return [group for group in self.accepted.list_groups() if group != self._existing.get(min(group))]
