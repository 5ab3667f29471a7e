"""The pages of copies, recordings and ready-made rehearsals."""
