"""Define the routes to the screens of the dues feature."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.roles import Permission
from secretariat.core.routes import DuesRoute, PaymentsRoute
from secretariat.features.mail.routes import ComposerRoute


@dataclass(frozen=True)
class MemberDuesRoute(DuesRoute):
    """Show the dues of one member."""

    party_id: int


class NewDepositSlipRoute(DuesRoute):
    """Prepare a deposit slip for the undeposited cheques."""


class LateDuesRoute(DuesRoute):
    """List the unpaid dues of all years."""


class RenewalsRoute(DuesRoute):
    """List the members who are « À renouveler » for the running season."""


class NewCampaignRoute(DuesRoute):
    """Preview the next year's call for dues."""

    permission = Permission.MONEY


class CallMissingDuesRoute(DuesRoute):
    """Call dues from the members that the campaign left out."""

    permission = Permission.MONEY


class DuesScalesRoute(DuesRoute):
    """Show the dues scales."""


@dataclass(frozen=True)
class CampaignYearRoute(DuesRoute):
    """Show the dues campaign of the season that starts in ``year``."""

    year: int


class PaymentRoute(PaymentsRoute):
    """List all payments with one selected, without offering to cancel it."""


@dataclass(frozen=True)
class SlipPaymentsRoute(PaymentsRoute):
    """List the cheques of the deposit slip that has a number."""

    number: str = ""


class BouncedPaymentRoute(PaymentsRoute):
    """Record that a payment came back unpaid, with its date and the bank's fee."""

    permission = Permission.MONEY


@dataclass(frozen=True)
class CollectReceivableRoute(DuesRoute):
    """Enter a payment for one receivable, such as a place or a sale."""

    permission = Permission.MONEY

    receivable_id: int


@dataclass(frozen=True)
class SendDuesCallRoute(ComposerRoute):
    """Compose the call for the dues of the season that starts in ``year``, by default to all members."""

    permission = Permission.MONEY

    year: int
    party_ids: tuple[int, ...] = ()

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.party_ids


class RequestHeadcountsRoute(ComposerRoute):
    """Compose the letter that asks members for their headcount."""

    permission = Permission.MONEY


@dataclass(frozen=True)
class SendRemindersRoute(ComposerRoute):
    """Compose reminders, by default to all late members."""

    permission = Permission.MONEY

    party_ids: tuple[int, ...] = ()

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.party_ids


@dataclass(frozen=True)
class SendFormalNoticeRoute(SendRemindersRoute):
    """Compose the formal notice to members that were already reminded."""


@dataclass(frozen=True)
class SendReceivableRemindersRoute(ComposerRoute):
    """Compose reminders for places, sales and other receivables but dues; by default for all that are late."""

    permission = Permission.MONEY

    receivable_ids: tuple[int, ...] = ()

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.receivable_ids


@dataclass(frozen=True)
class SendReceivableReceiptsRoute(ComposerRoute):
    """Compose the receipts for the payments that went to receivables."""

    permission = Permission.MONEY

    receivable_ids: tuple[int, ...]

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.receivable_ids


@dataclass(frozen=True)
class SendReceiptsRoute(ComposerRoute):
    """Compose the receipts for payments."""

    permission = Permission.MONEY

    payment_ids: tuple[int, ...]

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.payment_ids


@dataclass(frozen=True)
class SendDuesCertificatesRoute(ComposerRoute):
    """Compose the certificates of the season that starts in ``year``, by default for all members that paid."""

    year: int
    party_ids: tuple[int, ...] = ()

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.party_ids


@dataclass(frozen=True)
class SendRenewalLettersRoute(ComposerRoute):
    """Compose the invitation to renew for the season that starts in ``year``, by default to all « À renouveler »."""

    permission = Permission.MONEY

    year: int
    party_ids: tuple[int, ...] = ()

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.party_ids
