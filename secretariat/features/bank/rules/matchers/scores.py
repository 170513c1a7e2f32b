"""Define the limits, scores and penalties that the matchers share.

Changes of a few points, which the matchers write in place, only put one payer's proposals in order.
"""

from __future__ import annotations

from secretariat.features.bank.rules.proposals import PROBABLE_SCORE

# Usual and maximum number of days between a payment entered by hand and its bank line.
USUAL_GAP_DAYS = 15
MAX_GAP_DAYS = 180
CASHING_DAYS = 60  # days within which a cheque that was sent is cashed
MAX_PROPOSALS = 5  # for one line
MAX_CANDIDATES = 3  # payments or slips that one search returns
MAX_SAME_AMOUNT = 3  # records that are proposed for their amount alone
MAX_COMBINED_DUES = 8  # bounds the search for several dues that add up to a line
GOOD_SCORE = 90
ABOVE_PROBABLE_SCORE = PROBABLE_SCORE + 2
HINT_SCORE = 74
WEAK_SCORE = 50

# The scores of proposals for a line that names no payer.
UNNAMED_SCORE = 50
AMOUNT_ONLY_SCORE = 45

# These lower the payer's score if the amount is not the one owed.
EXCESS_PENALTY = 14
PARTIAL_PENALTY = 18
