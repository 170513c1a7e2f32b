"""Define the routes to the screens of the dues feature."""

from __future__ import annotations

from dataclasses import replace

from secretariat.core.roles import Permission
from secretariat.core.routes import DuesRoute, PaymentsRoute, WindowRoute
from secretariat.features.mail.routes import ComposerRoute


class MemberDuesRoute(DuesRoute, frozen=True):
    """Show the dues of one member."""

    party_id: int


class NewDepositSlipRoute(DuesRoute, frozen=True):
    """Prepare a deposit slip for the undeposited cheques."""


class LateDuesRoute(DuesRoute, frozen=True):
    """List the unpaid dues of all years."""


class RenewalsRoute(DuesRoute, frozen=True):
    """List the members who are « À renouveler » for the running season."""


class NewCampaignRoute(DuesRoute, frozen=True):
    """Preview the next year's call for dues."""

    permission = Permission.MONEY


class CallMissingDuesRoute(DuesRoute, frozen=True):
    """Call dues from the members that the campaign left out."""

    permission = Permission.MONEY


class DuesScalesRoute(DuesRoute, frozen=True):
    """Show the dues scales."""


class CampaignYearRoute(DuesRoute, frozen=True):
    """Show the dues campaign of the season that starts in ``year``."""

    year: int


class PaymentRoute(PaymentsRoute, frozen=True):
    """List all payments with one selected, without offering to cancel it."""


class SlipPaymentsRoute(PaymentsRoute, frozen=True):
    """List the cheques of the deposit slip that has a number."""

    number: str = ""


class BouncedPaymentRoute(PaymentsRoute, frozen=True):
    """Record that a payment came back unpaid, with its date and the bank's fee."""

    permission = Permission.MONEY


class StrandedAdvanceRoute(PaymentsRoute, frozen=True):
    """Offer to pay with a payment's advance what it left unpaid for a relative."""

    permission = Permission.MONEY


class CollectReceivableRoute(DuesRoute, frozen=True):
    """Enter a payment for one receivable, such as a place or a sale."""

    permission = Permission.MONEY

    receivable_id: int


class SendDuesCallRoute(ComposerRoute, frozen=True):
    """Compose the call for the dues of the season that starts in ``year``, by default to all members."""

    permission = Permission.MONEY

    year: int
    party_ids: tuple[int, ...] = ()

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.party_ids


class RequestHeadcountsRoute(ComposerRoute, frozen=True):
    """Compose the letter that asks members for their headcount."""

    permission = Permission.MONEY


class SendRemindersRoute(ComposerRoute, frozen=True):
    """Compose reminders, by default to all late members."""

    permission = Permission.MONEY

    party_ids: tuple[int, ...] = ()

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.party_ids


class SendFormalNoticeRoute(SendRemindersRoute, frozen=True):
    """Compose the formal notice to members that were already reminded."""


class SendReceivableRemindersRoute(ComposerRoute, frozen=True):
    """Compose reminders for places, sales and other receivables but dues; by default for all that are late."""

    permission = Permission.MONEY

    receivable_ids: tuple[int, ...] = ()

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.receivable_ids


class SendReceivableReceiptsRoute(ComposerRoute, frozen=True):
    """Compose the receipts for the payments that went to receivables."""

    permission = Permission.MONEY

    receivable_ids: tuple[int, ...]

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.receivable_ids


class SendReceiptsRoute(ComposerRoute, frozen=True):
    """Compose the receipts for payments."""

    permission = Permission.MONEY

    payment_ids: tuple[int, ...]

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.payment_ids


class SendDuesCertificatesRoute(ComposerRoute, frozen=True):
    """Compose the certificates of the season that starts in ``year``, by default for all members that paid."""

    year: int
    party_ids: tuple[int, ...] = ()

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.party_ids


class SendRenewalLettersRoute(ComposerRoute, frozen=True):
    """Compose the invitation to renew for the season that starts in ``year``, by default to all « À renouveler ».

    ``kind`` is the name of the template: the personal letter, or the notice with the price list.
    """

    permission = Permission.MONEY

    year: int
    party_ids: tuple[int, ...] = ()
    kind: str = "renewal"

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.party_ids

    def with_kind(self, kind: str) -> ComposerRoute:
        return replace(self, kind=kind)


class EnrolmentSheetsRoute(WindowRoute, frozen=True):
    """Print the paper enrolment sheets; those of ``party_ids`` are proposed first."""

    party_ids: tuple[int, ...] = ()


class SendAccountStatementRoute(ComposerRoute, frozen=True):
    """Compose the statement of a member's account, by default with her family's."""

    permission = Permission.MONEY

    party_id: int
    with_family: bool = True

    @property
    def record_ids(self) -> tuple[int, ...]:
        return (self.party_id,)
