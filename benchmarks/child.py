"""Call ``module:function`` with JSON arguments and print its result as a last line of JSON."""

from __future__ import annotations

import importlib
import json
import sys


def print_result(result: object) -> None:
    print(f"\n{json.dumps(result)}", flush=True)


if __name__ == "__main__":
    module, function = sys.argv[1].split(":")
    result = getattr(importlib.import_module(f"benchmarks.{module}"), function)(*json.loads(sys.argv[2]))
    print_result(result)
