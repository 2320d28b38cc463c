# Prepares wine for Java. Sourced.
# shellcheck shell=bash

# use_wine FOLDER: creates a wine prefix there, and exports the variables that select it.
use_wine() {
    export WINEPREFIX=$1 WINEDEBUG=-all WINEDLLOVERRIDES='mscoree=;mshtml=;winemenubuilder.exe=d' LC_ALL=C.UTF-8
    wineboot --init
    wine winecfg -v win10
    # Java's default random seed lists the network cards with a function that wine 8 lacks.
    printf 'security.provider.1=SunMSCAPI\nsecurity.provider.2=SUN\n' > "$1/drive_c/wine.security"
    export JAVA_TOOL_OPTIONS='-Djava.security.properties=C:/wine.security -XX:-PrintWarnings -Dprism.order=sw'
}
