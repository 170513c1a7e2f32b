"""Name the journal messages by which other modules recognise an action."""

from __future__ import annotations

from secretariat.core.i18n import N_

PAYMENT_CORRECTED = N_("Payment of {name} corrected")
HEADCOUNT_RECORDED = N_("Headcount of {name} saved: {count}")
HEADCOUNTS_RECORDED = N_("{count} headcounts saved")
