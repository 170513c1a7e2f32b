"""Load the data common to all types of letters."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association import queries, template_queries
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.rows import Stationery
from secretariat.features.mail.correspondence import LETTER_KEY
from secretariat.features.mail.models import StoredMailAccount
from secretariat.features.mail.rows import Enclosure
from secretariat.features.mail.service.enclosures import build_bank_details_enclosure, build_card_enclosure
from secretariat.features.mail.text.template_types import TemplateType
from secretariat.features.members.rows import MemberAddressee


def fall_back_on_sending_address(unit: ReadUnit, stationery: Stationery) -> Stationery:
    """Give an association without an e-mail its latest sending address, for mail that must tell how to answer."""
    if stationery.association.email:
        return stationery
    address = unit.session.scalar(select(StoredMailAccount.address).order_by(StoredMailAccount.id.desc()).limit(1))
    return replace(stationery, association=replace(stationery.association, email=address or ""))


class LetterServiceBase(BaseService):
    """Base class of the services that prepare letters."""

    def _load_letter_fields(
        self,
        unit: ReadUnit,
        kind: TemplateType,
        readers: Iterable[MemberAddressee],
        *,
        attach_letter: bool = True,
        card_days: Mapping[int, date] | None = None,
        with_bank: bool = False,
        annexes: Iterable[Enclosure] = (),
    ) -> dict[str, Any]:
        """Load the common arguments of a ``LetterCorrespondence``: template, stationery and recipients.

        Args:
            attach_letter: Attach the letter's PDF to the e-mail by default.
            card_days: Offer the membership card as an enclosure; by party id, a day of the season that it is for.
            with_bank: Offer the bank details as an enclosure.
            annexes: Other enclosures to offer.
        """
        stationery = queries.load_stationery(unit.session, self._today(unit), self._store.person)
        optional_enclosures = list(annexes)
        if card_days is not None:
            card = build_card_enclosure(self._store, stationery.association, stationery.on, card_days)
            optional_enclosures.append(card)
        if with_bank:
            optional_enclosures.extend(build_bank_details_enclosure(stationery))

        return {
            "template": kind,
            "subject": template_queries.load_template_subject(unit.session, kind.name),
            "body": template_queries.load_template_body(unit.session, kind.name),
            "enclosures": (
                Enclosure(key=LETTER_KEY, label=_(kind.label), is_selected=attach_letter),
                *optional_enclosures,
            ),
            "stationery": stationery,
            "readers": {reader.party_id: reader for reader in readers},
        }
