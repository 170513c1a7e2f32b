"""Compare what a list says about image rights with the stored consents. In doubt, the refusal wins."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date

from secretariat.core.i18n import _, for_document
from secretariat.core.structs import Struct
from secretariat.features.member_import.rows import Difference
from secretariat.features.members.commands import NewConsent
from secretariat.features.members.rules.members import Purpose
from secretariat.features.members.text import format_image_answer

IMAGE_KEY = "image_answer"
"""Key of a line's ``ImageAnswer`` among the values of its draft."""


class ImageAnswer(Struct, frozen=True, kw_only=True):
    """Hold an answer, the title of its column and, if the cell is a date, the day of the consent.

    ``is_implied`` marks the refusal that an empty cell means among ticks. It yields to any real answer.
    """

    accepts: bool
    question: str
    on: date | None = None
    is_implied: bool = False

    def combine(self, other: ImageAnswer | None) -> ImageAnswer:
        """Return the one that counts of two answers of a list: the refusal, if there is one."""
        if other is None:
            return self
        if other.question == self.question and other.is_implied != self.is_implied:
            return other if self.is_implied else self  # a member with several lines is ticked on one
        return self if other.accepts else other


class StoredImageConsents:
    """Tell whether an imported answer changes the ``consents``, given by party id. None stands for a new member.

    The members of ``outdated_ids`` keep their answer, since they are enrolled for a later season than the list's.
    """

    def __init__(
        self, consents: Mapping[int, Sequence[NewConsent]], outdated_ids: Collection[int], *, was_imported: bool
    ) -> None:
        self._outdated_ids = outdated_ids
        self._was_imported = was_imported
        self._implied_wording = for_document(_("Box not ticked in an imported list"))

        self._accepts: dict[int, bool] = {}
        self._refused_on: dict[int, date] = {}
        for party_id, rows in consents.items():
            for row in (row for row in rows if row.purpose == Purpose.IMAGE):
                self._accepts[party_id] = self._accepts.get(party_id, False) or row.withdrawn_on is None
                if row.withdrawn_on and row.wording != self._implied_wording:
                    self._refused_on[party_id] = max(row.withdrawn_on, self._refused_on.get(party_id, date.min))

    def describe(self, party_id: int | None, answer: ImageAnswer | None) -> list[Difference]:
        """List the change that an answer makes, if it makes one."""
        if answer is None or (party_id is not None and not self._changes_record(party_id, answer)):
            return []
        before = format_image_answer(not answer.accepts) if party_id in self._accepts else ""
        return [Difference(label=_("Image rights"), before=before, after=format_image_answer(answer.accepts))]

    def list_warnings(self, party_id: int, answer: ImageAnswer | None) -> list[str]:
        """List a warning if the record says the opposite of the list and is kept."""
        if answer is None or self._accepts.get(party_id) == answer.accepts or self._changes_record(party_id, answer):
            return []
        kept = format_image_answer(not answer.accepts)
        return [_("The record keeps “{answer}”, although the list says the opposite. Edit it if needed.", answer=kept)]

    def list_new_consents(
        self, ref: int, answer: ImageAnswer, file_name: str, today: date
    ) -> list[tuple[int, NewConsent]]:
        """Return an answer that changes something, with the list's name and question as its proof."""
        if not self._changes_record(ref, answer):
            return []

        wording = _("{field}: {value}", field=_("From the list “{file}”", file=file_name), value=answer.question)
        consent = NewConsent(
            purpose=Purpose.IMAGE,
            wording=self._implied_wording if answer.is_implied else wording,
            given_on=answer.on or today if answer.accepts else today,
            withdrawn_on=None if answer.accepts else today,
            is_undated=answer.accepts and answer.on is None,
        )
        return [(ref, consent)]

    def _changes_record(self, party_id: int, answer: ImageAnswer) -> bool:
        if self._accepts.get(party_id) == answer.accepts:
            return False

        if answer.is_implied or party_id in self._outdated_ids:
            return party_id not in self._accepts

        refused_on = self._refused_on.get(party_id)
        if refused_on is None:
            return True
        if answer.accepts:
            return answer.on is not None and answer.on > refused_on
        # She has agreed since a refusal, which a list that was already imported only repeats.
        return not self._was_imported
