"""Define the tables of press contacts and coverage."""

from datetime import date

from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import EnumType
from secretariat.db.model_base import Record
from secretariat.db.personal_data import (
    PersonalDataSpec,
    erased_column,
    kept_column,
    ownerless_tables,
    pseudonym_column,
)
from secretariat.features.press import FEATURE
from secretariat.features.press.rules import ContactKind
from secretariat.hookspecs.people import PERSONAL_DATA


class PressContact(Record):
    """Store a journalist or partner at a ``medium``; ``name`` is empty for a newsroom.

    ``rhythm`` describes publication frequency and copy deadline. ``heard_on`` is the date of the last recorded
    exchange.
    """

    __tablename__ = "press_contact"

    kind: Mapped[ContactKind] = mapped_column(EnumType(ContactKind), default=ContactKind.JOURNALIST)
    name: Mapped[str] = mapped_column(default="")
    medium: Mapped[str]
    area: Mapped[str] = mapped_column(default="")
    rhythm: Mapped[str] = mapped_column(default="")
    subjects: Mapped[str] = mapped_column(default="")
    email: Mapped[str] = mapped_column(default="")
    phone: Mapped[str] = mapped_column(default="")
    heard_on: Mapped[date]
    refused_on: Mapped[date | None] = mapped_column(default=None)


class PressCoverage(Record):
    """Store a reference to an article or broadcast, never a copy of it (NET-75).

    Articles that reprint one agency text share a ``dispatch``.
    """

    __tablename__ = "press_coverage"

    medium: Mapped[str]
    published_on: Mapped[date]
    title: Mapped[str]
    link: Mapped[str] = mapped_column(default="")
    author: Mapped[str] = mapped_column(default="")
    note: Mapped[str] = mapped_column(default="")
    dispatch: Mapped[str] = mapped_column(default="")


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        PressContact,
        N_("Press"),
        (
            pseudonym_column(PressContact.name, N_("Name"), is_identifier=True),
            erased_column(PressContact.medium, N_("Media outlet")),
            erased_column(PressContact.email, N_("E-mail"), is_identifier=True),
            erased_column(PressContact.phone, N_("Phone")),
            erased_column(PressContact.subjects, N_("Topics covered")),
            erased_column(PressContact.area),
            erased_column(PressContact.rhythm),
            kept_column(PressContact.heard_on, N_("Last exchange")),
            kept_column(PressContact.refused_on, N_("Withdrawn on")),
        ),
        known_by=(PressContact.name, PressContact.email),
        delete_on_erasure=True,
    ),
    *ownerless_tables(N_("Press"), PressCoverage),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS)
