"""Declare the letters of invoices and credit notes: their samples, and the checks made when they are sent."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.features.dues.mailing_kinds import find_dues_field_route
from secretariat.features.dues.queries.stale_letters import has_cancelled_invoice, has_due_or_payment_changed
from secretariat.features.dues.service.mailing_follow_up import on_calls_sent
from secretariat.features.invoices import FEATURE
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.invoices.templates import DUES_CREDIT_NOTE, DUES_INVOICE, PARTIAL_CREDIT_NOTE, get_template
from secretariat.features.mail.composer_hookspecs import LetterTemplate
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.hookspecs import MAILING_KINDS
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.mail.text.template_types import TemplateType

if TYPE_CHECKING:
    from secretariat.application import Application


def _iter_samples(app: Application, _template: TemplateType) -> Iterator[Correspondence]:
    """Yield the letters of the latest invoice and of the latest credit note of each kind, where there is one."""
    service = app.service(InvoicesService)
    latest = {get_template(row).name: row.id for row in service.invoices().rows}
    yield from (service.prepare_invoices([invoice_id]) for invoice_id in latest.values())


_declare = partial(LetterTemplate, group=N_("Dues"), iter_samples=_iter_samples, find_field_route=find_dues_field_route)
KINDS = (
    _declare(
        template=DUES_INVOICE,
        stale_checks={has_cancelled_invoice: StaleReason.OWED, has_due_or_payment_changed: StaleReason.OWED},
        on_sent=on_calls_sent,
    ),
    _declare(template=DUES_CREDIT_NOTE),
    _declare(template=PARTIAL_CREDIT_NOTE),
)
MAILING_KINDS.add(FEATURE, KINDS, order=21)
