@echo off
rem Runs the grey command on Windows.
setlocal
set "GREY_JAVA=java"
if defined JAVA_HOME if exist "%JAVA_HOME%\bin\java.exe" set "GREY_JAVA=%JAVA_HOME%\bin\java.exe"
"%GREY_JAVA%" -version >nul 2>&1
if errorlevel 1 goto missing
"%GREY_JAVA%" -Xss4m -XX:+UseSerialGC -jar "%~dp0..\lib\grey.jar" %*
exit /b %ERRORLEVEL%

:missing
echo grey: java is not on the PATH. Install Java 17 or newer, or set JAVA_HOME 1>&2
exit /b 2
