"""Approval by a second person: who may decide, and what a decision does. `clusters.operations` stores requests."""
