"""What a place costs, and how a registration came in."""

from __future__ import annotations

from secretariat.base.i18n import N_, Labelled


class RegistrationChannel(Labelled):
    TYPED = "typed", N_("Typed here")
    PASTED = "pasted", N_("Pasted text")
    FILE = "file", N_("Imported file")
