"""Build the content of printed convocations and proxy forms from the data of a meeting."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Any

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import (
    format_date,
)
from secretariat.core.rich_text import LINE_BREAK, MarkdownPart, Runs, flatten_parts
from secretariat.core.signed_qr_codes import build_proxy_code
from secretariat.core.text_normalization import capitalise_first, normalize
from secretariat.features.association.letterhead_data import build_letterhead, build_signatories
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.association.signers import select_signers
from secretariat.features.mail.family_letters import format_children_note
from secretariat.features.mail.text.merge_fields import (
    MEMBER_FACT_FIELDS,
    build_neutral_values,
    format_gender_ending,
    format_place_and_date,
)
from secretariat.features.mail.text.template_engine import compile_template
from secretariat.features.mail.text.template_types import may_use_field
from secretariat.features.meetings.documents.convocation_values import (
    BLANK_RECIPIENT,
    DOTTED_LINE,
    ConvocationOptions,
    build_common_values,
    build_member_values,
)
from secretariat.features.meetings.documents.reply_page import (
    build_online_vote_parts,
    format_advance_voting_paragraphs,
    format_candidacy_paragraphs,
    list_attendance_options,
)
from secretariat.features.meetings.pdf.convocation_content import Convocation, ConvocationRecipient, LetterListItem
from secretariat.features.meetings.rows import AgendaRow, ConvocationDraft, MeetingDetail, RecipientRow
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.electoral_roll import find_guardian_note, is_too_young_to_vote
from secretariat.features.meetings.rules.standard_resolutions import get_standard_resolution_text, omit_standard_text
from secretariat.features.meetings.rules.states import FIRST_CONVOCATION, AssemblyPart, Ballot
from secretariat.features.meetings.text.letter_templates import PROXY, get_convocation_template
from secretariat.features.meetings.text.meeting_phrases import (
    format_meeting_name,
    format_meeting_time,
    format_short_meeting_label,
    format_to_meeting,
    format_vote_count,
)
from secretariat.features.meetings.text.postponement import format_postponement_announcement
from secretariat.pdf.attendance_sheet import AttendanceSheetContent, AttendanceSheetRow
from secretariat.pdf.convocation_reply_options import ParticipationOption, ReplyChoice, ReplyPageContent
from secretariat.pdf.letter_content import LetterText, build_bold_line, to_plain_text


def offers_proxy_form(meeting: MeetingDetail) -> bool:
    """Return whether the convocation comes with a proxy form: only for an assembly whose statutes allow proxies."""
    return meeting.kind in ASSEMBLIES and meeting.statutes.proxies_allowed


class ConvocationBuilder:
    """Build the letters of a convocation draft.

    The constructor compiles the templates, and raises ``InvalidTemplateError`` if one is faulty or omits a required
    field.
    """

    def __init__(
        self, draft: ConvocationDraft, options: ConvocationOptions, templates: Mapping[str, str] | None = None
    ) -> None:
        texts = templates or draft.templates
        self.draft = draft

        # Format only the member fields that the templates use: there may be thousands of letters.
        self._facts = [
            field for field in MEMBER_FACT_FIELDS if any(may_use_field(text, field) for text in texts.values())
        ]
        template = get_convocation_template(is_informal=draft.meeting.is_informal)
        self._letter = compile_template(template, texts[template.name])
        self._proxy = compile_template(PROXY, texts["proxy"])

        self._allows_proxies = offers_proxy_form(draft.meeting) and not options.is_parent_copy
        self._is_erratum = options.is_erratum
        self._by_email = options.by_email
        self._is_in_bcc = options.is_in_bcc
        self._is_parent_copy = options.is_parent_copy
        # An e-mail has the proxy form as an attachment.
        self._has_codes = self._allows_proxies and not options.by_email

        # A copy keeps the values about proxies, since an edited template may print them outside their condition.
        self._common = build_common_values(draft, options, allows_proxies=offers_proxy_form(draft.meeting))
        self._common["allows_proxies"] = self._allows_proxies
        self._letter.check_required_fields({**self._common, **build_member_values(BLANK_RECIPIENT)})

    @cached_property
    def shared_content(self) -> Convocation:
        """Return the content common to all convocations of the meeting."""
        draft = self.draft
        meeting = draft.meeting
        neutral = {**self._common, **build_member_values(BLANK_RECIPIENT)}
        title = _("Convocation {to_meeting}", to_meeting=format_to_meeting(meeting.kind, meeting.committee))
        if meeting.postponements:
            title = _("New date: {subject}", subject=title)

        content = Convocation(
            letterhead=build_letterhead(draft.association, draft.logo),
            title=title,
            subtitle=self._format_subtitle(),
            place_and_date=format_place_and_date(draft.association.city, draft.issued_on),
            case_line=_("Handled by {name}", name=draft.actor) if draft.actor else "",
            agenda=_build_agenda(meeting),
            online_vote=() if self._is_parent_copy else build_online_vote_parts(meeting),
            notices=() if meeting.is_informal else self._letter.render_part("notices", neutral),
            signatories=build_signatories(select_signers(draft.signers, draft.signer_choice)),
            participation=self._build_participation(neutral),
            pictures=tuple(draft.pictures.items()),
        )

        if meeting.is_informal:
            return self._simplify(content)
        if not self._allows_proxies or meeting.statutes.guardian_votes:
            return content

        # A child who is too young to vote gets no proxy form, so these pages must not mention one.
        neutral |= {"allows_proxies": False, "max_proxies": "", "blank_rule": ""}
        notices = self._letter.render_part("notices", neutral)
        participation = self._build_participation(neutral)
        return replace(content, without_proxy=replace(content, notices=notices, participation=participation))

    def _format_subtitle(self) -> str:
        meeting = self.draft.meeting
        failed_on = self.draft.failed_on
        if meeting.kind not in ASSEMBLIES:
            subtitle = meeting.title
        elif failed_on is not None and not self._is_erratum:
            subtitle = _("On second convocation, as the quorum was not reached on {date}", date=format_date(failed_on))
        elif meeting.rank == FIRST_CONVOCATION:
            subtitle = _("On first convocation")
        else:
            subtitle = _("On second convocation")

        if self._is_erratum:
            return _("Corrected convocation, which replaces the previous one · {subtitle}", subtitle=subtitle)
        return subtitle

    def _simplify(self, content: Convocation) -> Convocation:
        """Reduce a convocation to the short letter of an informal meeting."""
        draft = self.draft
        keeps_subtitle = self._is_erratum or draft.meeting.kind is MeetingKind.COMMISSION
        return replace(
            content,
            subtitle=content.subtitle if keeps_subtitle else "",
            case_line="",
            has_reply_page=False,
        )

    def build_letter(self, row: RecipientRow, *notes: str) -> ConvocationRecipient:
        """Build the personal part of a convocation, with its proxy token (docs/design/sharing.md#qr-codes).

        ``notes`` are added to the reference lines.
        """
        values = self.build_values(row)
        opening = self._render_opening(row, values)
        closing: tuple[LetterText, ...] = self._letter.render_part("closing", values)
        if self._is_in_bcc:
            if self.draft.meeting.statutes.requires_up_to_date:  # A personal letter tells a late payer herself.
                sentence = _(
                    "Members whose dues are not paid on {date} may attend, but not vote.", date=values["reference_day"]
                )
                closing = (sentence, *closing)
            if self._has_guardian_votes:
                sentence = _(
                    "For a member under {age}, the legal guardian votes on the child’s behalf, without a proxy.",
                    age=self.draft.meeting.statutes.voting_age,
                )
                closing = (sentence, *closing)
            return ConvocationRecipient(
                address_lines=(),
                salutation=opening[0] if opening else "",
                opening=opening[1:],
                closing=closing,
                giver=self._format_blank_giver(),
            )

        # The member signs the proxy form, or else the child's guardian does.
        # The merge field ``e`` is the ending that makes a French word agree with the signer.
        values = {**values, "e": format_gender_ending([row.civility])}
        if not row.is_signer:
            values = {**values, "giver": DOTTED_LINE, "e": "(e)"}
        if (guardian_note := find_guardian_note(row.reasons)) is not None:
            _message, note_values = guardian_note
            guardian = note_values.get("name")
            signer = _("{guardian}, legal guardian of {child}", guardian=guardian or DOTTED_LINE, child=row.name)
            values = {**values, "giver": signer, "e": "(e)"}
            if row.may_vote:
                closing = (self._format_guardian_vote(row.name, guardian), *closing)
        giver = self._proxy.render_part("giver", values) if self._allows_proxies else ()

        votes = format_vote_count(row.votes)
        reference_lines = []
        if row.number and not self.draft.meeting.is_informal:
            reference_lines.append(_("Member no. {number} · {votes}", number=row.number, votes=votes))
        reference_lines.extend(filter(None, notes))

        proxy_token = ""
        if self._has_codes and (row.may_vote or row.counts_without_vote) and row.number:
            proxy_token = self.build_proxy_token(row)

        return ConvocationRecipient(
            address_lines=row.address_lines or (row.name,),
            salutation=opening[0] if opening else "",
            opening=opening[1:],
            closing=closing,
            has_proxy_form=not is_too_young_to_vote(row.reasons),
            reference_lines=tuple(reference_lines),
            giver=flatten_parts(giver),
            number_text=_("No. {number}", number=row.number) if row.number else "",
            votes_text=votes,
            proxy_token=proxy_token,
        )

    @cached_property
    def _has_guardian_votes(self) -> bool:
        return any(find_guardian_note(row.reasons) for row in self.draft.recipients)

    def _format_blank_giver(self) -> Runs:
        """Return the opening of a proxy form on which the member writes her own name."""
        if not self._allows_proxies:
            return ()
        values = {**self._common, **build_member_values(BLANK_RECIPIENT), "member": DOTTED_LINE}
        values["represents"] = self.draft.association.member_kind.has_organisations
        if self._has_guardian_votes:
            values["giver"] = _(
                "{guardian}, where applicable legal guardian of {child}", guardian=DOTTED_LINE, child=DOTTED_LINE
            )
        return flatten_parts(self._proxy.render_part("giver", values))

    def _render_opening(self, row: RecipientRow, values: Mapping[str, Any]) -> tuple[LetterText, ...]:
        """Render the first paragraphs, with the notes on a family's children and on a postponement."""
        opening: tuple[LetterText, ...] = self._letter.render_part("opening", values)
        if not self._by_email and (children_note := format_children_note(row.family)):
            opening = (*opening[:1], children_note, *opening[1:])

        if announcement := format_postponement_announcement(self.draft.meeting):
            replacement = _("This convocation replaces the previous one.")
            has_greeting = bool(opening) and to_plain_text(opening[0]).endswith(",")
            index = 1 if has_greeting else 0
            opening = (*opening[:index], build_bold_line(announcement, f" {replacement}"), *opening[index:])
        return opening

    def _format_guardian_vote(self, child: str, guardian: object) -> str:
        sentence = _(
            "{child} is under {age}: {guardian} votes on the child’s behalf, without needing a proxy.",
            child=child,
            age=self.draft.meeting.statutes.voting_age,
            guardian=_("the legal guardian, {name},", name=guardian) if guardian else _("the legal guardian"),
        )
        if self._allows_proxies:
            sentence += " " + _("The proxy form is only for a guardian who cannot come.")
        return sentence

    def build_values(self, row: RecipientRow) -> dict[str, Any]:
        """Return the merge field values for one recipient."""
        values = {**self._common, **build_member_values(row, self._facts)}
        if self._is_in_bcc:  # whether a member may vote is her own business
            values |= {**build_neutral_values(), "may_vote": True, "counts_without_vote": False}
        return values

    def build_proxy_token(self, row: RecipientRow) -> str:
        """Build the scannable code of a proxy form, e.g. ``POUV1|2027-AGO-01|0003|…``.

        See docs/design/sharing.md#qr-codes.
        """
        return build_proxy_code(self.draft.association.card_key, self.draft.meeting.reference, row.number)

    def build_receipt_list(self, rows: Sequence[RecipientRow]) -> AttendanceSheetContent:
        """Build the list signed by the recipients of hand-delivered convocations (AG-9)."""
        draft = self.draft
        meeting = self.draft.meeting
        return AttendanceSheetContent(
            letterhead=build_letterhead(draft.association, draft.logo),
            title=_(
                "Hand delivery of the convocation {to_meeting}",
                to_meeting=format_to_meeting(meeting.kind, meeting.committee),
            ),
            facts=(capitalise_first(format_meeting_time(meeting.held_on, meeting.starts)),),
            rows=tuple(AttendanceSheetRow(number=row.number, name=row.name, detail=row.representative) for row in rows),
            headings=(
                _("Name and organisation") if draft.association.member_kind.has_organisations else _("Name"),
                _("Day"),
                _("Signature"),
            ),
            certification=_("Each signatory received the convocation by hand on the day written beside the signature."),
        )

    def _build_participation(self, values: Mapping[str, Any]) -> ReplyPageContent:
        meeting = self.draft.meeting
        due = values["proxies_due"]
        allows_proxies = values["allows_proxies"]
        ways = list_attendance_options(meeting)
        if allows_proxies:
            text = _("Fill in the proxy form and return it by {when}", when=due)
            ways.append(ParticipationOption(mode=ReplyChoice.PROXY, title=_("By proxy"), lines=(text,)))

        meeting_and_time = _(
            "{meeting} on {when}",
            meeting=capitalise_first(format_meeting_name(meeting.kind, meeting.committee)),
            when=format_meeting_time(meeting.held_on, meeting.starts),
        )
        return ReplyPageContent(
            meeting_label=format_short_meeting_label(meeting.kind, meeting.committee, meeting.held_on),
            meeting_line=", ".join(part for part in (meeting_and_time, meeting.city) if part),
            ways=tuple(ways),
            video_link=meeting.video_link,
            return_before=due,
            candidacy_title=_("Standing for election"),
            candidacy_text=format_candidacy_paragraphs(self.draft),
            advance_title=_("Voting online or by post"),
            advance_text=format_advance_voting_paragraphs(meeting),
            allows_proxies=allows_proxies,
            asks_organisation=self.draft.association.member_kind.has_organisations,
            scope=flatten_parts(self._proxy.render_part("scope", values)),
            return_text=_join_on_one_line(self._proxy.render_part("return", values)),
        )


def _join_on_one_line(parts: Sequence[MarkdownPart]) -> Runs:
    return tuple(run._replace(text=run.text.replace(LINE_BREAK, " ")) for run in flatten_parts(parts))


def _build_agenda(meeting: MeetingDetail) -> tuple[LetterListItem, ...]:
    return tuple(
        LetterListItem(
            title=item.title,
            details=_format_item_details(item, meeting),
            heading=_format_part_heading(meeting.agenda, index),
        )
        for index, item in enumerate(meeting.agenda)
    )


def _format_item_details(item: AgendaRow, meeting: MeetingDetail) -> tuple[str, ...]:
    """Return the paragraphs under an agenda item. A text to be voted on is marked as a draft."""
    text = omit_standard_text(item.details).strip()
    is_resolution = item.ballot is not Ballot.NONE and item.subject is not AgendaSubject.ELECTION
    if is_resolution and meeting.prints_standard_texts:
        text = item.details.strip() or get_standard_resolution_text(item.subject, meeting.kind, item.title)

    # The author may have typed these opening words herself.
    prefix = _("Draft resolution: {text}", text="").partition(":")[0]
    if text and is_resolution and not normalize(text).startswith(normalize(prefix).strip()):
        text = _("Draft resolution: {text}", text=text)
    return tuple(filter(None, text.split("\n")))


def _format_part_heading(agenda: Sequence[AgendaRow], index: int) -> str:
    """Return the heading of the part of a mixed assembly that starts at an item, else "" (AG-4)."""
    parts = [item.part for item in agenda]
    is_mixed = len(set(parts)) > 1
    starts_part = index == 0 or parts[index] is not parts[index - 1]
    if not (is_mixed and starts_part):
        return ""
    return _("Ordinary part") if parts[index] is AssemblyPart.ORDINARY else _("Extraordinary part")
