"""Define the table of the items kept from an earlier version."""

from datetime import date

from sqlalchemy import ForeignKey, Text
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.model_base import Record
from secretariat.db.personal_data import PersonalDataSpec, erased_column, kept_column
from secretariat.features.kept_items import FEATURE
from secretariat.features.members.models import DELETE_WITH_PARTY, FOLLOWS_MERGE
from secretariat.hookspecs.people import PERSONAL_DATA


class KeptItem(Record):
    """A text or a file for which an upgrade found no field. Only migrations add one, in French.

    ``party_id`` is the record that it concerns, and ``person_id`` a second one. ``person_name`` names somebody who has
    no record, such as a journalist. Erasing any of the three deletes the item.
    """

    __tablename__ = "kept_item"

    area: Mapped[str]
    title: Mapped[str]
    text: Mapped[str] = mapped_column(Text)
    dated_on: Mapped[date | None]
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True, info=DELETE_WITH_PARTY)
    person_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    person_name: Mapped[str]
    digest: Mapped[str | None]
    file_name: Mapped[str]


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        KeptItem,
        N_("Kept from an earlier version"),
        (
            kept_column(KeptItem.dated_on, N_("Day")),
            kept_column(KeptItem.area),
            erased_column(KeptItem.title, N_("Title")),
            erased_column(KeptItem.text, N_("Text")),
            erased_column(KeptItem.file_name, N_("Document")),
            erased_column(KeptItem.person_name),
            kept_column(KeptItem.digest),
        ),
        whose=(KeptItem.party_id, KeptItem.person_id),
        known_by=(KeptItem.person_name,),
        delete_on_erasure=True,
        file=KeptItem.digest,
        file_named_by=(KeptItem.file_name,),
    ),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS)
