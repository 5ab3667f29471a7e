"""The texts of copies and rehearsals."""
