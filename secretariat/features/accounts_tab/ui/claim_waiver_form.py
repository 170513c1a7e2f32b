"""Enter the waiver of an expense claim."""

from __future__ import annotations

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.features.ledger.commands import (
    WaiveClaim,
)
from secretariat.features.ledger.rows.book import ReceivableRow
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.validated_form_grid import FormWidget


class ClaimWaiverForm(FormWidget):
    """Enter the date on which a volunteer gave up an expense claim, which decides the year of the gift."""

    def __init__(self, page: Page, claim: ReceivableRow) -> None:
        super().__init__(page.context, "claim_waiver", claim)
        self._claim = claim
        self._date = self.add_date("paid_on", _("Date"), page.context.today(), required=True, tense=DateTense.PAST)

    def build_command(self) -> WaiveClaim:
        return WaiveClaim(id=self._claim.id, version=self._claim.version, paid_on=self._date())
