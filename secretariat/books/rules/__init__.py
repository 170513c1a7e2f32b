"""What a lock refuses."""

from __future__ import annotations

from secretariat.base.errors import Invalid, Refusal


class Locked(Refusal):
    """An action would change what was true on a day that is locked; it concerns ``payment_id``, if any payment."""

    payment_id: int | None = None


class LockedDay(Invalid, Locked):
    """The same for a day that was typed: said beside its field."""
