# Builds the zip and the installer for Windows. Sourced by packaging/package.
# shellcheck shell=bash disable=SC2154

windows_packages() {
    local folder=$work/windows/Quorate name=$out/quorate-$version-windows-x64 compressor='/SOLID lzma'
    windows_folder "$folder"
    removal_list "$folder" > "$work/removal.nsh"
    [[ $compression -gt 1 ]] || compressor=zlib
    in_background env LC_ALL=C.UTF-8 makensis -V2 -WX "-DCOMPRESSOR=$compressor" "-DVERSION=$version" "-DFOLDER=$folder" \
        "-DJAVA_NOTICE=$(java_notice)" \
        "-DSIZE=$(du -sk "$folder" | cut -f1)" "-DREMOVAL=$work/removal.nsh" "-DINSTALLER=$name-setup.exe" packaging/windows/installer.nsi
    (cd "$work/windows" && find Quorate | LC_ALL=C sort | TZ=UTC zip -qX "-$compression" -@ "$name.zip")
}

windows_folder() {
    local icons=src/main/resources/icons
    copy_contents "$1" win
    link_runtime "$jlink_jdk" "$work/windows-runtime" --module-path "$windows_jdk/jmods" --add-modules jdk.crypto.mscapi,jdk.charsets
    # jlink creates read-only licence files, and links between them
    cp -rL --no-preserve=mode "$work/windows-runtime" "$1/runtime"
    mkdir "$1/app" "$1/bin"
    windows_launcher "$1" Quorate jpackageapplauncherw.exe window
    windows_launcher "$1" quorate-cli jpackageapplauncher.exe command
    sed 's/$/\r/' packaging/windows/quorate.cmd > "$1/bin/quorate.cmd"
    icotool --create --output "$1/quorate.ico" "$icons"/quorate-{16,24,32,48,64}.png --raw "$icons/quorate-256.png"
    [[ -z $(java_notice) ]] || java_notice | sed 's/$/\r/' > "$1/UNMAINTAINED-JAVA.txt"
    set_commit_time "$1"
}

# What the installer and the zip tell their users; nothing if the Java is maintained.
java_notice() {
    java_warning | sed 's/.*/This package includes its own Java. & Use this package only for tests./'
}

# windows_launcher FOLDER NAME EXECUTABLE MODE: jpackage builds only for the system that it runs on, so this configures its launchers directly.
windows_launcher() {
    # A jmod is a zip file after four bytes.
    tail -c +5 "$windows_jdk/jmods/jdk.jpackage.jmod" > "$work/jpackage.zip"
    unzip -p "$work/jpackage.zip" "*/$3" > "$1/$2.exe"
    { cat packaging/windows/launcher.cfg; java_options "$4" | sed 's/^/java-options=/'; } > "$1/app/$2.cfg"
}

# Prints the uninstaller's commands. RMDir keeps a folder that contains the user's files.
removal_list() {
    # shellcheck disable=SC2016  # a variable of NSIS
    {
        find "$1" -type f -printf 'Delete "$INSTDIR/%P"\n' | LC_ALL=C sort
        find "$1" -mindepth 1 -type d -printf 'RMDir "$INSTDIR/%P"\n' | LC_ALL=C sort -r
    } | sed 's|/|\\|g'
}
