"""The screens of Hyper-V: pictures from `Get-WsfcScreen`, keys and mouse with `Send-WsfcInput`."""
