"""Compare what a list says about the newsletter with the stored consents. The later of two answers wins."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date

from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.features.member_import.rows import Difference
from secretariat.features.members.commands import NewConsent
from secretariat.features.members.rules.members import Purpose

NEWSLETTER_KEY = "newsletter"
"""Key of a line's ``NewsletterAnswer`` among the values of its draft."""


class NewsletterAnswer(Struct, frozen=True, kw_only=True):
    """Hold a refusal or a consent, with its date if the list gives one.

    ``other_party_ids`` are the other members and contacts who have the address that unsubscribed. A refusal
    ``is_implied`` by an empty cell. A consent without a date is not recorded, since members need none.
    """

    refuses: bool
    on: date | None = None
    is_implied: bool = False
    other_party_ids: tuple[int, ...] = ()

    def combine(self, other: NewsletterAnswer | None) -> NewsletterAnswer:
        """Return the later of two answers. A refusal wins unless both have a date, or it is only implied."""
        if other is not None and other.is_implied != self.is_implied:
            return other if self.is_implied else self

        return max(self, other or self, key=NewsletterAnswer._rank)

    def _rank(self) -> tuple[date, bool]:
        """Return a sort key in which an undated refusal comes last, and an undated consent first."""
        default = date.max if self.refuses else date.min
        return self.on or default, self.refuses

    @property
    def label(self) -> str:
        return _("Do not send the newsletter") if self.refuses else _("Send the newsletter")


class StoredNewsletterConsents:
    """Tell whether an imported answer changes anything, given the ``consents`` by party id.

    The members of ``outdated_ids`` are enrolled for a later season than the list's.
    """

    def __init__(self, consents: Mapping[int, Sequence[NewConsent]], outdated_ids: Collection[int]) -> None:
        self._consents = consents
        self._outdated_ids = outdated_ids

    def list_changed_parties(self, party_id: int, answer: NewsletterAnswer) -> list[int]:
        """Return the ids of the parties for whom an answer is new and later than their own."""
        return [id_ for id_ in (party_id, *answer.other_party_ids) if self._is_new(id_, answer)]

    def describe(self, party_id: int | None, answer: NewsletterAnswer | None) -> list[Difference]:
        """List the change that an answer makes, if it makes one. A ``party_id`` of None is a new member."""
        if answer is None or (party_id is not None and not self.list_changed_parties(party_id, answer)):
            return []
        return [Difference(label=_("Consents"), before="", after=answer.label)]

    def list_warnings(self, party_id: int, answer: NewsletterAnswer | None) -> list[str]:
        """List a warning if an answer is set aside because it is not known to be later than the party's own."""
        if answer is None or self.list_changed_parties(party_id, answer):
            return []
        agreed_on, refused_on = self._find_dates(party_id)
        if answer.refuses and agreed_on:
            return [_("The list says that the newsletter is refused, but it was accepted since.")]
        if not answer.refuses and refused_on and not agreed_on:
            return [_("The list says that the newsletter is accepted. The refusal on the record is kept.")]
        return []

    def _find_dates(self, party_id: int) -> tuple[date | None, date | None]:
        """Return the dates of a party's consent that still holds and of her last refusal, or None for each."""
        consents = [row for row in self._consents.get(party_id, ()) if row.purpose == Purpose.NEWSLETTER]
        agreed_on = max((row.given_on for row in consents if row.withdrawn_on is None), default=None)
        return agreed_on, max((row.withdrawn_on for row in consents if row.withdrawn_on), default=None)

    def _is_new(self, party_id: int, answer: NewsletterAnswer) -> bool:
        agreed_on, refused_on = self._find_dates(party_id)
        if not answer.refuses:
            return agreed_on is None and (answer.on or date.min) > (refused_on or date.min)
        if agreed_on is None:
            return refused_on is None
        if answer.is_implied or (answer.on is None and party_id in self._outdated_ids):
            return False
        # Somebody who subscribed again after a refusal is still marked in the old list.
        return answer.on >= agreed_on if answer.on else refused_on is None

    def list_new_consents(
        self, ref: int, answer: NewsletterAnswer, file_name: str, today: date
    ) -> list[tuple[int, NewConsent]]:
        """Return an answer with each party that it changes, and with the name of the list as its proof."""
        on = answer.on or today
        consent = NewConsent(
            purpose=Purpose.NEWSLETTER,
            wording=_("From the list “{file}”", file=file_name),
            given_on=on,
            withdrawn_on=on if answer.refuses else None,
        )
        return [(changed_ref, consent) for changed_ref in self.list_changed_parties(ref, answer)]
