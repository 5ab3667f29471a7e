"""The fields of each kind of object. The API finds the lists of these modules."""
