@echo off
rem Runs the dsim.jar beside this file, or in ..\lib.
rem JAVA_HOME selects the Java; DSIM_JAVA_OPTS adds options for it, such as -Xmx8g.
setlocal DisableDelayedExpansion
set "DSIM_JAR=%~dp0dsim.jar"
if not exist "%DSIM_JAR%" set "DSIM_JAR=%~dp0..\lib\dsim.jar"
set "DSIM_JAVA="
for %%j in (java.exe) do set "DSIM_JAVA=%%~$PATH:j"
if defined JAVA_HOME set "DSIM_JAVA=%JAVA_HOME%\bin\java.exe"
if not exist "%DSIM_JAVA%" (
    echo dsim: no Java found; install Java 17 or newer, or set JAVA_HOME 1>&2
    exit /b 2
)
"%DSIM_JAVA%" "-Ddsim.program=%~0" %DSIM_JAVA_OPTS% -jar "%DSIM_JAR%" %*
exit /b %ERRORLEVEL%
