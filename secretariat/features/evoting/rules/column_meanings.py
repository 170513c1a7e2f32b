"""List what a column of a vote file can mean, and hold the meanings of a file's columns."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.core.i18n import N_, TextChoices, _
from secretariat.features.evoting.rules.poll_matching import (
    list_poll_targets,
)
from secretariat.features.evoting.rules.polls import Poll
from secretariat.features.evoting.rules.value_matching import MappingPrompt


class VoteColumnRole(TextChoices):
    """List the meanings of a column that does not hold the votes of one poll."""

    NUMBER = "number", N_("Voter’s number")
    EMAIL = "email", N_("Voter’s e-mail")
    NAME = "name", N_("Voter’s name")
    VOTED = "voted", N_("Took part")
    TIME = "time", N_("Time")
    WEIGHT = "weight", N_("Votes")
    TOPIC = "topic", N_("Which question")
    ANSWER = "answer", N_("Answer to the question")
    GIVER = "giver", N_("On behalf of")
    DRAFT = "draft", N_("Draft")
    UNREAD = "", N_("Ignored column")


IDENTITY_ROLES = (VoteColumnRole.NUMBER, VoteColumnRole.EMAIL, VoteColumnRole.NAME)


COLUMN_ROLE_VALUES = frozenset(role.value for role in VoteColumnRole)


COLUMN_KEY_PREFIX = "column|"


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteColumnMapping:
    """Hold each column's meaning, a role or a poll key, and the prompts about unresolved columns."""

    meanings: tuple[str, ...]
    prompts: tuple[MappingPrompt, ...] = ()

    def get_indexes(self, *roles: VoteColumnRole) -> list[int]:
        """Return the indexes of the columns with the given roles, in the order of the roles."""
        indexes = []
        for role in roles:
            indexes += [index for index, meaning in enumerate(self.meanings) if meaning == role]
        return indexes

    @property
    def vote_columns(self) -> dict[int, str]:
        """Return the poll key of each column that holds votes, by column index."""
        return {index: meaning for index, meaning in enumerate(self.meanings) if meaning not in COLUMN_ROLE_VALUES}

    @property
    def has_choices(self) -> bool:
        """Return whether the file contains the voters' individual choices."""
        return bool(self.vote_columns or self.get_indexes(VoteColumnRole.ANSWER))


def build_column_key(index: int) -> str:
    """Build the key under which the user's mapping of a column is stored."""
    return f"{COLUMN_KEY_PREFIX}{index}"


def build_column_options(polls: Sequence[Poll], *, is_short: bool = False) -> tuple[tuple[str, str], ...]:
    """List the (value, label) meanings that a vote file's column can have, with poll subjects last."""
    identities = [(role.value, _(role.label)) for role in IDENTITY_ROLES]
    other_roles = [(role.value, _(role.label)) for role in VoteColumnRole if role not in IDENTITY_ROLES]
    targets = list_poll_targets(polls, is_short=is_short)
    whole_polls = targets[: len(polls)]
    subjects = targets[len(polls) :]
    return (*identities, *whole_polls, *other_roles, *subjects)
