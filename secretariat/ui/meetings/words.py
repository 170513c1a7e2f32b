"""What the Réunions & PV tab says of a meeting: pills, second lines, steps."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from secretariat.association.rules import ASSEMBLIES, MeetingKind
from secretariat.base.formats import day_month, enumeration, long_date, time_text
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.directory.places import MeetingStep
from secretariat.meetings.phrases import SHORT_MEETING, reasons_text, votes_text
from secretariat.meetings.rows import Leaving, MeetingRow, MeetingSheet, RecipientRow
from secretariat.meetings.rules import LOCKED_MINUTES, MINUTES_LABELS, Ballot, MeetingState, MinutesState, RollEntry
from secretariat.members.rules import Channel
from secretariat.ui.draw import PillSpec
from secretariat.ui.widgets.steps import Step, StepState

_BALLOT_TONES = {Ballot.OPEN: "info", Ballot.SECRET: "plum", Ballot.NONE: "neutral"}

_NAMED = 5  # names that are shown before the others are counted


def short_title(row: MeetingRow | MeetingSheet) -> str:
    """« AG ordinaire 2027 », or the title that was given."""
    return f"{_(SHORT_MEETING[row.kind])} {row.held_on.year}" if row.kind in ASSEMBLIES else row.title


def second_line(row: MeetingRow) -> str:
    """« 18 h 30 · salle et visio », or where the minutes stand."""
    if row.is_past or row.minutes_state is not MinutesState.NONE:
        return minutes_line(row.minutes_state) if row.state is not MeetingState.CANCELLED else _("Cancelled")
    place = row.place or (_("by video link") if row.has_video else "")
    if row.place and row.has_video:
        place = _("{place} and video", place=row.place)
    return " · ".join(part for part in (time_text(row.starts), place) if part)


def minutes_line(state: MinutesState) -> str:
    return {
        MinutesState.NONE: _("Minutes to write"),
        MinutesState.DRAFT: _("Minutes being written"),
        MinutesState.SIGNED: _("Minutes signed"),
        MinutesState.APPROVED: pgettext("short", "Minutes approved"),
        MinutesState.SEALED: _("Minutes sealed"),
    }[state]


def list_pill(row: MeetingRow, today: date) -> PillSpec | None:
    """What is to be done about a meeting, when something is."""
    if row.state is MeetingState.CANCELLED:
        return None
    if not row.is_past:
        if row.is_sending:
            return PillSpec(text=_("Under way"), tone="info")
        if row.to_send_count:
            return PillSpec(text=_("To send"), tone="warn")
        if row.unconvened_count:
            return PillSpec(text=_("To convene"), tone="warn")
        if row.state is not MeetingState.DRAFT:
            return None
        if not row.agenda_count:
            return PillSpec(text=_("To prepare"), tone="neutral")
        is_urgent = row.last_sending_on is not None and (row.last_sending_on - today).days <= 2
        return PillSpec(text=_("To convene"), tone="bad" if is_urgent else "warn")
    short = {
        MinutesState.NONE: _("To write"),
        MinutesState.DRAFT: _("To finish"),
        MinutesState.APPROVED: _("To seal"),
    }.get(row.minutes_state)
    return PillSpec(text=short, tone="warn") if short else None


def state_pill(sheet: MeetingSheet) -> PillSpec:
    """The pill beside a meeting's title."""
    is_urgent = sheet.sending.days_left <= 2
    if sheet.sending_id and sheet.held_on >= sheet.today:
        return PillSpec(text=_("Sending under way"), tone="info", sign="part")
    if sheet.to_send_count and sheet.held_on >= sheet.today:
        return PillSpec(text=to_send_text(sheet.to_send_count), tone="bad" if is_urgent else "warn", sign="act")
    if sheet.state is MeetingState.DRAFT and sheet.held_on >= sheet.today:
        return PillSpec(text=_("To convene"), tone="bad" if is_urgent else "warn", sign="act")
    if sheet.unconvened:
        return PillSpec(text=to_convene_text(len(sheet.unconvened)), tone="warn", sign="act")
    text, tone, sign = {
        MeetingState.DRAFT: (_("Not convened"), "neutral", "none"),
        MeetingState.CONVENED: (_("Convened"), "ok", "done"),
        MeetingState.OPEN: (_("In session"), "info", "part"),
        MeetingState.QUORUM_FAILED: (_("Quorum not reached"), "bad", "act"),
        MeetingState.CLOSED: (_("Held"), "ok", "done"),
        MeetingState.CANCELLED: (_("Cancelled"), "neutral", "none"),
    }[sheet.state]
    return PillSpec(text=text, tone=tone, sign=sign)


def to_send_text(count: int) -> str:
    """« 153 convocations à envoyer »."""
    return ngettext("{count} convocation to send", "{count} convocations to send", count)


def leaving_text(leaving: Leaving) -> str:
    """« 97 e-mails remis sur 152, 31 lettres à poster »."""
    said = []
    if leaving.emails:
        said.append(
            ngettext(
                "{count} e-mail of {total} delivered",
                "{count} e-mails of {total} delivered",
                leaving.emails_left,
                total=leaving.emails,
            )
        )
    if leaving.letters_here:
        said.append(ngettext("{count} letter to post", "{count} letters to post", leaving.letters_here))
    return ", ".join(said)


def to_convene_text(count: int) -> str:
    """« 2 membres à convoquer »."""
    return ngettext("{count} member to convene", "{count} members to convene", count)


def some_names(names: Sequence[str]) -> str:
    """« Alizé Conseil, Verger Numérique et 12 autres »."""
    more = len(names) - _NAMED
    if more < 2:
        return enumeration(names)
    return enumeration((*names[:_NAMED], ngettext("{count} other", "{count} others", more)))


def channel_text(channel: Channel) -> str:
    """« E-mail », « Papier », « En main propre »."""
    return _("By hand") if channel is Channel.HAND else _(channel.label)


def ballot_pill(ballot: Ballot) -> PillSpec:
    words = {Ballot.OPEN: _("Vote"), Ballot.SECRET: _("Secret ballot"), Ballot.NONE: _("No vote")}
    return PillSpec(text=words[ballot], tone=_BALLOT_TONES[ballot])


def vote_pill(row: RollEntry | RecipientRow) -> PillSpec:
    """« 1 voix », or « Sans voix : cotisation 2027 impayée »."""
    if row.may_vote:
        return PillSpec(text=votes_text(row.votes), tone="ok", sign="done")
    if isinstance(row, RecipientRow) and row.is_candidate:
        return PillSpec(text=_("No vote: candidate"), tone="neutral", sign="none")
    is_dues = any("dues" in message for message, _values in row.reasons)
    text = _("No vote: {reason}", reason=reasons_text(row.reasons[:1]))
    return PillSpec(text=text, tone="bad" if is_dues else "neutral", sign="act" if is_dues else "none")


def steps_of(sheet: MeetingSheet) -> tuple[Step, ...]:
    """The rail of a meeting; without pouvoirs where the statutes forbid them. What was jumped over is not done."""
    is_convened = sheet.convened_on is not None and not (sheet.to_send_count or sheet.unconvened)
    is_held = sheet.state in (MeetingState.CLOSED, MeetingState.QUORUM_FAILED) or sheet.held_on < sheet.today
    is_begun = is_held or sheet.state is MeetingState.OPEN
    is_jumped = is_begun and sheet.convened_on is None
    is_ready = bool(sheet.agenda) and not sheet.gaps
    voted = sum(item.ballot is not Ballot.NONE for item in sheet.agenda)
    is_written = sheet.minutes_state in LOCKED_MINUTES
    items = ngettext("{count} item", "{count} items", len(sheet.agenda)) if is_ready else _("to complete")
    due_on = _("until {date}", date=day_month(sheet.proxies_due_on)) if sheet.proxies_due_on else ""
    written = _(MINUTES_LABELS[sheet.minutes_state]) if is_held else _("afterwards")
    steps = [
        (MeetingStep.PREPARE, _("Prepare"), items, is_ready),
        (
            MeetingStep.CONVENE,
            _("Convene"),
            _("not convened") if is_jumped else _convening(sheet, is_convened),
            None if is_jumped else is_convened,
        ),
        (MeetingStep.PROXIES, _("Proxies"), due_on, None if is_jumped else is_begun),
        (
            MeetingStep.ATTEND,
            _("Sign in"),
            _("on {date}", date=day_month(sheet.held_on)),
            is_held and any(sheet.presences.values()),
        ),
        (
            MeetingStep.VOTE,
            pgettext("step", "Vote"),
            ngettext("{count} resolution", "{count} resolutions", voted),
            is_held,
        ),
        (MeetingStep.MINUTES, pgettext("step", "Minutes"), written, is_written),
    ]
    left_out = set() if sheet.statutes.proxies_allowed else {MeetingStep.PROXIES}
    if sheet.kind not in ASSEMBLIES and not voted:
        left_out.add(MeetingStep.VOTE)
    shown = [each for each in steps if each[0] not in left_out]
    current = next((step for step, _name, _detail, is_done in shown if is_done is False), None)
    return tuple(
        Step(key=step, name=name, detail=detail, state=_state(is_done, step is current))
        for step, name, detail, is_done in shown
    )


def is_of_today(sheet: MeetingSheet) -> bool:
    """Whether the sitting is held now: it is open, or it is the day and it has not ended."""
    if sheet.state is MeetingState.OPEN:
        return True
    is_over = sheet.state in (MeetingState.CLOSED, MeetingState.QUORUM_FAILED, MeetingState.CANCELLED)
    return sheet.held_on == sheet.today and not is_over


def _state(is_done: bool | None, is_current: bool) -> StepState:
    return "done" if is_done else "current" if is_current else "later"


def _convening(sheet: MeetingSheet, is_convened: bool) -> str:
    if is_convened:
        return _("on {date}", date=day_month(sheet.convened_on)) if sheet.convened_on else ""
    if sheet.sending_id:
        return _("sending under way")
    if sheet.to_send_count:
        return _("{count} to send", count=sheet.to_send_count)
    if sheet.unconvened:
        return _("{count} more", count=len(sheet.unconvened))
    if sheet.sending.is_late:
        return _("late")
    if sheet.sending.days_left == 0:
        return _("before tonight")
    return _("until {date}", date=day_month(sheet.sending.last_on))


def group_key(kind: MeetingKind) -> str:
    """The chip under which a meeting stands."""
    if kind in ASSEMBLIES:
        return "assembly"
    return "board" if kind is MeetingKind.BOARD else "other"


def when_line(sheet: MeetingSheet, *, is_short: bool = False) -> str:
    """« jeudi 17 juin 2027 à 18 h 30 · Amphi Cassin, Clairvent, et visioconférence »; the day only when short."""
    when = _("{day} at {hour}", day=long_date(sheet.held_on), hour=time_text(sheet.starts))
    if is_short:
        return when
    place = ", ".join(part for part in (sheet.room, sheet.city) if part)
    if place and sheet.video_link:
        place = _("{place}, and video link", place=place)
    elif sheet.video_link:
        place = _("by video link")
    return " · ".join(part for part in (when, place, sheet.reference) if part)
