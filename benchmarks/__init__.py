"""Measures each promise of speed beside what it is compared with, in the same run.

``python -m benchmarks [name …] [--json] [--short]`` prints, for each promise, our figure, the baseline's, their ratio
and the ratio that is promised (kept when ratio ≥ target). Times depend on the computer and on what else it does; only
ratios taken in one run are compared, runs of both sides take turns, and medians are kept. ``--short`` makes everything
small enough for continuous integration: its ratios show that the measures work, not that the promises are kept.

=============== ============================================== ======================================================
name            our work                                       baseline
=============== ============================================== ======================================================
convene         the command that prints the convocations, each typst with the same texts, its codes drawn by segno
                with its pouvoir, of 184 and of 1 000 members
cards           the command that prints 1 000 cards            the same
import          10 000 CSV rows read, checked, twins found,    the usual libraries check each cell, one set holds the
                stored and journaled                           keys seen so far, the ORM adds all rows at once
one_record      everything of one member among 100 000         the same among 1 000
check_in        all keys of a check-in among 5 000 persons     a filtered list of everybody, read again each time
closing         closing a file of ten years, which keeps a     SQLite's backup and ``integrity_check``
                copy that was read whole
growth          one member's share of an import, a campaign,   the same among 10 000
                a roll, letters and a copy among 100 000
usable          process start → members shown and a key        an empty Qt window, ``sqlite3`` and the same rows in a
                answered, 184 members                          plain table
first_visit     longest freeze when each tab, the sitting and  the second visit of the slowest tab
                the editor are shown for the first time
payment         Ctrl+Entrée → due and totals painted, among    one INSERT, one row read, one repaint
                5 000
search          key → painted, 10 000 and 100 000 members      one folded key per row in a list, a plain view
search_all      key → painted in « Rechercher partout », 5 000 ``LIKE`` on each word in the same tables, a plain list
                members and twenty years of minutes
sort            click → painted, 10 000 and 100 000 members    the same
memory          resident memory for 100 000 members shown,     the same rows as tuples in a plain model
                above an empty window
mailing         1 000 convocations with their papers: composed,  one paper compiled for each message, one connection
                kept, handed to a local server                 of ``smtplib``
mailing_memory  memory that writing to 5 000 adds               the same to 500
matching        bank lines told right at first sight; the time  « same amount, same day »; the time of one among 1 000
                of one among 100 000
preview         keystroke in a wording → page painted          the whole document made again, then its page painted
=============== ============================================== ======================================================

A row's note tells what the ratio leaves out, as the slowest key.
"""
