"""The findings in words, the same on the screen and on paper: each fact with its source, and the rule beside it."""

from __future__ import annotations

from collections.abc import Iterable
from fractions import Fraction
from string import ascii_uppercase

from secretariat.association.rules import Statutes
from secretariat.base.formats import date_text, enumeration, percent, short_date
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.text import sort_name
from secretariat.guard.rows import Chapter, Findings, Point, WeighedGroup
from secretariat.guard.rules import Link, Tie

_RECORDS = N_("from the records of the members")
_SOURCES = {
    Tie.PAYER: N_("from records and payments"),
    Tie.REPRESENTATIVE: N_("from the contacts"),
    Tie.DOMAIN: N_("from records and contacts"),
}


def title() -> str:
    return _("Ties between voters")


def caution() -> str:
    return _("For the executive committee only. This page brings known facts together; it accuses nobody.")


def basis(found: Findings) -> str:
    """Which assembly, and what shares are shares of."""
    said = _("{title}, {date}.", title=found.title, date=date_text(found.held_on))
    counted = {"voters": found.voters, "votes": found.votes, "date": date_text(found.today)}
    if found.is_in_room:
        return f"{said} " + _("Voters: {voters}; votes in the room, pouvoirs included: {votes}.", **counted)
    return f"{said} " + _("Voters on {date}: {voters}; votes if all come: {votes}.", **counted)


def chapters(found: Findings) -> tuple[Chapter, ...]:
    """Groups, admissions, pouvoirs; then weak links, where there are any."""
    weak = tuple(Point(text=_link(found, each)) for each in found.weak_links)
    more = Chapter(title=_("Weak links"), points=weak, rule=_("An address alone says little: many share a building."))
    return _groups(found), _admissions(found), _proxies(found), *((more,) if weak else ())


def _names(found: Findings, party_ids: Iterable[int]) -> str:
    return enumeration(sorted((found.names[each] for each in party_ids), key=sort_name))


def _link(found: Findings, link: Link, among: frozenset[int] = frozenset()) -> str:
    said = _(
        "{tie}: {value} ({source})", tie=_(link.tie.label), value=link.shown, source=_(_SOURCES.get(link.tie, _RECORDS))
    )
    return said if link.party_ids == among else f"{said} – {_names(found, link.party_ids)}"


def _statutes(statutes: Statutes, name: str) -> str:
    article = statutes.articles.get(name, "")
    return _("The statutes ({article})", article=article) if article else _("The statutes in force")


def _group(found: Findings, rank: int, weighed: WeighedGroup) -> Point:
    ids = weighed.group.party_ids
    counted = (
        ngettext(
            "{count} member ({share} of the voters)",
            "{count} members ({share} of the voters)",
            len(ids),
            share=percent(Fraction(len(ids), found.voters)),
        ),
        ngettext("{count} pouvoir in hand", "{count} pouvoirs in hand", weighed.proxies) if weighed.proxies else "",
        ngettext(
            "{count} vote of {votes} ({share})",
            "{count} votes of {votes} ({share})",
            weighed.votes,
            votes=found.votes,
            share=percent(Fraction(weighed.votes, found.votes or 1)),
        ),
    )
    return Point(
        text=_(
            "Group {letter}: {facts}.",
            letter=ascii_uppercase[rank % 26] + str(rank // 26 or ""),
            facts=", ".join(filter(None, counted)),
        ),
        facts=(
            _names(found, ids),
            *(_link(found, each, ids) for each in weighed.group.links),
            *((_("Without its votes the quorum would not be reached."),) if weighed.makes_quorum else ()),
        ),
        is_over_limit=weighed.is_over_limit,
    )


def _groups(found: Findings) -> Chapter:
    points = [_group(found, rank, each) for rank, each in enumerate(found.groups)]
    limit = percent(Fraction(found.limits.group_percent, 100))
    if found.smaller_groups:
        points.append(
            Point(
                text=ngettext(
                    "{count} group has less than {limit} of the votes.",
                    "{count} groups each have less than {limit} of the votes.",
                    found.smaller_groups,
                    limit=limit,
                )
            )
        )
    nothing = Point(text=_("No voters share a company number, a group, a representative, a domain or a payer."))
    return Chapter(
        title=_("Groups of voters"),
        points=tuple(points) or (nothing,),
        rule=_("Marked from {limit} of the votes. A tie takes no vote away.", limit=limit),
    )


def _admissions(found: Findings) -> Chapter:
    count, statutes = len(found.newcomers), found.statutes
    said = ngettext(
        "{count} voter of {voters} ({share}) was admitted in the {days} days before the assembly.",
        "{count} voters of {voters} ({share}) were admitted in the {days} days before the assembly.",
        count,
        voters=found.voters,
        share=percent(Fraction(count, found.voters or 1)),
        days=found.limits.days,
    )
    if not count:
        said = _("No voter was admitted in the {days} days before the assembly.", days=found.limits.days)
    listed = ", ".join(f"{found.names[id_]} ({short_date(on)})" for id_, on in found.newcomers.items())
    sponsors = (
        Point(
            text=_("{sponsor} is the sponsor of {count} of them.", sponsor=each.shown, count=len(each.party_ids)),
            facts=(_names(found, each.party_ids),),
            is_over_limit=True,
        )
        for each in found.sponsors
    )
    rules = [_("Marked from {limit} of the voters.", limit=percent(Fraction(found.limits.newcomers_percent, 100)))]
    if count and not found.is_surge:
        rules.append(_("It is not reached: nobody is named."))
    if months := statutes.voting_seniority_months:
        rules.append(
            ngettext(
                "{statutes} ask for {count} month of membership before voting.",
                "{statutes} ask for {count} months of membership before voting.",
                months,
                statutes=_statutes(statutes, "voting_seniority_months"),
            )
        )
    else:
        rules.append(_("No recorded rule asks for seniority before voting."))
    if statutes.admissions_by_board:
        by_board = _statutes(statutes, "admissions_by_board")
        rules.append(_("{statutes} have the board decide on admissions.", statutes=by_board))
    first = Point(text=said, facts=(listed,) if found.is_surge else (), is_over_limit=found.is_surge)
    return Chapter(title=_("Recent admissions"), points=(first, *sponsors), rule=" ".join(rules))


def _proxies(found: Findings) -> Chapter:
    statutes, least = found.statutes, found.limits.proxies
    points = tuple(
        Point(
            text=ngettext(
                "{name} is named by {count} pouvoir.",
                "{name} is named by {count} pouvoirs.",
                len(each.givers),
                name=found.names[each.party_id],
            ),
            facts=(
                _names(found, each.givers),
                *(
                    (
                        ngettext(
                            "{count} of them does not count in these hands.",
                            "{count} of them do not count in these hands.",
                            each.beyond,
                        ),
                    )
                    * bool(each.beyond)
                ),
            ),
            is_over_limit=True,
        )
        for each in found.holders
    )
    if not statutes.proxies_allowed:
        rule = _("{statutes} allow no pouvoir.", statutes=_statutes(statutes, "proxies_allowed"))
    elif statutes.max_proxies is None:
        rule = _("No recorded rule limits the pouvoirs that one person holds.")
    else:
        rule = _(
            "{statutes} limit the pouvoirs of one person to {most}: any more are not counted.",
            statutes=_statutes(statutes, "max_proxies"),
            most=statutes.max_proxies,
        )
        rule += "" if statutes.president_is_capped else " " + _("This limit does not hold for who presides.")
    nothing = ngettext("Nobody holds a pouvoir.", "Nobody holds {count} pouvoirs or more.", least)
    return Chapter(title=_("Pouvoirs in one hand"), points=points or (Point(text=nothing),), rule=rule)
