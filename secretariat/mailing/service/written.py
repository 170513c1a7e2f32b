"""What the letters of every kind are read from, at one moment."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from secretariat.association import reads
from secretariat.association.actions import Actions
from secretariat.base.i18n import _
from secretariat.mailing.phrases.wordings import WordingKind
from secretariat.mailing.printing import LETTER
from secretariat.mailing.rows import Enclosure
from secretariat.mailing.service.annexes import bank_details, membership_card
from secretariat.members.rows import Reader
from secretariat.store.units import ReadUnit


class WritingActions(Actions):
    """Actions that make letters."""

    def _frame(
        self,
        unit: ReadUnit,
        kind: WordingKind,
        readers: Iterable[Reader],
        *,
        is_paper: bool = True,
        with_card: bool = False,
        with_bank: bool = False,
        annexes: Iterable[Enclosure] = (),
    ) -> dict[str, Any]:
        """What any ``WrittenLetters`` are made from: their text in force, who writes and who reads.

        One that is a paper to keep goes with its own e-mail, unless somebody unticks it; the membership card, the bank
        details and other ``annexes`` may be offered beside it.
        """
        stationery = reads.stationery(unit.session, self._today(unit), self._store.person)
        card = (membership_card(self._store, stationery.association, stationery.on),) if with_card else ()
        offered = (*annexes, *card, *(bank_details(stationery) if with_bank else ()))
        return {
            "wording": kind,
            "subject": reads.subject(unit.session, kind.name),
            "body": reads.wording(unit.session, kind.name),
            "enclosures": (Enclosure(key=LETTER, label=_(kind.label), is_on=is_paper), *offered),
            "stationery": stationery,
            "readers": {each.party_id: each for each in readers},
        }
