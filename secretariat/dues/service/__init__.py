"""The actions of dues: scales, campaigns, invoices, payments."""

from secretariat.dues.service.assigning import AssigningActions
from secretariat.dues.service.campaigns import CampaignActions
from secretariat.dues.service.headcounts import HeadcountActions
from secretariat.dues.service.invoices import INVOICES_COUNTER, InvoiceActions, keep_numbered
from secretariat.dues.service.refunds import RefundActions
from secretariat.dues.service.scales import ScaleActions
from secretariat.dues.service.single import DueActions
from secretariat.store.undo import UndoLog


class DuesService(
    CampaignActions, DueActions, HeadcountActions, InvoiceActions, RefundActions, AssigningActions, ScaleActions
):
    """Calls dues, receives payments and keeps scales; each public method is one action or one read."""

    def register_counters(self, log: UndoLog) -> None:
        """What has a number is never erased: undoing cancels a payment, and credits an invoice."""
        super().register_counters(log)
        log.register(INVOICES_COUNTER, self._counter_invoices)
        log.guard(keep_numbered)
