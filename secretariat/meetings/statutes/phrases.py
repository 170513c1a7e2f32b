"""What rules give for one assembly, in figures and words; and an answer as it is read."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date

from secretariat.association.rules import BlankProxies, Statutes, Territory, quorum_threshold
from secretariat.base.formats import NO_BREAK, enumeration, long_date
from secretariat.base.i18n import _, ngettext
from secretariat.meetings.phrases import bounds_text, clauses, majority_text, notice_text, quorum_share, with_caution
from secretariat.meetings.preparing.rules import earliest_second
from secretariat.meetings.rules import RollEntry, quorum_figures, sending_limit
from secretariat.meetings.statutes.rows import Effect
from secretariat.meetings.statutes.rules import Answer, Question
from secretariat.meetings.statutes.rules.blanks import ASKERS
from secretariat.meetings.statutes.rules.sentences import BLANK_PROXY, CONVENER


@dataclass(frozen=True, slots=True, kw_only=True)
class Case:
    """An assembly under given rules: those of both kinds with their rolls, and those of the board with its size."""

    held_on: date
    territory: Territory
    ordinary: Statutes
    extraordinary: Statutes
    board: Statutes
    roll: Sequence[RollEntry]
    extraordinary_roll: Sequence[RollEntry]
    board_count: int


def effects(case: Case) -> dict[str, Effect]:
    """Every figure, in the order of the questions."""
    extra, second = case.extraordinary, case.ordinary if case.ordinary.quorum else case.extraordinary
    found = (
        _convener(case),
        _always(_notice(case)),
        _always(_voters(case)),
        _always(_quorum("quorum", _("Quorum"), case.roll, case.ordinary)),
        _second(case, second),
        _always(_proxies(case.ordinary)),
        _always(_majority("majority", _("A decision is taken"), case.ordinary)),
        _secrecy(case.ordinary),
        _advance(case.ordinary),
        _quorum("extraordinary", _("Quorum of the extraordinary assembly"), case.extraordinary_roll, extra),
        _majority("change", _("The statutes are changed"), extra),
        _board(case),
        _vacancy(case.board),
    )
    return {each.key: each for each in found}


def _always(effect: Effect) -> Effect:
    """Shown whatever the question."""
    return replace(effect, is_shown_always=True)


def _effect(key: str, title: str, value: str, detail: str, rules: Statutes, *names: str) -> Effect:
    """With the article of the first of these rules that has one."""
    article = next((rules.articles[name] for name in names if name in rules.articles), "")
    detail = f"{detail}{NO_BREAK}({article})" if detail and article else detail or article
    question = {"proxies": "cap", "extraordinary": "extraordinary_quorum", "board": "board_meeting"}.get(key, key)
    return Effect(key=key, title=title, value=value, detail=detail, question=question, is_law=not rules.says(*names))


def _convener(case: Case) -> Effect:
    rules = case.ordinary
    asked = next((each for each in (rules, case.extraordinary) if each.request_share), None)
    detail = ""
    if asked is not None and asked.request_share is not None:
        members = quorum_figures(case.roll, rules).member_count
        count = quorum_threshold(members, asked.request_share, asked.request_plus_one)
        detail = ngettext("{count} member may demand one", "{count} members may demand one", count)
    who = CONVENER.blanks["organ"].word((rules.convening_organ,))
    return _effect("convener", _("Who convenes"), who, detail, rules, "convening_organ")


def _notice(case: Case) -> Effect:
    limit = sending_limit(case.held_on, case.ordinary, case.territory, case.held_on)
    detail = _("{notice} before", notice=notice_text(limit))
    detail = _("{text} (advised)", text=detail) if limit.is_advised else with_caution(detail, limit.is_cautious)
    return _effect("notice", _("Last day of sending"), _day(limit.last_on), detail, case.ordinary, "notice_days")


def _voters(case: Case) -> Effect:
    figures = quorum_figures(case.roll, case.ordinary)
    detail = ""
    if figures.without_vote_count:
        detail = ngettext(
            "of {all}: {count} has no vote",
            "of {all}: {count} have no vote",
            figures.without_vote_count,
            all=figures.member_count,
        )
    if figures.vote_count != figures.voter_count:
        detail = clauses((detail, ngettext("{count} vote", "{count} votes", figures.vote_count)))
    value = ngettext("{count} member", "{count} members", figures.voter_count)
    names = ("requires_up_to_date", "voting_seniority_months", "organisations_vote", "requires_attendance")
    return _effect("voters", _("Voting"), value, detail, case.ordinary, *names)


def _quorum(key: str, title: str, roll: Sequence[RollEntry], rules: Statutes) -> Effect:
    figures = quorum_figures(roll, rules)
    if figures.threshold is None or figures.fraction is None:
        return _effect(key, title, _("no quorum"), "", rules, "quorum")
    count = figures.threshold
    value = (
        ngettext("{count} vote", "{count} votes", count)
        if figures.counts_votes
        else ngettext("{count} member", "{count} members", count)
    )
    detail = _("{share}, of {count}", share=quorum_share(figures), count=figures.base)
    if bounds := bounds_text(figures.floor, figures.cap):
        detail += bounds
    elif figures.base * figures.fraction % 1 and not figures.is_strict:
        detail += ", " + _("rounded up")
    return replace(_effect(key, title, value, detail, rules, "quorum"), share=min(1, count / max(figures.base, 1)))


def _second(case: Case, rules: Statutes) -> Effect:
    quorum = _quorum("second", "", case.roll, rules.on_second_call())
    detail = _("from {day} on", day=_day(earliest_second(case.held_on, rules))) if rules.second_gap_days else ""
    return _effect("second", _("Second assembly"), quorum.value, detail, rules, "second_without_quorum")


def _proxies(rules: Statutes) -> Effect:
    if not rules.proxies_allowed:
        return _effect("proxies", _("Proxies"), _("none"), "", rules, "proxies_allowed")
    count = rules.max_proxies
    value = _("without limit") if count is None else _("{count} at most", count=count)
    is_told = rules.blank_proxies is not BlankProxies.VOID
    what = BLANK_PROXY.blanks["what"].word((rules.blank_proxies,))
    detail = _("without a name: {what}", what=what) if is_told else ""
    return _effect("proxies", _("Proxies"), value, detail, rules, "max_proxies")


def _majority(key: str, title: str, rules: Statutes) -> Effect:
    detail = _("the president decides a tie") if rules.casting_vote else ""
    return _effect(key, title, _("with {majority}", majority=majority_text(rules)), detail, rules, "majority")


def _board(case: Case) -> Effect:
    rules, title = case.board, _("Quorum of the board")
    if rules.quorum is None or not case.board_count:
        value = _("no quorum") if rules.quorum is None else _("nobody sits yet")
        return _effect("board", title, value, "", rules, "quorum")
    count = quorum_threshold(case.board_count, rules.quorum, rules.quorum_is_strict)
    value = ngettext("{count} member", "{count} members", count)
    return _effect("board", title, value, _("of {count} in office", count=case.board_count), rules, "quorum")


def _secrecy(rules: Statutes) -> Effect:
    count, share = rules.secret_if_asked_by, rules.secret_if_asked_share
    if not count and not share:  # no article of theirs says so
        return _effect("secret", _("Secret ballot"), _("as the chair decides"), "", rules)
    value = _("at the request {who}", who=ASKERS.word((count, None if share is None else str(share))))
    return _effect("secret", _("Secret ballot"), value, "", rules, "secret_if_asked_by", "secret_if_asked_share")


def _advance(rules: Statutes) -> Effect:
    ways = [_("online")] * rules.electronic_vote_allowed + [_("by correspondence")] * rules.postal_vote_allowed
    names, value = ("electronic_vote_allowed", "postal_vote_allowed"), enumeration(ways) or _("not provided for")
    return _effect("advance", _("Voting before the sitting"), value, "", rules, *names)


def _vacancy(rules: Statutes) -> Effect:
    value = _("filled by the board") if rules.co_option_allowed else _("waits for the assembly")
    return _effect("vacancy", _("Vacant seat"), value, "", rules, "co_option_allowed")


def _day(day: date) -> str:
    return long_date(day).removesuffix(f" {day.year}")


def answer_pieces(question: Question, answer: Answer) -> Iterator[tuple[str, bool]]:
    """An answer as it is read, each piece with whether it fills a blank."""
    if question.main.key not in answer.lines:
        said = _("{title}: our statutes do not speak of it.", title=_(question.title))
        yield f"{said} {_(question.silence)}", False
    for line in question.lines:
        if line.key in answer.lines:
            if line is not question.main:
                yield " ", False
            yield from ((words, bool(name)) for words, name in line.pieces(answer.lines[line.key]))


def waiting_text(count: int) -> str:
    return ngettext("{count} question waits for its answer.", "{count} questions wait for their answer.", count)


def answer_text(question: Question, answer: Answer) -> str:
    return "".join(words for words, _is_blank in answer_pieces(question, answer))
