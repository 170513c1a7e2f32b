"""The first page of what goes to the prefecture and to the bank: by when, where, with which forms (AG-38)."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.association.printing import letterhead
from secretariat.association.rules import Territory
from secretariat.base.formats import long_date
from secretariat.base.i18n import _
from secretariat.documents.minutes import Minutes
from secretariat.meetings.register.rows import Afterwards
from secretariat.meetings.rows import MinutesDraft
from secretariat.meetings.writing.rules.opening import heading
from secretariat.meetings.writing.rules.plain import inline


def guide_paper(draft: MinutesDraft, left: Afterwards, names: Sequence[str], lacks: Sequence[str]) -> Minutes:
    """What to do with the files of these ``names``; it is for who declares, and is not sent."""
    blocks = [heading(_("In this folder")), _listed(names)]
    if lacks:
        blocks += [heading(_("Still to complete")), _listed(lacks)]
    blocks.append(heading(_("For the prefecture")))
    if left.deadline is None:
        blocks.append(_("Neither the persons in charge nor the statutes changed: nothing is to be declared."))
    else:
        blocks.append(
            _(
                "To be declared to the registry of associations by {date} (law of 1 July 1901, article 5).",
                date=f"**{long_date(left.deadline.target)}**",
            )
        )
        blocks.append(_listed(_steps(left, has_forms=draft.association.territory is Territory.METROPOLE)))
    blocks += [
        heading(_("For the bank")),
        _(
            "When those who sign for the account change, a bank usually asks for the certified extract, the list of "
            "the persons in charge, the statutes, the receipt of the prefecture and an identity paper of each signer."
        ),
    ]
    return Minutes(
        letterhead=letterhead(draft.association, draft.logo),
        title=_("What to do with this folder"),
        subtitle=f"{draft.meeting.title} · {draft.meeting.reference}",
        body="\n\n".join(blocks),
    )


def _steps(left: Afterwards, *, has_forms: bool) -> list[str]:
    steps = [_("Print the minutes or their extract, have them signed by hand, and join them.")]
    if left.has_other_officers:
        steps.append(_("Join the list of the persons in charge."))
    if left.amending:
        steps.append(_("Join the updated statutes, dated and signed by two of the persons in charge."))
    if has_forms:
        steps.append(_("Declare on line, or by post to the registry of the department of the seat."))
        if left.has_other_officers:
            steps.append(_("By post, the persons in charge are declared on the form Cerfa no. 13971."))
        if left.amending:
            steps.append(_("By post, a change of the statutes is declared on the form Cerfa no. 13972."))
    return [*steps, _("Keep the receipt, and note the declaration in the program.")]


def _listed(texts: Sequence[str]) -> str:
    return "\n".join(f"- {inline(text)}" for text in texts)
