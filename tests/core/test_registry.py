"""Test what reading a hook imports, and the order of its contributions."""

import pytest

from secretariat.core import registry
from secretariat.core.registry import Hook, get_features

pytestmark = pytest.mark.quick


def test_reading_a_hook_imports_only_from_the_requested_features(monkeypatch):
    imported = []
    monkeypatch.setattr(registry, "_import_feature_module", lambda feature, name: imported.append((feature.name, name)))
    Hook("search").enabled({"dues"})
    assert imported == [("dues", "hooks"), ("dues", "search")]


def test_contributions_are_sorted_by_order_then_by_feature():
    features = get_features()
    hook = Hook("module_that_no_feature_has")
    hook.add(features["members"], "third")
    hook.add(features["dues"], "second")
    hook.add(features["tasks"], "first", order=10)
    assert hook.all() == ["first", "second", "third"]
