"""Every kind of text that the association may change, and what it may be tried with."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from secretariat.association.rules import ASSEMBLIES
from secretariat.base.errors import NotFound
from secretariat.base.i18n import N_, _
from secretariat.directory.phrases import WORDINGS as MEMBERS
from secretariat.directory.phrases import own_letter
from secretariat.dues.phrases.wordings import CERTIFICATE, DUES_CALL, DUES_REMINDER, FORMAL_NOTICE, RECEIPT
from secretariat.dues.phrases.wordings import WORDINGS as DUES
from secretariat.events.phrases import WORDINGS as EVENTS
from secretariat.mailing.phrases.wordings import WordingKind
from secretariat.meetings.phrases.wordings import CONVOCATION
from secretariat.meetings.phrases.wordings import WORDINGS as MEETINGS
from secretariat.meetings.printing.example import example_values
from secretariat.members.rules import State

if TYPE_CHECKING:
    from secretariat.application.core import Application
    from secretariat.mailing.printing import Correspondence

_READERS, _TRIED = 200, 12  # of a specimen, and the meetings or events that are looked at for one

GROUPS: Mapping[str, tuple[WordingKind, ...]] = {
    N_("Meetings"): MEETINGS,
    N_("Dues"): DUES,
    N_("Events"): EVENTS,
    N_("Members"): MEMBERS,
}
WORDINGS = tuple(kind for kinds in GROUPS.values() for kind in kinds)


def wording_named(name: str) -> WordingKind:
    """The kind of text of that name, a model of the association's own too."""
    return next((kind for kind in WORDINGS if kind.name == name), None) or own_letter(name)


def example(kind: WordingKind) -> Mapping[str, Any]:
    """The merge fields of somebody invented: for a meeting as its letters make them, else each by its name.

    What only decides of a passage does not hold: a text shows its plain case.
    """
    if kind in MEETINGS:
        return example_values()
    return {name: _(field.label) if field.label else False for name, field in kind.fields.items()}


def specimen(app: Application, name: str) -> Correspondence:
    """A text of this kind to real readers, none of them set aside. Raises ``NotFound`` while nobody could get one."""
    for text in _texts(app, wording_named(name)):
        reached = [replace(each, aside=None) for each in text.addressees if each.may_be_included]
        if text.kind == name and reached:
            return replace(text, addressees=tuple(reached[:_READERS]), obstacle="")
    raise NotFound(N_("Nobody can get this letter yet."))


def _texts(app: Application, kind: WordingKind) -> Iterator[Correspondence]:
    """What might be written now in a kind of text, the likeliest first."""
    letters = app.dues_letters
    if kind in MEETINGS:
        held = sorted(app.meetings.meetings(), key=lambda row: row.kind not in ASSEMBLIES)[:_TRIED]
        yield from (app.meetings.convocation_letters(row.id) for row in held if kind is CONVOCATION)
    elif kind in EVENTS:
        near = sorted(app.events.year_rows(app.today.year), key=lambda row: abs(row.starts_at - app.clock.now()))
        yield from (app.event_letters.about(row.id, kind.name) for row in near[:_TRIED])
    elif kind in DUES:
        years = [each.year for each in app.dues.campaign_sheet().campaigns][:2]
        if kind in (DUES_CALL, CERTIFICATE):
            yield from map(letters.calls if kind is DUES_CALL else letters.certificates, years)
        elif kind in (DUES_REMINDER, FORMAL_NOTICE):
            yield letters.reminders() if kind is DUES_REMINDER else letters.notices()
        elif kind is RECEIPT:
            yield letters.receipts([row.id for row in app.dues.payments()[:_READERS]])
        else:
            latest = {bool(row.cancels): row.id for row in app.dues.invoices().rows}
            yield from (letters.invoices([each]) for each in latest.values())
    else:
        active = [row.id for row in app.directory.rows() if row.state is State.ACTIVE]
        yield app.member_letters.to(active[:_READERS], kind.name)
