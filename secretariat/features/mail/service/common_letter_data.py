"""Load the data common to all types of letters."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from secretariat.core.i18n import _
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association import queries
from secretariat.features.association.base_service import BaseService
from secretariat.features.mail.correspondence import LETTER
from secretariat.features.mail.rows import Enclosure
from secretariat.features.mail.service.optional_attachment_builders import (
    build_bank_details_enclosure,
    build_card_enclosure,
)
from secretariat.features.mail.text.template_engine import TemplateType
from secretariat.features.members.rows import MemberAddressee


class LetterServiceBase(BaseService):
    """Base class of the services that prepare letters."""

    def _load_letter_fields(
        self,
        unit: ReadUnit,
        kind: TemplateType,
        readers: Iterable[MemberAddressee],
        *,
        attach_letter: bool = True,
        with_card: bool = False,
        with_bank: bool = False,
        annexes: Iterable[Enclosure] = (),
    ) -> dict[str, Any]:
        """Load the common arguments of a ``LetterCorrespondence``: template, stationery and recipients.

        Args:
            attach_letter: Attach the letter's PDF to the e-mail by default.
            with_card: Offer the membership card as an enclosure.
            with_bank: Offer the bank details as an enclosure.
            annexes: Other enclosures to offer.
        """
        stationery = queries.load_stationery(unit.session, self._today(unit), self._store.person)
        card = (build_card_enclosure(self._store, stationery.association, stationery.on),) if with_card else ()
        enclosures = (*annexes, *card, *(build_bank_details_enclosure(stationery) if with_bank else ()))
        return {
            "template": kind,
            "subject": queries.load_template_subject(unit.session, kind.name),
            "body": queries.load_template_body(unit.session, kind.name),
            "enclosures": (Enclosure(key=LETTER, label=_(kind.label), is_selected=attach_letter), *enclosures),
            "stationery": stationery,
            "readers": {reader.party_id: reader for reader in readers},
        }
