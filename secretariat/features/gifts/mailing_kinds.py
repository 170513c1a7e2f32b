"""Declare the letter of tax receipts: its samples, and the check made when it is sent."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from sqlalchemy import select

from secretariat.core.i18n import N_
from secretariat.features.gifts import FEATURE
from secretariat.features.gifts.models import TaxReceipt
from secretariat.features.gifts.queries import load_receipt_rows
from secretariat.features.gifts.service import GiftsService
from secretariat.features.gifts.templates import TAX_RECEIPT
from secretariat.features.mail.composer_hookspecs import LetterTemplate
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.hookspecs import MAILING_KINDS
from secretariat.features.mail.models import Message
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.mail.text.template_types import TemplateType

if TYPE_CHECKING:
    from secretariat.application import Application


def _iter_samples(app: Application, _template: TemplateType) -> Iterator[Correspondence]:
    service = app.service(GiftsService)
    if receipts := service.receipts():
        yield service.prepare_receipts([receipts[-1].id])


def _has_void_receipt(outgoing: PendingMessage) -> bool:
    is_to_recipient = Message.party_id.in_(outgoing.party_ids) | (Message.address == outgoing.address)
    numbers = select(Message.paper).where(Message.mailing_id == outgoing.mailing.id, is_to_recipient)
    rows = load_receipt_rows(outgoing.session, TaxReceipt.number.in_(numbers))
    return any(row.cancelled_on or row.must_be_cancelled for row in rows)


KINDS = (
    LetterTemplate(
        template=TAX_RECEIPT,
        group=N_("Gifts"),
        iter_samples=_iter_samples,
        stale_checks={_has_void_receipt: StaleReason.TAX_RECEIPT},
    ),
)
MAILING_KINDS.add(FEATURE, KINDS, order=22)
