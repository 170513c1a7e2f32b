"""The figures of money: dues called and collected, subsidies received (domain 10.1)."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select

from secretariat.books.rules.periods import Span
from secretariat.dues.reads.ledger import Ledger, stands
from secretariat.dues.records import Campaign, Due
from secretariat.members.records import Category
from secretariat.reports.reads.counting import Count, Ground, grouped, hundredths, summed
from secretariat.reports.rows import Line
from secretariat.reports.rules import Lead
from secretariat.subsidies.reads import received_in
from secretariat.subsidies.records import Expense, Subsidy


def count_dues(ground: Ground, span: Span) -> Iterator[Count]:
    """Those of the campaign of the year, as they stood on the last day of the period."""
    day = span.last_on
    ledger = Ledger(day, Due.campaign_id.in_(select(Campaign.id).where(Campaign.year == span.first_on.year)))
    query = ledger.dues(Due.party_id, Due.category_id, ledger.amount, ledger.paid)
    found = ground.session.execute(query.where(stands(day), Due.called_on <= day)).all()
    dues = [
        (category, ground.line(id_, amount=hundredths(paid), whole=hundredths(called))._replace(lead=Lead.DUES))
        for id_, category, called, paid in sorted(found, key=lambda row: ground.parties[row.party_id].sort_key)
        if called or paid
    ]
    paid = [(category, line._replace(whole=None)) for category, line in dues if line.amount]
    yield summed("called", (line._replace(amount=line.whole, whole=None) for _category, line in dues))
    yield summed("collected", (line for _category, line in paid))
    yield summed("collection", (line for _category, line in dues))
    names = dict(ground.session.execute(select(Category.id, Category.name)).all())
    for category, pairs in grouped(paid, lambda pair: pair[0]).items():
        yield summed(f"due:{category}", (line for _category, line in pairs), name=names[category])


def count_subsidies(ground: Ground, span: Span) -> Iterator[Count]:
    """The public money that came in the period, and what it weighs beside the dues."""
    received = [each for each in received_in(ground.session, *span) if each.aid.is_counted]
    lines = {
        each.id: Line(f"{each.funder} · {each.title}", Lead.SUBSIDY, each.subsidy_id, each.on, hundredths(each.amount))
        for each in received
    }
    subsidies = summed("subsidies", lines.values())
    yield subsidies
    if received:
        dues = next(each for each in count_dues(ground, span) if each.key == "collected")
        if dues.value:  # with no dues in the file, the share would always be 100 %
            yield subsidies._replace(key="funding", whole=subsidies.value + dues.value)
    funders = dict(ground.session.execute(select(Subsidy.id, Subsidy.funder_id)).all())
    for funder_id, its in grouped(received, lambda each: funders[each.subsidy_id]).items():
        yield summed(f"funder:{funder_id}", (lines[each.id] for each in its), name=its[0].funder)


def count_budget(ground: Ground, span: Span) -> Iterator[Count]:
    """Expenses have a year and no day: a part of a year has no such figure."""
    if span == Span.of_months(span.first_on, 12):
        query = select(Expense.label, Expense.paid).where(Expense.year == span.first_on.year).order_by(Expense.id)
        if lines := [Line(label, amount=hundredths(paid)) for label, paid in ground.session.execute(query) if paid]:
            yield summed("budget", lines)
