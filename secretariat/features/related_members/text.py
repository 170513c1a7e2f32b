"""Write the related members report for screen and print: each fact with its source and its rule."""

from __future__ import annotations

from collections.abc import Iterable
from fractions import Fraction
from string import ascii_uppercase

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date, format_list, format_percent, format_short_date
from secretariat.core.text_normalization import sort_name
from secretariat.features.association.rules import Statutes
from secretariat.features.related_members.rows import (
    FindingsChapter,
    FindingText,
    RelatedVotersReport,
    ReportedProxyHolder,
    VoterGroupWeight,
)
from secretariat.features.related_members.rules import MemberRelationKind, SharedMemberFact

_RECORDS = N_("from the records of the members")
_SOURCES = {
    MemberRelationKind.PAYER: N_("from records and payments"),
    MemberRelationKind.REPRESENTATIVE: N_("from the contacts"),
    MemberRelationKind.NAMESAKE: N_("from the contacts"),
    MemberRelationKind.DOMAIN: N_("from records and contacts"),
}


def get_report_title() -> str:
    return _("Links between voters")


def get_report_disclaimer() -> str:
    return _("This page is for the officers only. It presents facts and accuses nobody.")


def format_report_basis(findings: RelatedVotersReport) -> str:
    """Describe the assembly and the totals of voters and votes that percentages refer to."""
    text = _("{title}, {date}.", title=findings.title, date=format_date(findings.held_on))
    counted = {"voters": findings.voters, "votes": findings.votes, "date": format_date(findings.today)}
    if findings.is_in_room:
        return f"{text} " + _("Voters: {voters}. Votes at the meeting, including proxies: {votes}.", **counted)
    return f"{text} " + _("Voters on {date}: {voters}. Votes if all attend: {votes}.", **counted)


def build_report_chapters(findings: RelatedVotersReport) -> tuple[FindingsChapter, ...]:
    """Build the report's chapters: voter groups, recent admissions, proxies and any weak links."""
    chapters = [_build_groups_chapter(findings), _build_admissions_chapter(findings), _build_proxies_chapter(findings)]
    if findings.weak_links:
        weak_chapter = FindingsChapter(
            title=_("Uncertain links"),
            points=tuple(FindingText(text=_format_link(findings, link)) for link in findings.weak_links),
            rule=_("A shared address or name does not prove a link. These members may be neighbours or namesakes."),
        )
        chapters.append(weak_chapter)
    return tuple(chapters)


def format_alert_count(findings: RelatedVotersReport) -> str:
    """Say how many findings reach their threshold, without naming anybody; empty if none does."""
    count = 0
    for chapter in build_report_chapters(findings):
        count += sum(point.is_over_limit for point in chapter.points)
    if not count:
        return ""
    return ngettext("{count} alert threshold reached", "{count} alert thresholds reached", count)


def _format_names(findings: RelatedVotersReport, party_ids: Iterable[int]) -> str:
    return format_list(sorted((findings.names[party_id] for party_id in party_ids), key=sort_name))


def _format_link(findings: RelatedVotersReport, link: SharedMemberFact, among: frozenset[int] = frozenset()) -> str:
    """Describe a shared fact with its source. Its members are named, unless they are exactly the group ``among``."""
    text = _(
        "{tie}: {value} ({source})",
        tie=_(link.kind.label),
        value=link.display_text,
        source=_(_SOURCES.get(link.kind, _RECORDS)),
    )
    return text if link.party_ids == among else f"{text} – {_format_names(findings, link.party_ids)}"


def _cite_statutes(statutes: Statutes, name: str) -> str:
    article = statutes.articles.get(name, "")
    return _("The statutes ({article})", article=article) if article else _("The statutes in force")


def _build_group_point(findings: RelatedVotersReport, rank: int, weighed: VoterGroupWeight) -> FindingText:
    ids = weighed.group.party_ids
    counted = (
        ngettext(
            "{count} member ({share} of the voters)",
            "{count} members ({share} of the voters)",
            len(ids),
            share=format_percent(Fraction(len(ids), findings.voters)),
        ),
        ngettext("{count} proxy held", "{count} proxies held", weighed.proxies) if weighed.proxies else "",
        ngettext(
            "{count} vote of {votes} ({share})",
            "{count} votes of {votes} ({share})",
            weighed.votes,
            votes=findings.votes,
            share=format_percent(Fraction(weighed.votes, findings.votes or 1)),  # 0 % if there is no vote
        ),
    )

    facts = [_format_names(findings, ids), *(_format_link(findings, link, ids) for link in weighed.group.links)]
    if weighed.makes_quorum:
        facts.append(_("Without its votes the quorum would not be reached."))

    text = _("Group {letter}: {facts}.", letter=_format_group_letter(rank), facts=", ".join(filter(None, counted)))
    return FindingText(text=text, facts=tuple(facts), is_over_limit=weighed.is_over_limit)


def _format_group_letter(rank: int) -> str:
    """Name the group of a zero-based rank: A to Z, then A1 to Z1, and so on."""
    cycle, index = divmod(rank, len(ascii_uppercase))
    return f"{ascii_uppercase[index]}{cycle}" if cycle else ascii_uppercase[index]


def _build_groups_chapter(findings: RelatedVotersReport) -> FindingsChapter:
    points = [_build_group_point(findings, rank, group) for rank, group in enumerate(findings.groups)]
    limit = format_percent(Fraction(findings.limits.group_percent, 100))
    if findings.smaller_groups:
        points.append(
            FindingText(
                text=ngettext(
                    "{count} group has less than {limit} of the votes.",
                    "{count} groups each have less than {limit} of the votes.",
                    findings.smaller_groups,
                    limit=limit,
                )
            )
        )

    fallback = FindingText(text=_("No voters share a company number, a group, a representative, a domain or a payer."))
    return FindingsChapter(
        title=_("Groups of voters"),
        points=tuple(points) or (fallback,),
        rule=_("A group is flagged from {limit} of the votes. Its members keep their votes.", limit=limit),
    )


def _build_admissions_chapter(findings: RelatedVotersReport) -> FindingsChapter:
    points = [_build_newcomers_point(findings)]
    for sponsor in findings.sponsors:
        text = _(
            "{sponsor} is the sponsor of {count} of them.", sponsor=sponsor.display_text, count=len(sponsor.party_ids)
        )
        points.append(FindingText(text=text, facts=(_format_names(findings, sponsor.party_ids),), is_over_limit=True))
    return FindingsChapter(title=_("Recent admissions"), points=tuple(points), rule=_format_admission_rules(findings))


def _build_newcomers_point(findings: RelatedVotersReport) -> FindingText:
    """Count the recent admissions, and name the newcomers only if they reach the threshold."""
    count = len(findings.newcomers)
    if not count:
        return FindingText(
            text=_("No voter was admitted in the {days} days before the assembly.", days=findings.limits.days)
        )

    text = ngettext(
        "{count} voter of {voters} ({share}) was admitted in the {days} days before the assembly.",
        "{count} voters of {voters} ({share}) were admitted in the {days} days before the assembly.",
        count,
        voters=findings.voters,
        share=format_percent(Fraction(count, findings.voters or 1)),
        days=findings.limits.days,
    )
    if not findings.is_surge:
        return FindingText(text=text)

    listed = ", ".join(f"{findings.names[id_]} ({format_short_date(on)})" for id_, on in findings.newcomers.items())
    return FindingText(text=text, facts=(listed,), is_over_limit=True)


def _format_admission_rules(findings: RelatedVotersReport) -> str:
    limit = format_percent(Fraction(findings.limits.newcomers_percent, 100))
    rules = [_("Admissions are flagged from {limit} of the voters.", limit=limit)]
    if findings.newcomers and not findings.is_surge:
        rules.append(_("This threshold is not reached, so no names are shown."))

    statutes = findings.statutes
    if months := statutes.voting_seniority_months:
        rules.append(
            ngettext(
                "{statutes} ask for {count} month of membership before voting.",
                "{statutes} ask for {count} months of membership before voting.",
                months,
                statutes=_cite_statutes(statutes, "voting_seniority_months"),
            )
        )
    else:
        rules.append(_("No recorded rule asks for seniority before voting."))

    if statutes.admissions_by_board:
        by_board = _cite_statutes(statutes, "admissions_by_board")
        rules.append(_("{statutes} have the board decide on admissions.", statutes=by_board))
    return " ".join(rules)


def _build_proxies_chapter(findings: RelatedVotersReport) -> FindingsChapter:
    statutes = findings.statutes
    threshold = findings.limits.proxies
    points = tuple(
        FindingText(
            text=ngettext(
                "{count} proxy names {name}.",
                "{count} proxies name {name}.",
                len(holder.givers),
                name=findings.names[holder.party_id],
            ),
            facts=_list_holder_facts(findings, holder),
            is_over_limit=True,
        )
        for holder in findings.holders
    )

    if not statutes.proxies_allowed:
        rule = _("{statutes} do not allow proxies.", statutes=_cite_statutes(statutes, "proxies_allowed"))
    elif statutes.max_proxies is None:
        rule = _("No recorded rule limits the number of proxies per person.")
    else:
        rule = _(
            "{statutes} limit proxies to {most} per person. Extra proxies are not counted.",
            statutes=_cite_statutes(statutes, "max_proxies"),
            most=statutes.max_proxies,
        )
        if not statutes.president_is_capped:
            rule += " " + _("This limit does not apply to the chair.")

    fallback = ngettext("Nobody holds a proxy.", "Nobody holds {count} proxies or more.", threshold)
    return FindingsChapter(
        title=_("Proxies held by one person"), points=points or (FindingText(text=fallback),), rule=rule
    )


def _list_holder_facts(findings: RelatedVotersReport, holder: ReportedProxyHolder) -> tuple[str, ...]:
    givers = _format_names(findings, holder.givers)
    if not holder.beyond:
        return (givers,)
    excess = ngettext(
        "{count} of these proxies is over the limit and is not counted.",
        "{count} of these proxies are over the limit and are not counted.",
        holder.beyond,
    )
    return givers, excess
