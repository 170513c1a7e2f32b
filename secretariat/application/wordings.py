"""Every kind of text that the association may change, and what it may be tried with."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from secretariat.base.i18n import N_, _
from secretariat.directory.phrases import OWN, own_letter
from secretariat.directory.phrases import WORDINGS as MEMBERS
from secretariat.dues.phrases.wordings import WORDINGS as DUES
from secretariat.events.phrases import WORDINGS as EVENTS
from secretariat.mailing.phrases.wordings import WordingKind, check_wording, own_fields_in
from secretariat.meetings.phrases.wordings import CONVOCATION
from secretariat.meetings.phrases.wordings import WORDINGS as MEETINGS
from secretariat.meetings.printing.example import example_values
from secretariat.pledges.phrases import WORDINGS as PLEDGES
from secretariat.press.phrases import WORDINGS as PRESS
from secretariat.projects.phrases.wordings import WORDINGS as PROJECTS

GROUPS: Mapping[str, tuple[WordingKind, ...]] = {
    N_("Meetings"): MEETINGS,
    N_("Dues"): DUES,
    N_("Events"): EVENTS,
    N_("Labelled projects"): PROJECTS,
    N_("Members"): MEMBERS,
    N_("Pledges and press"): (*PLEDGES, *PRESS),
}
WORDINGS = tuple(kind for kinds in GROUPS.values() for kind in kinds)


def wording_named(name: str) -> WordingKind:
    """The kind of text of that name, a model of the association's own too."""
    return next((kind for kind in WORDINGS if kind.name == name), None) or own_letter(name)


def example(kind: WordingKind, text: str = "") -> Mapping[str, Any]:
    """The merge fields of somebody invented: for a meeting as its letters make them, else each by its name.

    What only decides of a passage does not hold: a text shows its plain case. A letter to members may
    name, in its ``text``, fields of the association's own.
    """
    if kind in MEETINGS:
        return example_values()
    fields = {**kind.fields, **(own_fields_in(text) if kind in MEMBERS or kind.name.startswith(OWN) else {})}
    return {name: _(field.label) if field.label else False for name, field in fields.items()}


def refuse_wrong(kind: WordingKind, subject: str, body: str) -> None:
    """Raise ``WrongWording`` for a text that does not say what all of its kind must; a convocation sees to that."""
    if kind is not CONVOCATION:
        check_wording(kind, body, example(kind, f"{subject} {body}"), subject)
