# Builds the portable Linux folder and its archives. Sourced by packaging/package.
# shellcheck shell=bash disable=SC2154

linux_folder() {
    local mode
    copy_contents "$image"
    link_runtime "$jdk" "$image/runtime"
    # jlink keeps the JVM's symbol table, a tenth of its compressed size
    ! command -v strip > /dev/null || strip --strip-unneeded "$image/runtime/lib/server/libjvm.so"
    cp quorate packaging/{command,window}.options "$image/"
    mkdir "$image/bin"
    ln -s ../quorate "$image/bin/quorate"
    set_commit_time "$image"
    for mode in command window; do
        root=$PWD jdk=$image/runtime train "$mode" "$(classpath_in "$image")" "$image" ||
            fail "the start-up cache of the $mode could not be created. See target/$mode.log."
    done
}

# The caches repeat much of the jars, which only xz detects.
linux_archives() {
    in_background tar_archive "$image" "$out/quorate-$version-$(uname -m).tar.xz" xz
    in_background tar_archive "$image" "$out/quorate-$version-$(uname -m).tar.gz" gzip
}
