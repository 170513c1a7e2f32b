"""Define the rows of the list of kept items."""

from datetime import date

from secretariat.core.structs import Struct


class KeptItemRow(Struct, frozen=True, kw_only=True):
    """An item kept from an earlier version. ``people`` names those whom it concerns; ``digest`` is its file."""

    id: int
    area: str
    title: str
    text: str
    dated_on: date | None
    people: str
    digest: str | None
    file_name: str
