"""A signatory in the columns of the list, and in a few words."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from secretariat.base.formats import NOTHING, short_date
from secretariat.base.i18n import _
from secretariat.pledges.phrases import signer_words
from secretariat.pledges.rows import SignatoryLine, SignatureRow
from secretariat.pledges.rules import Commitment
from secretariat.ui.draw import PillSpec
from secretariat.ui.widgets.columns import Column, tick_column

LOOKS = {
    Commitment.SIGNED: ("ok", "done"),
    Commitment.OUTDATED: ("warn", "part"),
    Commitment.UNSIGNED: ("info", "wait"),
    Commitment.WITHDRAWN: ("neutral", "none"),
}
"""The tone and the sign of each state."""


def pill(line: SignatoryLine) -> PillSpec:
    """Where he stands; who left a text for members only counts for nothing."""
    if not line.is_counted:
        return PillSpec(text=_("Former member"), sign="none")
    tone, sign = LOOKS[line.commitment]
    return PillSpec(text=_(line.commitment.label), tone=tone, sign=sign)


def signature_words(signature: SignatureRow) -> str:
    """« Version 2, le 15/01/2027 »."""
    return _("Version {number}, on {date}", number=signature.number, date=short_date(signature.signed_on))


def leave_words(signature: SignatureRow) -> str:
    """What of him may be published."""
    if not signature.is_public:
        return _("Not to be published")
    return _("Published with the signer") if signature.is_signer_public else _("Leave to publish")


def _day(day: date | None) -> str:
    return short_date(day) if day else NOTHING


def _signed_on(line: SignatoryLine) -> date | None:
    return line.signature.signed_on if line.signature else None


def _public(line: SignatoryLine) -> str:
    return (_("Yes") if line.is_published else _("No")) if line.is_signatory else NOTHING


def columns(is_ticked: Callable[[SignatoryLine], bool]) -> tuple[Column, ...]:
    """Who, where he stands, what he signed, and when he was asked."""
    return (
        tick_column(is_ticked),
        Column(
            key="name",
            title=lambda: _("Name"),
            kind="strong",
            width=190,
            min_width=140,
            stretch=3,
            is_brief=True,
            sort=lambda line: line.sort_key,
        ),
        Column(
            key="state",
            title=lambda: _("State"),
            kind="pill",
            text=lambda line: pill(line).text,
            width=158,
            tone=lambda line: pill(line).tone,
            sign=lambda line: pill(line).sign,
            is_brief=True,
        ),
        Column(
            key="version",
            title=lambda: _("Version"),
            width=72,
            text=lambda line: str(line.signature.number) if line.signature else NOTHING,
            value=lambda line: line.signature.number if line.signature else None,
        ),
        Column(
            key="signed_on",
            title=lambda: _("Signed on"),
            text=lambda line: _day(_signed_on(line)),
            width=98,
            value=_signed_on,
        ),
        Column(
            key="signer",
            title=lambda: _("Signed by"),
            kind="muted",
            width=140,
            min_width=90,
            stretch=1,
            text=lambda line: line.signature.signer if line.signature else "",
            tip=signer_words,
        ),
        Column(
            key="capacity",
            title=lambda: _("In the capacity of"),
            width=180,
            is_hidden=True,
            text=lambda line: line.signature.capacity if line.signature else "",
        ),
        Column(key="public", title=lambda: _("On the list"), text=_public, width=72),
        Column(
            key="asked_on",
            title=lambda: _("Last asked"),
            width=104,
            value=lambda line: line.asked_on,
            text=lambda line: _("still to leave") if line.is_leaving else _day(line.asked_on),
        ),
        Column(key="number", title=lambda: _("No."), width=64, is_hidden=True),
        Column(key="city", title=lambda: _("Town"), width=140, is_hidden=True),
    )
