"""Define how full a class is, and who waits for it."""

from datetime import date

from secretariat.core.structs import Struct


class WaitingRow(Struct, frozen=True, kw_only=True):
    """Somebody on the waiting list of a class, in the season that starts in ``year``. The first has ``rank`` 1."""

    id: int
    party_id: int
    name: str
    activity_id: int
    class_name: str
    year: int
    since: date
    rank: int


class ClassPlaces(Struct, frozen=True, kw_only=True):
    """The places of a class in one season. Former pupils who are yet to renew hold none."""

    activity_id: int
    name: str
    capacity: int | None
    enrolled_count: int
    to_renew_ids: frozenset[int]
    waiting: tuple[WaitingRow, ...]

    @property
    def free_count(self) -> int | None:
        """Return how many places are left, which is negative if the class is over; None if there is no limit."""
        return None if self.capacity is None else self.capacity - self.enrolled_count

    @property
    def has_free_place(self) -> bool:
        return self.free_count is None or self.free_count > 0
