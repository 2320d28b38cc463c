@rem Runs the command under the name that the manual uses.
@"%~dp0..\quorate-cli.exe" %*
