"""What somebody with limited permissions may do: some actions, on some objects. Rights only add up."""
