"""The places of Courrier."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.directory.places.place import Place


@dataclass(frozen=True)
class Mail(Place):
    """What was sent, and what became of it."""


@dataclass(frozen=True)
class OneMailing(Mail):
    """What was written to its readers at once."""

    mailing_id: int


@dataclass(frozen=True)
class MailToRedo(Mail):
    """What did not reach its readers."""


@dataclass(frozen=True)
class LettersToPost(Mail):
    """The letters that are printed and not posted."""


class WeeklyLetter(Mail):
    """The letter of the week."""


@dataclass(frozen=True)
class Press(Mail):
    """« Presse et partenaires », at one of its parts: releases, contacts or coverage."""

    part: str = ""


class NewRelease(Press):
    """A release to write, which begins with today's figures."""


class Models(Mail):
    """The texts of all letters."""
