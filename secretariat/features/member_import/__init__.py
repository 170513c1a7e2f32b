"""Import members from other programs' files: map the columns, match the lines and apply them in one step.

The amounts and payments of a list are left to ``dues``, which implements ``hookspecs.LISTED_PAYMENTS``. Its
signatures are left to ``charters``, through ``SIGNATURE_COLUMNS``.
"""

from secretariat.core.registry import Feature

FEATURE = Feature(package=__name__, depends_on=("association", "members"))
