"""Values for the pages of bulk edits."""
