"""Manage members' projects that apply for a label awarded by a committee."""
