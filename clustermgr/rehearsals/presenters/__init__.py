"""What the pages of copies, recordings and ready-made rehearsals show."""
