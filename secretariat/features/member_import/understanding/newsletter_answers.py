"""Compare what a list says about the newsletter with the stored consents. The later of two answers wins."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Consent
from secretariat.features.members.mutations.consent_withdrawal import withdraw_party_consent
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
    """Tell whether an imported answer changes anything, and record it.

    The members of ``outdated_ids`` are enrolled for a later season than the list's.
    """

    def __init__(self, session: Session, outdated_ids: Collection[int]) -> None:
        self._outdated_ids = outdated_ids

        # By party, (given on, withdrawn on). A consent that still holds has no end.
        self._periods: defaultdict[int, list[tuple[date, date | None]]] = defaultdict(list)
        query = select(Consent.party_id, Consent.given_on, Consent.withdrawn_on)
        for party_id, given_on, withdrawn_on in session.execute(query.where(Consent.purpose == Purpose.NEWSLETTER)):
            self._periods[party_id].append((given_on, withdrawn_on))

    def list_changed_parties(self, party_id: int, answer: NewsletterAnswer) -> list[int]:
        """Return the ids of the parties for whom an answer is new and later than their own."""
        return [id_ for id_ in (party_id, *answer.other_party_ids) if self._is_new(id_, answer)]

    def has_later_consent(self, party_id: int, answer: NewsletterAnswer) -> bool:
        """Return whether a refusal is set aside because the party has agreed since."""
        periods = self._periods[party_id]
        return answer.refuses and any(end is None for _start, end in periods) and not self._is_new(party_id, answer)

    def has_later_refusal(self, party_id: int, answer: NewsletterAnswer) -> bool:
        """Return whether a consent is set aside because it is not known to be later than the party's refusal."""
        periods = self._periods[party_id]
        has_refused = bool(periods) and all(end is not None for _start, end in periods)
        return not answer.refuses and has_refused and not self._is_new(party_id, answer)

    def _is_new(self, party_id: int, answer: NewsletterAnswer) -> bool:
        periods = self._periods[party_id]
        agreed_on = max((start for start, end in periods if end is None), default=None)
        refused_on = max((end for _start, end in periods if end is not None), default=None)

        if not answer.refuses:
            return agreed_on is None and (answer.on or date.min) > (refused_on or date.min)
        if agreed_on is None:
            return refused_on is None
        if answer.is_implied or (answer.on is None and party_id in self._outdated_ids):
            return False
        # Somebody who subscribed again after a refusal is still marked in the old list.
        return answer.on >= agreed_on if answer.on else refused_on is None

    def record(self, unit: WriteUnit, party_id: int, answer: NewsletterAnswer, file_name: str, today: date) -> None:
        """Record an answer for the parties that it changes, with the name of the list as its proof."""
        wording = _("From the list “{file}”", file=file_name)
        on = answer.on or today
        for changed_id in self.list_changed_parties(party_id, answer):
            if answer.refuses:
                withdraw_party_consent(unit, changed_id, Purpose.NEWSLETTER, on, wording)
            else:
                unit.add(Consent(party_id=changed_id, purpose=Purpose.NEWSLETTER, wording=wording, given_on=on))
