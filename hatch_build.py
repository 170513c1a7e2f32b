"""Compile the translation catalogues into one ``.mo`` file per language at build time."""

from __future__ import annotations

import importlib.util
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class CompileCatalogues(BuildHookInterface[Any]):
    """Hatch hook that runs before a wheel or an editable install is built."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        source = Path(self.root, "secretariat", "core", "catalogues.py")
        spec = importlib.util.spec_from_file_location("catalogues", source)
        assert spec is not None
        assert spec.loader is not None
        catalogues = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(catalogues)
        for po in Path(self.root, "resources", "locale").glob("*.po"):
            compiled = catalogues.compile_beside(po)
            build_data["artifacts"].append(str(compiled.relative_to(self.root)).replace("\\", "/"))
