"""The builds of Windows Server, and of their PowerShell."""

BUILDS = {"2008R2": 7601, "2012R2": 9600, "2016": 14393, "2019": 17763, "2022": 20348, "2025": 26100}
"""By the name of the simulator's profile."""
W2016, W2019, W2022, W2025 = BUILDS["2016"], BUILDS["2019"], BUILDS["2022"], BUILDS["2025"]


def powershell_of(build: int) -> str:
    """Before 2016, version 5.1 comes with Windows Management Framework."""
    return f"5.1.{build}.2849" if build >= W2016 else "5.1.14409.1005"
