"""The time bar: its lengths, the counts of changes, and where its marks are."""
