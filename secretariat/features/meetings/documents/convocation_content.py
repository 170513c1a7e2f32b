"""Build the content of printed convocations and proxy forms from the data of a meeting."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from fractions import Fraction
from functools import cached_property
from typing import Any

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import (
    format_date,
    format_fraction,
    format_list,
    format_long_date,
    format_time,
)
from secretariat.core.postal_addresses import PostalAddress
from secretariat.core.signed_qr_codes import build_proxy_code
from secretariat.core.text_normalization import capitalise_first, normalize
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rules import ASSEMBLIES, BlankProxyPolicy, MeetingKind, QuorumBase, Statutes
from secretariat.features.mail.family_letters import format_children_note
from secretariat.features.mail.text.merge_fields import (
    MEMBER_FACT_FIELDS,
    build_association_values,
    build_recipient_values,
    format_gender_ending,
)
from secretariat.features.mail.text.template_engine import compile_template
from secretariat.features.meetings.pdf.convocation_content import Convocation, ConvocationRecipient, LetterListItem
from secretariat.features.meetings.rows import AgendaRow, ConvocationDraft, MeetingDetail, RecipientRow
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject, guess_subject, omit_standard_text
from secretariat.features.meetings.rules.convocation import compute_proxy_due_date
from secretariat.features.meetings.rules.electoral_roll import find_guardian_note, is_too_young_to_vote
from secretariat.features.meetings.rules.quorum import QuorumFigures
from secretariat.features.meetings.rules.states import AssemblyPart, Ballot, DocumentState
from secretariat.features.meetings.text.letter_templates import PROXY, get_convocation_template
from secretariat.features.meetings.text.meeting_phrases import (
    TO_MEETING,
    format_article_suffix,
    format_day_count,
    format_deadline,
    format_majorities,
    format_meeting_kind,
    format_meeting_time,
    format_quorum_bounds,
    format_reasons,
    format_second_meeting_delay,
    format_short_meeting_label,
    format_vote_count,
    translate_small_number,
)
from secretariat.features.meetings.text.postponement import format_postponement_announcement
from secretariat.features.members.rules.family_mail import FamilyMail
from secretariat.pdf.attendance_sheet import AttendanceSheetContent, AttendanceSheetRow
from secretariat.pdf.convocation_reply_options import ParticipationOption, ReplyChoice, ReplyPageContent
from secretariat.pdf.signature_blocks import DocumentSignatory


def format_candidacy_paragraphs(draft: ConvocationDraft) -> tuple[str, ...]:
    """Return the written call for candidates, or else a paragraph per election with its candidates.

    To save a page per letter, a written call is followed by only one short line per election, and by none if there is a
    single election.
    """
    paragraphs = [part.strip() for part in draft.meeting.candidacy_text.split("\n") if part.strip()]
    is_written = bool(paragraphs)
    if is_written and len(draft.elections) == 1:
        return tuple(paragraphs)

    for election in draft.elections:
        seats = ngettext("{count} seat to fill", "{count} seats to fill", election.seats)
        text = _("{title}: {seats}.", title=election.title, seats=seats)
        if election.candidates and not is_written:
            text += " " + ngettext(
                "Candidacy received by {date}: {names}.",
                "Candidacies received by {date}: {names}.",
                len(election.candidates),
                date=format_date(draft.issued_on),
                names=format_list(election.candidates),
            )
        paragraphs.append(text)

    if not is_written and (call := _format_call_for_candidates(draft)):
        paragraphs.append(call)
    return tuple(paragraphs)


def _format_call_for_candidates(draft: ConvocationDraft) -> str:
    """Say how to stand at an assembly's election, with a deadline only if one was entered."""
    meeting = draft.meeting
    has_election = draft.elections or any(item.subject is AgendaSubject.ELECTION for item in meeting.agenda)
    if meeting.kind not in ASSEMBLIES or not has_election:
        return ""

    due_on = meeting.candidacies_due_on
    if due_on is None and (days := meeting.statutes.compute_candidacy_closing_days(meeting.held_on)):
        due_on = meeting.held_on - timedelta(days=days)

    if due_on is None:
        return _("To stand for election, contact the association.")
    if due_on < draft.issued_on:
        return _("Candidacies closed on {date}.", date=format_date(due_on))
    return _("To stand for election, contact the association by {date}.", date=format_date(due_on))


def format_advance_voting_paragraphs(statutes: Statutes) -> tuple[str, ...]:
    """Explain online and postal voting; return an empty tuple if the statutes allow neither."""
    methods: dict[str, str] = {}  # by the name of the rule that allows each
    if statutes.electronic_vote_allowed:
        methods["electronic_vote_allowed"] = _("online")
    if statutes.postal_vote_allowed:
        methods["postal_vote_allowed"] = _("by correspondence")
    if not methods:
        return ()

    articles = ", ".join(dict.fromkeys(statutes.articles[name] for name in methods if name in statutes.articles))
    values = {"ways": format_list(list(methods.values())), "article": format_article_suffix(articles)}
    if statutes.advance_for_elections_only:
        allowed = _("The statutes allow you to vote {ways} in elections{article}.", **values)
    else:
        allowed = _("The statutes allow you to vote {ways}{article}.", **values)
    once = _("If you have not received the instructions, ask the association. You cannot vote again at the meeting.")
    return (f"{allowed} {once}",)


_DOTTED_LINE = "………………………………………"
_QUORUM_BASE_LABELS = {
    QuorumBase.ROLL: N_("members on the roll"),
    QuorumBase.ROLL_UP_TO_DATE: N_("members up to date with their dues"),
    QuorumBase.VOTES: N_("votes of the roll"),
}
_BLANK_PROXY_TEXTS = {
    BlankProxyPolicy.VOID: N_("A proxy form without the name of a holder is not counted."),
    BlankProxyPolicy.TO_PRESIDENT: N_("A proxy form without the name of a holder is given to the president."),
    BlankProxyPolicy.SHARED: N_("Proxy forms without the name of a holder are shared among those present."),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class ConvocationOptions:
    """Hold the options that change the text of a convocation.

    ``joins_files``: the meeting documents are attached. ``is_erratum``: the letter replaces an earlier one.
    ``by_email``: the text is for an e-mail with the letter attached.
    """

    joins_files: bool = False
    is_erratum: bool = False
    by_email: bool = False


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
        self._facts = [field for field in MEMBER_FACT_FIELDS if any(field in text for text in texts.values())]
        template = get_convocation_template(is_informal=draft.meeting.is_informal)
        self._letter = compile_template(template, texts[template.name])
        self._proxy = compile_template(PROXY, texts["proxy"])

        self._allows_proxies = draft.meeting.kind in ASSEMBLIES and draft.meeting.statutes.proxies_allowed
        self._is_erratum = options.is_erratum
        self._by_email = options.by_email
        # An e-mail has the proxy form as an attachment.
        self._has_codes = self._allows_proxies and not options.by_email

        self._common = build_common_values(draft, options, allows_proxies=self._allows_proxies)
        self._letter.check_required_fields({**self._common, **build_member_values(_BLANK_RECIPIENT)})

    @cached_property
    def shared_content(self) -> Convocation:
        """Return the content common to all convocations of the meeting."""
        draft = self.draft
        meeting = draft.meeting
        neutral = {**self._common, **build_member_values(_BLANK_RECIPIENT)}
        title = _("Convocation {to_meeting}", to_meeting=_(TO_MEETING[meeting.kind]))
        if meeting.postponements:
            title = _("New date: {subject}", subject=title)

        content = Convocation(
            letterhead=build_letterhead(draft.association, draft.logo),
            title=title,
            subtitle=self._format_subtitle(),
            place_and_date=_("{city}, {date}", city=draft.association.city, date=format_date(draft.issued_on)),
            case_line=_("Handled by {name}", name=draft.actor) if draft.actor else "",
            agenda=_build_agenda(meeting.agenda),
            notices=() if meeting.is_informal else self._letter.render_part("notices", neutral),
            signatories=tuple(
                DocumentSignatory(role=signatory.title, name=signatory.name, image=signatory.signature)
                for signatory in draft.signatories
                if signatory.is_default
            ),
            participation=self._build_participation(neutral),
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
        else:
            subtitle = _("On first convocation") if meeting.rank == 1 else _("On second convocation")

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
            place_and_date=content.place_and_date if draft.association.city else format_date(draft.issued_on),
            case_line="",
            has_reply_page=False,
        )

    def build_letter(self, row: RecipientRow, *notes: str) -> ConvocationRecipient:
        """Build the personal part of a convocation, with its proxy token (decision 025).

        ``notes`` are added to the reference lines.
        """
        values = self.build_values(row)
        opening = self._render_opening(row, values)
        closing = self._letter.render_part("closing", values)

        # The member signs the proxy form, or else the child's guardian does.
        values = {**values, "e": format_gender_ending([row.civility])}
        if (guardian_note := find_guardian_note(row.reasons)) is not None:
            _message, note_values = guardian_note
            guardian = note_values.get("name")
            signer = _("{guardian}, legal guardian of {child}", guardian=guardian or _DOTTED_LINE, child=row.name)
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
            giver="\n".join(giver),
            number_text=_("No. {number}", number=row.number) if row.number else "",
            votes_text=votes,
            proxy_token=proxy_token,
        )

    def _render_opening(self, row: RecipientRow, values: Mapping[str, Any]) -> tuple[str, ...]:
        """Render the first paragraphs, with the notes on a family's children and on a postponement."""
        opening = self._letter.render_part("opening", values)
        if not self._by_email and (children_note := format_children_note(row.family)):
            opening = (*opening[:1], children_note, *opening[1:])

        if announcement := format_postponement_announcement(self.draft.meeting):
            replacement = _("This convocation replaces the previous one.")
            has_greeting = bool(opening) and opening[0].rstrip().endswith(",")
            index = 1 if has_greeting else 0
            opening = (*opening[:index], f"<b>{announcement}</b> {replacement}", *opening[index:])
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
        return {**self._common, **build_member_values(row, self._facts)}

    def build_proxy_token(self, row: RecipientRow) -> str:
        """Build the scannable code of a proxy form, e.g. ``POUV1|2027-AGO-01|0003|…`` (decision 025)."""
        return build_proxy_code(self.draft.association.card_key, self.draft.meeting.reference, row.number)

    def build_receipt_list(self, rows: Sequence[RecipientRow]) -> AttendanceSheetContent:
        """Build the list signed by the recipients of hand-delivered convocations (AG-9)."""
        draft = self.draft
        meeting = self.draft.meeting
        return AttendanceSheetContent(
            letterhead=build_letterhead(draft.association, draft.logo),
            title=_("Hand delivery of the convocation {to_meeting}", to_meeting=_(TO_MEETING[meeting.kind])),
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
        ways = _list_attendance_options(meeting)
        if allows_proxies:
            text = _("Fill in the proxy form and return it by {when}", when=due)
            ways.append(ParticipationOption(mode=ReplyChoice.PROXY, title=_("By proxy"), lines=(text,)))

        meeting_and_time = _(
            "{meeting} on {when}",
            meeting=capitalise_first(format_meeting_kind(meeting.kind)),
            when=format_meeting_time(meeting.held_on, meeting.starts),
        )
        return ReplyPageContent(
            meeting_label=format_short_meeting_label(meeting.kind, meeting.held_on),
            meeting_line=", ".join(part for part in (meeting_and_time, meeting.city) if part),
            ways=tuple(ways),
            video_link=meeting.video_link,
            return_before=due,
            candidacy_title=_("Standing for election"),
            candidacy_text=format_candidacy_paragraphs(self.draft),
            advance_title=_("Voting before the meeting"),
            advance_text=format_advance_voting_paragraphs(meeting.statutes),
            allows_proxies=allows_proxies,
            asks_organisation=self.draft.association.member_kind.has_organisations,
            scope="\n".join(self._proxy.render_part("scope", values)),
            return_text=" ".join(self._proxy.render_part("return", values)),
        )


def _list_attendance_options(meeting: MeetingDetail) -> list[ParticipationOption]:
    """List the ways of attending in person: in the room, and by video."""
    options = []
    if meeting.place:
        address = ", ".join(part for part in (meeting.street, meeting.city) if part)
        lines = [part for part in (meeting.room, address) if part]
        if meeting.starts:
            lines.append(_("At {hour}", hour=format_time(meeting.starts)))
        options.append(ParticipationOption(mode=ReplyChoice.ROOM, title=_("In the room"), lines=tuple(lines)))

    if meeting.video_link:
        lines = [_("Using the link below")]
        if meeting.video_opens:
            lines.append(_("Opens at {hour}", hour=format_time(meeting.video_opens)))
        options.append(ParticipationOption(mode=ReplyChoice.REMOTE, title=_("Remotely"), lines=tuple(lines)))
    return options


def build_meeting_values(meeting: MeetingDetail) -> dict[str, Any]:
    """Return the merge field values for the kind, title, reference, date, time and venue of a meeting."""
    return {
        "to_meeting": _(TO_MEETING[meeting.kind]),
        "meeting": format_meeting_kind(meeting.kind),
        "title": meeting.title,
        "reference": meeting.reference,
        "day": format_long_date(meeting.held_on),
        "hour": format_time(meeting.starts),
        "place": meeting.place,
    }


def build_common_values(
    draft: ConvocationDraft, options: ConvocationOptions, *, allows_proxies: bool
) -> dict[str, Any]:
    """Return the convocation merge field values that are the same for every member."""
    meeting = draft.meeting
    statutes = meeting.statutes
    return {
        **build_association_values(draft.association, draft.issued_on, by_email=options.by_email),
        **build_meeting_values(meeting),
        **_build_quorum_values(draft.quorum, statutes),
        **_build_proxy_values(meeting, allows_proxies=allows_proxies),
        **_build_document_values(meeting),
        **_build_majority_values(draft),
        **_build_second_meeting_values(meeting),
        "has_video": bool(meeting.video_link),
        "video_link": meeting.video_link,
        "video_opens": format_time(meeting.video_opens) if meeting.video_opens else "",
        "is_first": meeting.rank == 1,
        "requires_up_to_date": statutes.requires_up_to_date,
        "reference_day": format_date(draft.reference_on),
        "vote_article": statutes.articles.get("requires_up_to_date", ""),
        "joins_files": options.joins_files,
        "agenda_right": _format_agenda_right(statutes, meeting.held_on) if meeting.rank == 1 else "",
        "own_clause": statutes.own_clause,
    }


def _build_quorum_values(quorum: QuorumFigures, statutes: Statutes) -> dict[str, Any]:
    share = _format_share(quorum.fraction, is_strict=quorum.is_strict, is_plus_one=quorum.is_plus_one)
    return {
        "has_quorum": quorum.threshold is not None,
        "quorum": capitalise_first(share),
        "quorum_bounds": format_quorum_bounds(quorum.floor, quorum.cap),
        "quorum_base": _(_QUORUM_BASE_LABELS[statutes.quorum_base]),
        "quorum_count": quorum.threshold or 0,
        "base_count": quorum.base,
        "quorum_article": quorum.article,
        "counts_represented": quorum.counts_represented,
        "counts_advance": statutes.quorum_counts_advance,
    }


def _build_proxy_values(meeting: MeetingDetail, *, allows_proxies: bool) -> dict[str, Any]:
    statutes = meeting.statutes
    article = statutes.articles.get("proxies_allowed", "")
    due_on = None
    max_proxies = ""
    if allows_proxies:
        article = statutes.articles.get("max_proxies", "") or article
        due_on = compute_proxy_due_date(meeting.held_on, statutes, meeting.proxies_due_on)
        if (limit := statutes.max_proxies) is not None:
            max_proxies = capitalise_first(
                ngettext("{count} proxy", "{count} proxies", limit, shown=translate_small_number(limit))
            )

    return {
        "allows_proxies": allows_proxies,
        "forbids_proxies": not statutes.proxies_allowed,
        "keeps_proxies": statutes.keeps_proxies,
        "members_only": statutes.proxies_members_only,
        "proxies_due": format_deadline(due_on, meeting.proxies_due_at) or _("the day of the meeting"),
        "max_proxies": max_proxies,
        "blank_rule": _format_blank_proxy_rule(
            statutes.with_blank_proxies(meeting.blank_proxies), article, allows_proxies=allows_proxies
        ),
        "proxies_article": article,
    }


def _build_document_values(meeting: MeetingDetail) -> dict[str, Any]:
    documents = meeting.documents
    lacks_accounts = False
    if any(item.subject is AgendaSubject.ACCOUNTS for item in meeting.agenda):
        lacks_accounts = not any(guess_subject(document.title) is AgendaSubject.ACCOUNTS for document in documents)

    attached = [document.title for document in documents if document.state is DocumentState.ATTACHED]
    expected = [document.title for document in documents if document.state is DocumentState.EXPECTED]
    return {"documents": ", ".join(attached), "coming_documents": ", ".join(expected), "lacks_accounts": lacks_accounts}


def _build_majority_values(draft: ConvocationDraft) -> dict[str, Any]:
    statutes = draft.meeting.statutes
    extraordinary = draft.extraordinary
    dissolution = None
    if any(item.subject is AgendaSubject.DISSOLUTION for item in draft.meeting.agenda):
        dissolution = (extraordinary or statutes).for_dissolution()

    return {
        "has_majority": any(rules and rules.specifies_majority for rules in (statutes, extraordinary, dissolution)),
        "majority": format_majorities(statutes, None if extraordinary else dissolution),
        "majority_article": statutes.articles.get("majority", ""),
        "extraordinary_majority": format_majorities(extraordinary, dissolution) if extraordinary else "",
    }


def _build_second_meeting_values(meeting: MeetingDetail) -> dict[str, Any]:
    statutes = meeting.statutes
    share = _format_share(statutes.second_quorum, is_strict=False, is_plus_one=False)
    return {
        "second_meeting": _("a second assembly") if meeting.kind in ASSEMBLIES else _("a second meeting"),
        "second_gap": format_second_meeting_delay(statutes),
        "second_article": statutes.articles.get("second_gap_days", ""),
        "second_without_quorum": statutes.second_without_quorum,
        "has_second": statutes.specifies("second_gap_days", "second_without_quorum"),
        "second_within": format_day_count(statutes.second_within_days) if statutes.second_within_days else "",
        "second_quorum": share + format_quorum_bounds(statutes.second_quorum_floor, statutes.second_quorum_cap),
    }


def _format_share(fraction: Fraction | None, *, is_strict: bool, is_plus_one: bool) -> str:
    if fraction is None or is_plus_one:
        return _("half plus one") if fraction else ""
    return _("more than {fraction}", fraction=format_fraction(fraction)) if is_strict else format_fraction(fraction)


def _format_agenda_right(statutes: Statutes, held_on: date) -> str:
    """State the members' right to add an agenda item; empty if the statutes give none."""
    if statutes.agenda_share is None and not statutes.agenda_days:
        return ""

    text = _("Any member may have an item added")
    if statutes.agenda_share is not None:
        text = _("{share} of the members may have an item added", share=format_fraction(statutes.agenda_share))
    if statutes.agenda_days:
        text = _("{said} until {date}", said=text, date=format_date(held_on - timedelta(days=statutes.agenda_days)))
    article = format_article_suffix(statutes.articles.get("agenda_share", ""))
    return capitalise_first(f"{text}{article}.")


def _format_blank_proxy_rule(statutes: Statutes, article: str, *, allows_proxies: bool) -> str:
    """State how blank proxies are treated, or that the statutes forbid proxies."""
    if allows_proxies:
        return _(_BLANK_PROXY_TEXTS[statutes.blank_proxies]) if statutes.specifies("blank_proxies") else ""
    if statutes.proxies_allowed:
        return ""
    return _("Proxies are not allowed{article}.", article=format_article_suffix(article))


def _build_agenda(agenda: Sequence[AgendaRow]) -> tuple[LetterListItem, ...]:
    return tuple(
        LetterListItem(
            title=item.title, details=_format_item_details(item), heading=_format_part_heading(agenda, index)
        )
        for index, item in enumerate(agenda)
    )


def _format_item_details(item: AgendaRow) -> tuple[str, ...]:
    """Return the paragraphs under an agenda item. A text to be voted on is marked as a draft."""
    text = omit_standard_text(item.details).strip()
    is_resolution = item.ballot is not Ballot.NONE and item.subject is not AgendaSubject.ELECTION
    prefix = _("Draft resolution: {text}", text="").partition(":")[0]
    if text and is_resolution and not normalize(text).startswith(normalize(prefix).strip()):
        text = _("Draft resolution: {text}", text=text)
    return tuple(filter(None, text.split("\n")))


def _format_part_heading(agenda: Sequence[AgendaRow], index: int) -> str:
    """Return the heading of the part of a mixed assembly that starts at an item, else "" (AG-4)."""
    parts = [item.part for item in agenda]
    if len(set(parts)) < 2 or (index and parts[index] is parts[index - 1]):
        return ""
    return _("Ordinary part") if parts[index] is AssemblyPart.ORDINARY else _("Extraordinary part")


@dataclass(frozen=True, slots=True, kw_only=True)
class _BlankRecipient:
    """Stand in for a recipient when rendering the text common to all letters."""

    number: str = ""
    name: str = ""
    civility: str = ""
    first_name: str = ""
    last_name: str = ""
    representative: str = ""
    is_organisation: bool = True
    votes: int = 0
    may_vote: bool = True
    counts_without_vote: bool = False
    reasons: tuple[Any, ...] = ()
    address: PostalAddress = field(default_factory=PostalAddress)
    facts: tuple[Any, ...] = ()
    family: FamilyMail | None = None


_BLANK_RECIPIENT = _BlankRecipient()


def build_member_values(
    row: RecipientRow | _BlankRecipient, facts: Collection[str] = MEMBER_FACT_FIELDS
) -> dict[str, Any]:
    """Return the merge field values of one member; ``facts`` selects the optional fields."""
    values = build_recipient_values(row, facts)
    return {
        **values,
        "giver": values["giver"] or _DOTTED_LINE,
        "votes": row.votes,
        "may_vote": row.may_vote,
        "counts_without_vote": row.counts_without_vote,
        "why_no_vote": format_reasons(row.reasons),
    }
