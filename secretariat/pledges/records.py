"""The tables of pledges: a text, its editions, who signed which, and the officials that it was taken to."""

from datetime import date

from sqlalchemy import ForeignKey, Text, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.members.records import WITH_PARTY
from secretariat.pledges.rules import Means, PledgeKind
from secretariat.store.base import Record
from secretariat.store.types import Word


class Pledge(Record):
    """A charter or a manifesto; one that ``is_open`` may be signed by others than members."""

    __tablename__ = "pledge"

    kind: Mapped[PledgeKind] = mapped_column(Word(PledgeKind), default=PledgeKind.CHARTER)
    title: Mapped[str]
    is_open: Mapped[bool] = mapped_column(default=False)


class Edition(Record):
    """One version of a text, in force from ``dated_on`` until the next; ``digest`` names its document."""

    __tablename__ = "pledge_edition"
    __extra__ = (UniqueConstraint("pledge_id", "number"),)

    pledge_id: Mapped[int] = mapped_column(ForeignKey("pledge.id"))
    number: Mapped[int]
    dated_on: Mapped[date]
    adopted_by: Mapped[str] = mapped_column(default="")
    text: Mapped[str] = mapped_column(Text)
    digest: Mapped[str | None] = mapped_column(default=None)


class Signature(Record):
    """The signature of an edition by a party, or by somebody of that ``name`` who has no record.

    ``signer`` held the pen for an organisation, in a ``capacity``. ``is_public`` is the leave to publish the name of
    the signatory, ``is_signer_public`` that of the signer too. A person ``has_consented`` that his opinion is kept
    (NET-43). ``digest`` names the proof.
    """

    __tablename__ = "pledge_signature"

    edition_id: Mapped[int] = mapped_column(ForeignKey("pledge_edition.id"), index=True)
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True, default=None, info=WITH_PARTY)
    name: Mapped[str] = mapped_column(default="")
    is_person: Mapped[bool] = mapped_column(default=False)
    email: Mapped[str] = mapped_column(default="")
    signer: Mapped[str] = mapped_column(default="")
    capacity: Mapped[str] = mapped_column(default="")
    signed_on: Mapped[date]
    means: Mapped[Means] = mapped_column(Word(Means), default=Means.PAPER)
    is_public: Mapped[bool] = mapped_column(default=False)
    is_signer_public: Mapped[bool] = mapped_column(default=False)
    has_consented: Mapped[bool] = mapped_column(default=False)
    withdrawn_on: Mapped[date | None] = mapped_column(default=None)
    digest: Mapped[str | None] = mapped_column(default=None)


class Approach(Record):
    """A manifesto was taken to an ``official`` to change a decision (NET-44)."""

    __tablename__ = "pledge_approach"

    pledge_id: Mapped[int] = mapped_column(ForeignKey("pledge.id"), index=True)
    made_on: Mapped[date]
    made_by: Mapped[str]
    official: Mapped[str]
