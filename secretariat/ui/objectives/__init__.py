"""Objectives and their actions."""
