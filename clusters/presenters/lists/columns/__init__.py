"""The columns of each list. A column shows fields of the listed object or its `extras`, and states its width."""
