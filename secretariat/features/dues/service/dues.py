"""Assemble the dues service from the actions on scales, campaigns and payments."""

from secretariat.features.dues.service.campaigns import CampaignActions
from secretariat.features.dues.service.collection import DueActions
from secretariat.features.dues.service.deposits import DepositSlipActions
from secretariat.features.dues.service.enrolments import EnrolmentActions
from secretariat.features.dues.service.payment_editing import PaymentEditActions
from secretariat.features.dues.service.payment_shares import PaymentShareActions
from secretariat.features.dues.service.payments import PaymentActions
from secretariat.features.dues.service.rates import RateActions
from secretariat.features.dues.service.refunds import RefundActions
from secretariat.features.dues.service.scales import ScaleActions
from secretariat.features.dues.service.waiting_lists import WaitingListActions


class DuesService(
    CampaignActions,
    DepositSlipActions,
    DueActions,
    EnrolmentActions,
    PaymentActions,
    PaymentEditActions,
    PaymentShareActions,
    RateActions,
    RefundActions,
    ScaleActions,
    WaitingListActions,
):
    """Call dues, record payments and manage scales; each public method is one action or one query."""
