"""Define the routes to the screens of the mail feature."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import ClassVar

from secretariat.core.roles import Permission
from secretariat.core.routes import Route, WindowRoute
from secretariat.core.structs import Struct


class MailAccountRoute(WindowRoute, frozen=True):
    """Edit the e-mail sender account and its password."""

    permission: ClassVar[Permission | None] = Permission.COMMON


class MailRoute(Route, frozen=True):
    """List the mailings and their delivery status."""


class MailingRoute(MailRoute, frozen=True):
    """Show one mailing."""

    mailing_id: int


class FailedDeliveriesRoute(MailRoute, frozen=True):
    """List the messages that did not reach their recipients."""


class LettersToPostRoute(MailRoute, frozen=True):
    """List the letters that are printed but not posted."""


class TemplatesRoute(MailRoute, frozen=True):
    """List the letter templates."""


class ComposerRoute(Route, frozen=True):
    """Compose a personalised mailing. Used directly, it opens a letter without recipients."""

    permission: ClassVar[Permission | None] = Permission.COMMON

    @property
    def record_ids(self) -> tuple[int, ...]:
        """Return the ids of the members, payments, etc. that set this letter's draft apart from others."""
        return ()

    def with_kind(self, kind: str) -> ComposerRoute:
        """Return the route to the same recipients with another template, for routes that offer several."""
        return self


class WriteToMembersRoute(ComposerRoute, frozen=True):
    """Compose a letter to members.

    Attributes:
        kind: Name of the template.
        draft: Key that distinguishes drafts without recipients.
        by_email: Use e-mail whatever the members' preferred channel.
        committee_id: Also write to the people who sit on this committee.
    """

    party_ids: tuple[int, ...] = ()
    kind: str = "letter"
    draft: str = ""
    by_email: bool = False
    committee_id: int | None = None

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.party_ids

    def with_kind(self, kind: str) -> ComposerRoute:
        return replace(self, kind=kind)


class EditTemplateRoute(ComposerRoute, frozen=True):
    """Edit a letter template beside a preview; nothing is sent.

    With ``is_copy``, start a custom template as a copy of that one.
    """

    permission = None  # the text can be read

    name: str = "letter"
    is_copy: bool = False


class RemakeMailingRoute(ComposerRoute, frozen=True):
    """Compose again the messages of a mailing that were withdrawn because its text or its signer was out of date."""

    mailing_id: int

    @property
    def record_ids(self) -> tuple[int, ...]:
        return (-self.mailing_id,)  # its draft is not that of a letter to the member with this id


class ComposerOrigin(Struct, frozen=True):
    """The route that opened the composer, and the recipients added by hand as {party id: contact name}."""

    route: ComposerRoute
    added: Mapping[int, str]
