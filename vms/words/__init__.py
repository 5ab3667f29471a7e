"""The texts of virtual machines, in Microsoft's terms."""
