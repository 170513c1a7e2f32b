"""Turn the lines of a list into drafts of members, one for each person or organisation."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from datetime import date
from functools import cache

from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import name_key, normalize
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.order_columns import OrderColumns
from secretariat.features.member_import.rows import ImportProposal, MemberImportAction
from secretariat.features.member_import.understanding.deciding_columns import DecidingColumns
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.known_records import KnownMembers
from secretariat.features.member_import.understanding.parent_groups import resolve_parent_groups
from secretariat.features.member_import.understanding.payer_details import PayerColumns
from secretariat.features.member_import.understanding.row_parser import MemberRowParser
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.features.members.rules.extra_fields import parse_extra_values
from secretariat.formats.statements.bank_keywords import is_refunded

ErasureCheck = Callable[[str, Sequence[str]], bool]
"""Return whether the line of an order, given by its name and its cells, is about somebody who was anonymised."""


class ParsedMemberList:
    """A list whose columns are understood on construction, and whose lines become ``drafts`` with ``parse``.

    Attributes:
        is_opt_out: Whether the file lists those who unsubscribed, rather than members.
        wanted_keys: The keys of the lines from which the user chose to create a member.
        warnings: The notes on whole columns.
        split_proposals: One for each line that names two people, unless an earlier import split it.
        whole_names: By line, the name key of a couple that is split after being imported as one member.
        unknown_groups: The names of the groups of companies that have no record.
    """

    def __init__(self, command: ImportMembers, known: KnownMembers, today: date) -> None:
        self.command = command
        self.known = known
        self.today = today
        self._member_names = Counter(row.folded_name for row in known.identities)

        source = command.source
        self.orders = OrderColumns(source.table.headers)
        self.deciding = DecidingColumns(
            source.table, command.mapping.keys, command.answers.values, today, source.file_name
        )
        self.is_opt_out = bool(known.identities) and self.deciding.is_opt_out_list()
        self.wanted_keys = {key for key, choice in command.choices.items() if choice is MemberImportAction.CREATE}

        self.drafts: list[MemberImportDraft] = []
        self.warnings: list[str] = []
        self.split_proposals: list[ImportProposal] = []
        self.whole_names: dict[int, str] = {}
        self.unknown_groups: set[str] = set()

    def parse(self, is_erased: ErasureCheck | None, progress: Progress) -> None:
        """Fill ``drafts``. Columns named like a custom field are parsed as that field's type."""
        source = self.command.source
        mapping = self.command.mapping
        reader = MemberRowParser(
            source.table,
            mapping,
            today=self.today,
            territory=self.known.territory,
            members=self.wanted_keys,
            names=self._member_names,
            member_kind=source.member_kind,
            splits=self._decide_split if source.member_kind.has_persons and not self.is_opt_out else None,
        )

        fields = self.known.custom_fields
        titles = {normalize(field.title) for field in fields} if KEPT_AS_EXTRA in mapping.keys else ()
        is_custom = cache(lambda title: normalize(title) in titles)
        payer_columns = PayerColumns(source.table.headers, mapping.keys)

        for draft in reader.iter_drafts(progress):
            cells = source.table.rows[draft.row].cells
            values = draft.values
            draft.payer_keys = payer_columns.find_payer_keys(draft, cells)
            if titles and any(map(is_custom, values.get(KEPT_AS_EXTRA, ()))):
                values[KEPT_AS_EXTRA], warnings = parse_extra_values(values[KEPT_AS_EXTRA], fields, self.today)
                draft.warnings += tuple(warnings)
            if self.orders.is_order_list:
                self._set_aside_order_line(draft, cells, is_erased)
            if not draft.reasons or self.is_opt_out:
                self.deciding.apply(draft, draft.cells or cells)
            self.drafts.append(draft)

        self.warnings = reader.column_warnings
        if self.known.groups is not None:
            self.unknown_groups = resolve_parent_groups(self.known.groups, self.drafts)

    def _set_aside_order_line(
        self, draft: MemberImportDraft, cells: Sequence[str], is_erased: ErasureCheck | None
    ) -> None:
        """Keep a gift, a refund or an erased person from making a member. The money is read with the dues."""
        if is_refunded(self.orders.get_cell(cells, "status")):
            draft.reasons = (_("This line was refunded. It adds no member."),)
            draft.handling = _("Refunded")
        elif self.orders.is_gift_line(cells):
            draft.reasons = (_("This line is a gift, not a membership."),)
            draft.handling = _("Gift")
        elif is_erased and is_erased(draft.name, cells):
            draft.reasons = (_("This line is about a person who was anonymised. It is not imported."),)
            draft.handling = _("Anonymised person, not imported")

    def _decide_split(self, draft: MemberImportDraft) -> bool:
        """Return whether to split a line that names two people, and propose it unless an earlier import did it."""
        assert draft.couple is not None
        keys = [name_key(name.first_name + name.last_name) for name in draft.couple.names]
        is_known = draft.match_key in self._member_names
        is_one_member = is_known and draft.match_key not in keys
        if not is_one_member and all(self._member_names[key] >= keys.count(key) for key in keys):
            return True

        first, second = (f"{name.first_name or name.civility} {name.last_name}".strip() for name in draft.couple.names)
        key = f"split:{draft.line}"
        are_named = all(name.first_name for name in draft.couple.names)  # « M. et Mme DUVAL » may be one membership
        is_accepted = self.command.answers.accepts(key, by_default=are_named and not is_known)
        text = _("Two people of one family: {first} and {second}", first=first, second=second)
        self.split_proposals.append(ImportProposal(key=key, line=draft.line, text=text, is_accepted=is_accepted))

        if is_accepted and is_known:
            self.whole_names[draft.line] = draft.match_key
        return is_accepted
