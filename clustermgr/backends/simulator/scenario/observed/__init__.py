"""Set-ups that describe an observed state, as copies of clusters do (docs/reference/scenarios.md)."""
