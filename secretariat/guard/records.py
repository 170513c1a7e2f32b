"""The one table of the guard: its limits. What it finds is never stored (NET-64)."""

from sqlalchemy.orm import Mapped

from secretariat.store.base import Record


class GuardLimits(Record):
    """The association's own ``Limits``; without a row the usual ones hold."""

    __tablename__ = "guard_limits"

    group_percent: Mapped[int]
    newcomers_percent: Mapped[int]
    days: Mapped[int]
    sponsored: Mapped[int]
    proxies: Mapped[int]
