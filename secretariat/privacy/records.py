"""The tables of personal data: requests, times of keeping, and what was erased."""

from datetime import date

from sqlalchemy import ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.privacy.rules import Right, Tie
from secretariat.store.base import Record
from secretariat.store.types import Word


class DataRequest(Record):
    """What somebody asked about his data, how he was recognised, and when he was answered (GDPR-3).

    Who has no record is known by ``name`` and ``email`` alone.
    """

    __tablename__ = "data_request"

    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True)
    name: Mapped[str]
    email: Mapped[str] = mapped_column(default="")
    kind: Mapped[Right] = mapped_column(Word(Right))
    received_on: Mapped[date]
    identity: Mapped[str] = mapped_column(default="")
    is_extended: Mapped[bool] = mapped_column(default=False)
    answered_on: Mapped[date | None] = mapped_column(default=None)
    answer: Mapped[str] = mapped_column(Text, default="")


class Retention(Record):
    """For how many years the association chose to keep those of a tie."""

    __tablename__ = "retention"
    __extra__ = (UniqueConstraint("tie"),)

    tie: Mapped[Tie] = mapped_column(Word(Tie))
    years: Mapped[int]


class Reprieve(Record):
    """Somebody who is kept beyond his time, until a day: a record, or a guest by ``name`` and ``email``."""

    __tablename__ = "reprieve"

    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), default=None, index=True)
    name: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    until: Mapped[date]
    reason: Mapped[str] = mapped_column(default="")


class Erasure(Record):
    """That somebody was made anonymous, without anything that was erased; its id is the number that he now bears.

    ``party_id`` is empty for who had no record.
    """

    __tablename__ = "erasure"

    party_id: Mapped[int | None] = mapped_column(default=None, index=True)
    erased_on: Mapped[date]
    erased_by: Mapped[str] = mapped_column(default="")
