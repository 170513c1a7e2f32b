"""Ask with whom a person shares a household rate, when her line has no amount and nothing shows her family."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from secretariat.core.i18n import N_, _
from secretariat.core.text_normalization import group_key
from secretariat.features.member_import.amount_cells import sum_cell
from secretariat.features.member_import.imported_lines import ImportedLines
from secretariat.features.member_import.understanding.planned_families import PlannedFamilies
from secretariat.importing.values import ValueAnswers, ValueChoice, ValueQuestion

_NOBODY = ValueChoice("nobody", N_("Nobody"))


def plan_rate_partners(
    lines: ImportedLines, column: int, families: PlannedFamilies, former_rates: Mapping[int, str], answers: ValueAnswers
) -> list[ValueQuestion]:
    """Return the questions, and join the ``families`` that the answers give.

    ``column`` holds the amounts due. Whoever already has the rate in ``former_rates``, by party id, is not asked again.
    """
    payers: dict[str, int] = {}  # references, by the key of their choice
    indexes = {ref: index for index, ref in lines.refs.items()}
    for ref, index in indexes.items():
        if families.get_household_rate(ref) and sum_cell(lines.get_cells(index)[column]):
            payers[str(lines.drafts[index].key)] = ref

    def iter_choices(rate: str) -> Iterator[ValueChoice]:
        for key, ref in sorted(payers.items(), key=lambda item: len(families.list_rate_sharers(item[1]))):
            if families.get_household_rate(ref) == rate:
                yield ValueChoice(key, lines.drafts[indexes[ref]].name)

    questions: dict[int, ValueQuestion] = {}
    for ref, index in indexes.items():
        rate = families.get_household_rate(ref)
        is_new_rate = rate and rate != group_key(former_rates.get(ref, ""))
        if not is_new_rate or lines.get_cells(index)[column] or len(families.list_rate_sharers(ref)) > 1:
            continue

        if choices := tuple(iter_choices(rate)):
            name = lines.drafts[index].name
            questions[ref] = ValueQuestion(
                column=column,
                header=lines.table.headers[column],
                value=name,
                count=1,
                choices=(*choices, _NOBODY),
                wording=_("Relative who pays the household rate of {name}", name=name),
            )

    for ref, question in questions.items():
        if (payer := payers.get(answers.get(question.key, ""))) is not None:
            families.join((ref, payer))
    return list(questions.values())
