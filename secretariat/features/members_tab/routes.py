"""Define the routes to the screens of the members tab."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.roles import Permission
from secretariat.core.routes import MembersRoute


class ApplicantsRoute(MembersRoute):
    """List the applicants for membership."""


class UnreachableMembersRoute(MembersRoute):
    """List the members without a usable address."""


class MissingPapersRoute(MembersRoute):
    """List the members who lack a required paper, without those who have yet to renew."""


class DuplicatesRoute(MembersRoute):
    """Review likely duplicate records pair by pair, to merge them."""


class FamilyReviewRoute(MembersRoute):
    """Accept or refuse the families that are proposed after an upgrade."""

    permission = Permission.COMMON


@dataclass(frozen=True)
class UnmergeRoute(MembersRoute):
    """Preview the separation of two merged records."""

    permission = Permission.SECRETARIAT

    merge_id: int = 0


class NewSavedListRoute(MembersRoute):
    """Open the editor that combines criteria into a saved list."""

    permission = Permission.COMMON


class ImportPhotosRoute(MembersRoute):
    """Import a folder of members' photographs."""

    permission = Permission.COMMON


class PrintCardsRoute(MembersRoute):
    """Print membership cards for the ticked members, or else for the listed ones who are enrolled."""


class PrintLabelsRoute(MembersRoute):
    """Print address labels for the ticked members, or else for all listed ones."""


class MessageListedMembersRoute(MembersRoute):
    """Write to the ticked members, or else to all listed ones."""

    permission = Permission.COMMON
