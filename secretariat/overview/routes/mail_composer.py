"""Define the routes of the mail composer, one for each kind of mailing."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.overview.routes.base import Route


class ComposerRoute(Route):
    """Compose a personalised mailing. Used directly, it opens a letter without recipients."""


@dataclass(frozen=True)
class WriteToMembersRoute(ComposerRoute):
    """Compose a letter to members.

    Attributes:
        kind: Name of the template.
        draft: Key that distinguishes drafts without recipients.
        enclosing: Key of the enclosure to tick.
        by_email: Use e-mail whatever the members' preferred channel.
    """

    party_ids: tuple[int, ...] = ()
    kind: str = "letter"
    draft: str = ""
    enclosing: str = ""
    by_email: bool = False


@dataclass(frozen=True)
class EditTemplateRoute(ComposerRoute):
    """Edit a letter template beside a preview; nothing is sent.

    With ``is_copy``, start a custom template as a copy of that one.
    """

    name: str = "letter"
    is_copy: bool = False


@dataclass(frozen=True)
class SendConvocationRoute(ComposerRoute):
    """Compose a meeting's convocation, by default to everyone. An erratum replaces the previous one."""

    meeting_id: int
    is_erratum: bool = False
    party_ids: tuple[int, ...] = ()


@dataclass(frozen=True)
class SendMinutesRoute(ComposerRoute):
    """Compose the mailing of a meeting's signed minutes to the people convened."""

    meeting_id: int


@dataclass(frozen=True)
class SendDuesCallRoute(ComposerRoute):
    """Compose the call for a year's dues."""

    year: int


class RequestHeadcountsRoute(ComposerRoute):
    """Compose the request to members that have not declared their headcount."""


class SendDuesCorrectionsRoute(ComposerRoute):
    """Compose the letter to members whose dues changed with their headcount."""


@dataclass(frozen=True)
class SendRemindersRoute(ComposerRoute):
    """Compose reminders, by default to all late members."""

    party_ids: tuple[int, ...] = ()


@dataclass(frozen=True)
class SendFormalNoticeRoute(SendRemindersRoute):
    """Compose the formal notice to members that were already reminded."""


@dataclass(frozen=True)
class SendReceiptsRoute(ComposerRoute):
    """Compose the receipts for payments."""

    payment_ids: tuple[int, ...]


@dataclass(frozen=True)
class SendInvoicesRoute(ComposerRoute):
    """Compose the mailing of issued invoices or credit notes."""

    invoice_ids: tuple[int, ...]


@dataclass(frozen=True)
class SendDuesCertificatesRoute(ComposerRoute):
    """Compose certificates that a year's dues are paid, by default for all members that paid."""

    year: int
    party_ids: tuple[int, ...] = ()


@dataclass(frozen=True)
class WriteToParticipantsRoute(ComposerRoute):
    """Compose a letter to all or some of an event's participants; by default the kind of letter now due."""

    event_id: int
    kind: str = ""
    registration_ids: tuple[int, ...] = ()
