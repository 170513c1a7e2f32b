"""From the rows of a meeting to the letters and pouvoirs that are printed."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from fractions import Fraction
from functools import cached_property
from typing import Any

from secretariat.association.printing import letterhead
from secretariat.association.rules import ASSEMBLIES, BlankProxies, QuorumBase, Statutes
from secretariat.association.rules.codes import proxy_code
from secretariat.base.addresses import PostalAddress
from secretariat.base.formats import NO_BREAK, date_text, fraction_words, long_date, time_text
from secretariat.base.i18n import N_, _, ngettext
from secretariat.documents.attendance_sheet import AttendanceRow, AttendanceSheet
from secretariat.documents.convocation_texts import AgendaItem, Convocation, Recipient
from secretariat.documents.participation import Participation, Way, WayToTakePart
from secretariat.documents.signatures import Signatory
from secretariat.mailing.phrases.fields import FACTS, association_values, reader_values
from secretariat.mailing.phrases.wordings import wording
from secretariat.meetings.phrases import (
    TO_MEETING,
    bounds_text,
    capitalised,
    days_text,
    gap_text,
    kind_text,
    limit_text,
    majorities_text,
    number_words,
    reasons_text,
    short_label,
    votes_text,
    when_text,
)
from secretariat.meetings.phrases.wordings import CONVOCATION, PROXY
from secretariat.meetings.printing.voting import advance_text, candidacy_text
from secretariat.meetings.rows import AgendaRow, ConvocationDraft, MeetingSheet, RecipientRow
from secretariat.meetings.rules import DocumentState, Part, proxies_day
from secretariat.meetings.rules.subjects import Subject, own_words

_BASES = {
    QuorumBase.ROLL: N_("members on the roll"),
    QuorumBase.ROLL_UP_TO_DATE: N_("members up to date with their dues"),
    QuorumBase.VOTES: N_("votes of the roll"),
}
_BLANK = {
    BlankProxies.VOID: N_("A proxy form without the name of a holder is not counted."),
    BlankProxies.TO_PRESIDENT: N_("A proxy form without the name of a holder is given to the president."),
    BlankProxies.SHARED: N_("Proxy forms without the name of a holder are shared among those present."),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class LetterOptions:
    """How the letters are sent.

    ``joins_files`` sends the files of the documents along; ``is_erratum`` says that the letter replaces the one
    sent before, ``by_email`` that the text is that of a message with the letter joined.
    """

    joins_files: bool = False
    is_erratum: bool = False
    by_email: bool = False


class Letters:
    """Makes the letters of one draft; wordings are compiled once. Raises ``WrongWording``."""

    def __init__(
        self, draft: ConvocationDraft, options: LetterOptions, wordings: Mapping[str, str] | None = None
    ) -> None:
        texts = wordings or draft.wordings
        self.draft = draft
        # Of what is known of members, only what the texts name is put into words, for each of thousands.
        self._facts = [field for field in FACTS if any(field in text for text in texts.values())]
        self._letter = wording(CONVOCATION, texts["convocation"])
        self._proxy = wording(PROXY, texts["proxy"])
        self._allows_proxies = draft.meeting.kind in ASSEMBLIES and draft.meeting.statutes.proxies_allowed
        self._is_erratum = options.is_erratum
        self._has_codes = self._allows_proxies and not options.by_email  # an e-mail has its proxy form among its files
        self._common = common_values(draft, options, allows_proxies=self._allows_proxies)
        self._letter.refuse_silence({**self._common, **member_values(_NOBODY)})

    @cached_property
    def shared(self) -> Convocation:
        """What all letters of the meeting share."""
        draft, meeting = self.draft, self.draft.meeting
        neutral = {**self._common, **member_values(_NOBODY)}
        is_assembly = meeting.kind in ASSEMBLIES
        rank = _("On first convocation") if meeting.rank == 1 else _("On second convocation")
        if draft.failed_on is not None and not self._is_erratum:
            rank = _("On second convocation, for want of a quorum on {date}", date=date_text(draft.failed_on))
        subtitle = rank if is_assembly else meeting.title
        if self._is_erratum:
            subtitle = _("Corrected convocation, which replaces the one before · {subtitle}", subtitle=subtitle)
        return Convocation(
            letterhead=letterhead(draft.association, draft.logo),
            title=_("Convocation {to_meeting}", to_meeting=_(TO_MEETING[meeting.kind])),
            subtitle=subtitle,
            place_and_date=_("{city}, {date}", city=draft.association.city, date=date_text(draft.issued_on)),
            case_line=_("Handled by {name}", name=draft.actor) if draft.actor else "",
            agenda=tuple(
                AgendaItem(
                    title=item.title,
                    details=tuple(filter(None, own_words(item.details).split("\n"))),
                    heading=_part_heading(meeting.agenda, rank),
                )
                for rank, item in enumerate(meeting.agenda)
            ),
            notices=self._letter.paragraphs("notices", neutral),
            signatories=tuple(
                Signatory(role=each.title, name=each.name, image=each.signature)
                for each in draft.signatories
                if each.is_default
            ),
            participation=self._participation(neutral),
            mark=_("Fingerprint that vouches for our minutes: {mark}", mark=draft.mark) if draft.mark else "",
        )

    def letter(self, row: RecipientRow, *notes: str) -> Recipient:
        """What one letter says, ``notes`` among its references; its pouvoir carries the token of decision 25."""
        values = self.values(row)
        votes = votes_text(row.votes)
        number = _("No. {number}", number=row.number) if row.number else ""
        opening = self._letter.paragraphs("opening", values)
        giver = self._proxy.paragraphs("giver", values) if self._allows_proxies else ()
        return Recipient(
            address_lines=row.address_lines or (row.name,),
            salutation=opening[0] if opening else "",
            opening=opening[1:],
            closing=self._letter.paragraphs("closing", values),
            reference_lines=(
                *((_("Member no. {number} · {votes}", number=row.number, votes=votes),) if row.number else ()),
                *filter(None, notes),
            ),
            giver="\n".join(giver),
            number_text=number,
            votes_text=votes,
            proxy_token=self.token(row)
            if self._has_codes and (row.may_vote or row.counts_without_vote) and row.number
            else "",
        )

    def values(self, row: RecipientRow) -> dict[str, Any]:
        """The merge fields of one member's letter."""
        return {**self._common, **member_values(row, self._facts)}

    def token(self, row: RecipientRow) -> str:
        """``POUV1|2027-AGO-01|0003|…`` for quick entry at the desk (decision 25)."""
        return proxy_code(self.draft.association.card_key, self.draft.meeting.reference, row.number)

    def receipts(self, rows: Sequence[RecipientRow]) -> AttendanceSheet:
        """The list on which those who are handed their convocation sign for it (AG-9)."""
        draft, meeting = self.draft, self.draft.meeting
        return AttendanceSheet(
            letterhead=letterhead(draft.association, draft.logo),
            title=_("Receipts of the convocation {to_meeting}", to_meeting=_(TO_MEETING[meeting.kind])),
            facts=(capitalised(when_text(meeting.held_on, meeting.starts)), meeting.reference),
            rows=tuple(AttendanceRow(number=row.number, name=row.name, detail=row.representative) for row in rows),
            headings=(_("Name and organisation"), _("Day"), _("Signature")),
            certification=_("Each signatory received the convocation by hand on the day written beside the signature."),
        )

    def _participation(self, values: Mapping[str, Any]) -> Participation:
        meeting = self.draft.meeting
        due = values["proxies_due"]
        ways: list[WayToTakePart] = []
        if meeting.place:
            town = ", ".join(part for part in (meeting.street, meeting.city) if part)
            lines = [part for part in (meeting.room, town) if part]
            lines.append(_("At {hour}", hour=time_text(meeting.starts)))
            ways.append(WayToTakePart(way=Way.ROOM, title=_("In the room"), lines=tuple(lines)))
        if meeting.video_link:
            lines = [_("By the link below")]
            if meeting.video_opens:
                lines.append(_("Opens at {hour}", hour=time_text(meeting.video_opens)))
            ways.append(WayToTakePart(way=Way.REMOTE, title=_("Remotely"), lines=tuple(lines)))
        if self._allows_proxies:
            text = _("Fill in the proxy form and return it by {when}", when=due)
            ways.append(WayToTakePart(way=Way.PROXY, title=_("By proxy"), lines=(text,)))
        return Participation(
            meeting_label=short_label(meeting.kind, meeting.held_on),
            meeting_line=", ".join(
                part
                for part in (
                    _(
                        "{meeting} on {when}",
                        meeting=capitalised(kind_text(meeting.kind)),
                        when=when_text(meeting.held_on, meeting.starts),
                    ),
                    meeting.city,
                )
                if part
            ),
            ways=tuple(ways),
            video_link=meeting.video_link,
            return_before=due,
            candidacy_title=_("Standing for election"),
            candidacy_text=candidacy_text(self.draft),
            advance_title=_("Voting before the sitting"),
            advance_text=advance_text(meeting.statutes),
            allows_proxies=self._allows_proxies,
            scope="\n".join(self._proxy.paragraphs("scope", values)),
            return_text=" ".join(self._proxy.paragraphs("return", values)),
        )


def announced_values(meeting: MeetingSheet) -> dict[str, Any]:
    """The merge fields of what was announced of a meeting."""
    return {
        "to_meeting": _(TO_MEETING[meeting.kind]),
        "meeting": kind_text(meeting.kind),
        "title": meeting.title,
        "reference": meeting.reference,
        "day": long_date(meeting.held_on),
        "hour": time_text(meeting.starts),
        "place": meeting.place,
    }


def common_values(draft: ConvocationDraft, options: LetterOptions, *, allows_proxies: bool) -> dict[str, Any]:
    """The merge fields that are the same for every member."""
    meeting, association, quorum = draft.meeting, draft.association, draft.quorum
    statutes = meeting.statutes
    proxies = statutes.max_proxies if allows_proxies else None
    forbids_proxies = not statutes.proxies_allowed
    dissolves = any(item.subject is Subject.DISSOLUTION for item in meeting.agenda)
    dissolving = (draft.extraordinary or statutes).to_dissolve() if dissolves else None
    due_on = proxies_day(meeting.held_on, statutes, meeting.proxies_due_on) if allows_proxies else None
    proxies_article = statutes.articles.get("proxies_allowed", "")
    if allows_proxies:
        proxies_article = statutes.articles.get("max_proxies", "") or proxies_article
    return {
        **association_values(association, draft.issued_on, by_email=options.by_email),
        **announced_values(meeting),
        "has_video": bool(meeting.video_link),
        "video_link": meeting.video_link,
        "video_opens": time_text(meeting.video_opens) if meeting.video_opens else "",
        "is_first": meeting.rank == 1,
        "has_quorum": quorum.threshold is not None,
        "quorum": capitalised(_share(quorum.fraction, quorum.is_strict, quorum.is_plus_one)),
        "quorum_bounds": bounds_text(quorum.floor, quorum.cap),
        "quorum_base": _(_BASES[statutes.quorum_base]),
        "quorum_count": quorum.threshold or 0,
        "base_count": quorum.base,
        "quorum_article": quorum.article,
        "counts_represented": quorum.counts_represented,
        "counts_advance": statutes.quorum_counts_advance,
        "requires_up_to_date": statutes.requires_up_to_date,
        "reference_day": date_text(draft.reference_on),
        "allows_proxies": allows_proxies,
        "forbids_proxies": forbids_proxies,
        "proxies_due": limit_text(due_on, meeting.proxies_due_at) or _("the meeting"),
        "max_proxies": ""
        if proxies is None
        else capitalised(ngettext("{count} proxy", "{count} proxies", proxies, shown=number_words(proxies))),
        "blank_rule": _blank_rule(statutes, proxies_article, allows_proxies=allows_proxies),
        "documents": ", ".join(each.title for each in meeting.documents if each.state is DocumentState.ATTACHED),
        "coming_documents": ", ".join(each.title for each in meeting.documents if each.state is DocumentState.EXPECTED),
        "joins_files": options.joins_files,
        "has_majority": any(each and each.says_majority for each in (statutes, draft.extraordinary, dissolving)),
        "majority": majorities_text(statutes, None if draft.extraordinary else dissolving),
        "majority_article": statutes.articles.get("majority", ""),
        "extraordinary_majority": majorities_text(draft.extraordinary, dissolving) if draft.extraordinary else "",
        "proxies_article": proxies_article,
        "vote_article": statutes.articles.get("requires_up_to_date", ""),
        "second_meeting": _("second assembly") if meeting.kind in ASSEMBLIES else _("second meeting"),
        "second_gap": gap_text(statutes),
        "second_article": statutes.articles.get("second_gap_days", ""),
        "second_without_quorum": statutes.second_without_quorum,
        "has_second": statutes.says("second_gap_days", "second_without_quorum"),
        "second_within": days_text(statutes.second_within_days) if statutes.second_within_days else "",
        "second_quorum": _share(statutes.second_quorum, False, False)
        + bounds_text(statutes.second_quorum_floor, statutes.second_quorum_cap),
        "agenda_right": _agenda_right(statutes, meeting.held_on) if meeting.rank == 1 else "",
        "own_clause": statutes.own_clause,
    }


def _share(fraction: Fraction | None, is_strict: bool, is_plus_one: bool) -> str:
    if fraction is None or is_plus_one:
        return _("half plus one") if fraction else ""
    return _("more than {fraction}", fraction=fraction_words(fraction)) if is_strict else fraction_words(fraction)


def _agenda_right(statutes: Statutes, held_on: date) -> str:
    """« Tout membre peut faire inscrire un point jusqu’au 10 juin 2027 (art. 14). », where the statutes say so."""
    if statutes.agenda_share is None and not statutes.agenda_days:
        return ""
    said = _("Any member may have an item added")
    if statutes.agenda_share is not None:
        said = _("{share} of the members may have an item added", share=fraction_words(statutes.agenda_share))
    if statutes.agenda_days:
        said = _("{said} until {date}", said=said, date=date_text(held_on - timedelta(days=statutes.agenda_days)))
    article = statutes.articles.get("agenda_share", "")
    return capitalised(f"{said}{NO_BREAK}({article})." if article else f"{said}.")


def _blank_rule(statutes: Statutes, article: str, *, allows_proxies: bool) -> str:
    """What is said of pouvoirs where answers are returned: that there are none, where the statutes forbid them."""
    if allows_proxies:
        return _(_BLANK[statutes.blank_proxies]) if statutes.says("blank_proxies") else ""
    if statutes.proxies_allowed:
        return ""
    return _("Proxies are not allowed{article}.", article=f"{NO_BREAK}({article})" if article else "")


def _part_heading(agenda: Sequence[AgendaRow], rank: int) -> str:
    """The title of the part that begins at an item of a mixed assembly (AG-4); none for the other items."""
    parts = [item.part for item in agenda]
    if len(set(parts)) < 2 or (rank and parts[rank] is parts[rank - 1]):
        return ""
    return _("Ordinary part") if parts[rank] is Part.ORDINARY else _("Extraordinary part")


@dataclass(frozen=True, slots=True, kw_only=True)
class _Nobody:
    """What the texts common to all letters may read of a member: nothing."""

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


_NOBODY = _Nobody()


def member_values(row: RecipientRow | _Nobody, facts: Collection[str] = FACTS) -> dict[str, Any]:
    """The merge fields of one member, of what is known of him those asked for."""
    values = reader_values(row, facts)
    return {
        **values,
        "giver": values["giver"] or "………………………………………",
        "votes": row.votes,
        "may_vote": row.may_vote,
        "counts_without_vote": row.counts_without_vote,
        "why_no_vote": reasons_text(row.reasons),
    }
