"""Give argparse's help and errors in the language of the screens.

argparse translates only through the environment's language and an installed catalogue, so its texts are replaced here.
"""

from __future__ import annotations

import argparse
import re
import sys
from typing import Any, NoReturn

from secretariat.core.i18n import N_, _

_HEADINGS = (N_("positional arguments"), N_("options"))

# As argparse words them. Any other error is shown as it is.
_ERRORS = (
    N_("argument {argument}: {reason}"),
    N_("the following arguments are required: {arguments}"),
    N_("unrecognized arguments: {arguments}"),
    N_("expected one argument"),
    N_("expected at least one argument"),
    N_("one of the arguments {arguments} is required"),
    N_("not allowed with argument {argument}"),
    N_("ambiguous option: {option} could match {matches}"),
    N_("ignored explicit argument {value}"),
    N_("invalid choice: {value} (choose from {choices})"),
    N_("invalid {type} value: {value}"),
)


class _TranslatedFormatter(argparse.RawDescriptionHelpFormatter):
    def add_usage(self, usage: str | None, actions: Any, groups: Any, prefix: str | None = None) -> None:
        super().add_usage(usage, actions, groups, _("usage: ") if prefix is None else prefix)

    def start_section(self, heading: str | None) -> None:
        super().start_section(_(heading) if heading in _HEADINGS else heading)


class TranslatedParser(argparse.ArgumentParser):
    """A parser whose own texts are translated, as are those of its subcommands. Descriptions keep their lines."""

    def __init__(self, **options: Any) -> None:
        super().__init__(add_help=False, formatter_class=_TranslatedFormatter, **options)
        self.add_argument("-h", "--help", action="help", help=_("show this help message and exit"))

    def error(self, message: str) -> NoReturn:
        self.print_usage(sys.stderr)
        self.exit(2, _("{program}: error: {reason}", program=self.prog, reason=_translate_error(message)) + "\n")


def _translate_error(message: str) -> str:
    for template in _ERRORS:
        pattern = re.sub(r"\\{(\w+)\\}", r"(?P<\1>.*?)", re.escape(template))
        if match := re.fullmatch(pattern, message, re.DOTALL):
            values = match.groupdict()
            if "reason" in values:
                values["reason"] = _translate_error(values["reason"])
            return _(template, **values)
    return message
