"""How many lines about members are told right at first sight, and whether each line costs the same among many."""

from __future__ import annotations

import gc
from collections import Counter
from collections.abc import Iterable
from functools import partial

from benchmarks.bank_year import Truth, Year
from benchmarks.measure import Bench, Result, processor_seconds
from secretariat.bank.rules.matching import propose


def measure(bench: Bench) -> tuple[Result, ...]:
    """The share, beside the rule of other programs; then the growth."""
    seeds = bench.size(100, 4)
    found = judged(range(seeds))
    ours, theirs = (100 * found[side] / found["lines"] for side in ("right", "same amount, same day"))
    share = Result(
        name="matching",
        value=ours,
        unit="%",
        baseline=theirs,
        ratio=0 if found["wrong"] else ours / 90,
        target=1,
        note=f"of {found['lines']} lines about members in {seeds} years, certain or first proposal, against "
        f"“same amount, same day”; the ratio is to 90 %. Certain: {found['certain']}; certain and wrong, of all "
        f"lines: {found['wrong']}",
    )
    few, many, members = bench.size(1_000, 400), bench.size(100_000, 1_200), bench.size(2_000, 184)
    taken = bench.in_turns(bench.size(3, 1), {str(each): partial(_a_line, each, members) for each in (few, many)})
    small, large = taken[str(few)], taken[str(many)]
    growth = Result(
        name="matching growth",
        value=large,
        unit="µs",
        baseline=small,
        ratio=small / large,
        target=0.8,
        note=f"processor time of one line among {many} against among {few}, with {members} members, indexes left out",
    )
    return share, growth


def judged(seeds: Iterable[int]) -> Counter[str]:
    """Of the ``lines`` about members, those that are ``right`` and ``certain``; of all, the certain and ``wrong``."""
    found: Counter[str] = Counter()
    for seed in seeds:
        year = Year(seed)
        for truth, proposals in year.played():
            is_right = bool(proposals) and truth.is_told_by(proposals[0])
            is_certain = bool(proposals) and proposals[0].is_certain
            found["wrong"] += is_certain and not is_right
            if truth.is_about_members:
                found.update(lines=1, right=is_right, certain=is_certain)
                found["same amount, same day"] += _is_found_by_others(truth, year)
    return found


def _is_found_by_others(truth: Truth, year: Year) -> bool:
    """Their rule finds what was typed with the amount and the day of a line, and nothing that was not typed."""
    line, first = truth.line, truth.shares[0]
    same = [each.id for each in year.typed if (each.amount, each.paid_on) == (line.amount, line.booked_on)]
    same += (each.id for each in year.slips if (each.total, each.deposited_on) == (line.amount, line.booked_on))
    return same == [first.payment_id or first.slip_id]


def _a_line(lines: int, members: int) -> float:
    """Microseconds of one line; the lines of a year are told again and again, so that the mixture stays the same."""
    year = Year(0, members, 2 * members)
    pool, known = [each.line for each in year.truths], year.known()
    chosen = [pool[at * 7919 % len(pool)]._replace(id=at) for at in range(lines)]
    gc.set_threshold(100_000)  # as a command does
    start = processor_seconds()
    propose((), known)
    indexed = processor_seconds()
    propose(chosen, known)
    return (processor_seconds() - indexed - (indexed - start)) / lines * 1e6
