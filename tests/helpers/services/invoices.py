"""Issue invoices for dues."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.features.association.commands import UpdateAssociation
from secretariat.features.association.rules import Territory
from secretariat.features.dues.mailing_kinds import KINDS as DUES_KINDS
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.mailing_kinds import KINDS as INVOICE_KINDS
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.mail.composer_hookspecs import LetterTemplate

SIRET = "75143787200029"


def settle(app: Application, territory: Territory = Territory.METROPOLE, **settings: str) -> None:
    """Update the association's territory and settings."""
    version = app.association.detail().version
    app.association.update_association(UpdateAssociation(version=version, territory=territory, **settings))


def due_of(app: Application, party_id: int) -> DueRow:
    return app.dues.member_dues(party_id)[0]


def issue(app: Application, *party_ids: int, taxation: Taxation = Taxation.OUTSIDE, **more: str) -> tuple[int, ...]:
    """Invoice the latest due of each member, and return the ids of the invoices."""
    due_ids = tuple(due_of(app, party_id).id for party_id in party_ids)
    return app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=due_ids, taxation=taxation, **more))


BILLING_TEMPLATES = [kind.template for kind in (*DUES_KINDS, *INVOICE_KINDS) if isinstance(kind, LetterTemplate)]
