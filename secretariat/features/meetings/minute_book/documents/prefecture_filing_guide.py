"""Build the instruction page of the filing pack for the prefecture and the bank (AG-38)."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_long_date
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rules import Territory
from secretariat.features.meetings.minute_book.rows import PostMeetingTasks
from secretariat.features.meetings.minutes.rules.markdown_escaping import escape_markdown_inline
from secretariat.features.meetings.minutes.rules.opening_attendance_closing_text import format_markdown_heading
from secretariat.features.meetings.pdf.minutes import MinutesContent
from secretariat.features.meetings.rows import MinutesDraft


def build_filing_guide(
    draft: MinutesDraft, tasks: PostMeetingTasks, file_names: Sequence[str], missing: Sequence[str]
) -> MinutesContent:
    """Build the page that explains how and when to file the documents of a meeting.

    The page is for the person who files them and is not sent.
    """
    blocks = [format_markdown_heading(_("In this folder")), _format_bullets(file_names)]
    if missing:
        blocks += [format_markdown_heading(_("Still to complete")), _format_bullets(missing)]
    blocks.append(format_markdown_heading(_("For the prefecture")))
    if tasks.deadline is None:
        blocks.append(_("Neither the persons in charge nor the statutes changed: nothing is to be declared."))
    else:
        blocks.append(
            _(
                "To be declared to the registry of associations by {date} (law of 1 July 1901, article 5).",
                date=f"**{format_long_date(tasks.deadline.target)}**",
            )
        )
        blocks.append(
            _format_bullets(_build_steps(tasks, has_forms=draft.association.territory is Territory.METROPOLE))
        )
    blocks += [
        format_markdown_heading(_("For the bank")),
        _(
            "When those who sign for the account change, a bank usually asks for the certified extract, the list of "
            "the persons in charge, the statutes, the receipt of the prefecture and an identity paper of each signer."
        ),
    ]
    return MinutesContent(
        letterhead=build_letterhead(draft.association, draft.logo),
        title=_("What to do with this folder"),
        subtitle=f"{draft.meeting.title} · {draft.meeting.reference}",
        body="\n\n".join(blocks),
    )


def _build_steps(tasks: PostMeetingTasks, *, has_forms: bool) -> list[str]:
    steps = [_("Print the minutes or their extract, have them signed by hand, and join them.")]
    if tasks.has_other_officers:
        steps.append(_("Join the list of the persons in charge."))
    if tasks.amending:
        steps.append(_("Join the updated statutes, dated and signed by two of the persons in charge."))
    if has_forms:
        steps.append(_("Declare on line, or by post to the registry of the department of the seat."))
        if tasks.has_other_officers:
            steps.append(_("By post, the persons in charge are declared on the form Cerfa no. 13971."))
        if tasks.amending:
            steps.append(_("By post, a change of the statutes is declared on the form Cerfa no. 13972."))
    return [*steps, _("Keep the receipt, and note the declaration in the program.")]


def _format_bullets(texts: Sequence[str]) -> str:
    return "\n".join(f"- {escape_markdown_inline(text)}" for text in texts)
