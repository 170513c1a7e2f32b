"""What a saved list holds: criteria on the fields of members, never the members who answer them."""

from __future__ import annotations

from typing import NamedTuple

from secretariat.base.i18n import N_, Labelled


class Relation(Labelled):
    """How a field is compared with a value; bounds are included."""

    IS = "is", N_("is")
    IS_NOT = "is_not", N_("is not")
    CONTAINS = "contains", N_("contains")
    LACKS = "lacks", N_("does not contain")
    BEGINS = "begins", N_("begins with")
    AT_LEAST = "at_least", N_("is at least")
    AT_MOST = "at_most", N_("is at most")
    FROM = "from", N_("is on or after")
    UNTIL = "until", N_("is on or before")
    LAST_DAYS = "last_days", N_("is within the last (days)")
    EMPTY = "empty", N_("is empty")
    FILLED = "filled", N_("is filled in")


class Criterion(NamedTuple):
    """A field by its key (``extra.`` and its name for one of the association's own), a test, and a plain value."""

    field: str
    test: Relation
    value: str = ""
