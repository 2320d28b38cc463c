# Builds Quorate.app for each macOS processor, without a Java runtime. Sourced by packaging/package.
# shellcheck shell=bash disable=SC2154

macos_archives() {
    macos_archive mac-aarch64 arm64
    macos_archive mac x86_64
}

# macos_archive JAVAFX-PLATFORM PROCESSOR
macos_archive() {
    local app=$work/$1/Quorate.app
    local resources=$app/Contents/Resources
    copy_contents "$resources" "$1"
    cp quorate packaging/{find-jdk.bash,command.options,window.options} "$resources/"
    png2icns "$resources/quorate.icns" src/main/resources/icons/quorate-{16,32,128,256,512}.png > /dev/null
    install -D packaging/macos/start "$app/Contents/MacOS/Quorate"
    sed "s/@VERSION@/${version%%~*}/; s/@PROCESSOR@/$2/" packaging/macos/Info.plist > "$app/Contents/Info.plist"
    set_commit_time "$app"
    in_background tar_archive "$app" "$out/quorate-$version-macos-$2.tar.gz" gzip
}
