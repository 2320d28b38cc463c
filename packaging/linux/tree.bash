# Arranges the Linux folder, desktop files, man pages and completions under root/usr. Sourced by packaging/package.
# shellcheck shell=bash disable=SC2154

# The system finds menus, icons, types and pages by their locations, so the packages need no installation script.
linux_tree() {
    local root=$out/root share=$out/root/usr/share
    install -d "$root/usr/bin" "$root/usr/lib" "$share"/{applications,mime/packages,man/man1,bash-completion/completions,fish/vendor_completions.d,doc/quorate}
    cp -a "$image" "$root/usr/lib/quorate"
    mv "$root/usr/lib/quorate/doc" "$share/doc/quorate/manual"
    sed -i '1s|.*|#!/bin/bash|' "$root/usr/lib/quorate/quorate"
    ln -s ../lib/quorate/quorate "$root/usr/bin/quorate"
    install -m 644 packaging/linux/quorate.desktop "$share/applications/"
    install -m 644 packaging/linux/quorate.xml "$share/mime/packages/"
    install -D -m 644 packaging/quorate.svg "$share/icons/hicolor/scalable/apps/quorate.svg"
    local icon size
    for icon in src/main/resources/icons/quorate-*.png; do
        size=${icon##*-}
        size=${size%.png}
        install -D -m 644 "$icon" "$share/icons/hicolor/${size}x$size/apps/quorate.png"
    done
    "$image/quorate" completion bash | sed '1{/^#!/d}' > "$share/bash-completion/completions/quorate"
    "$image/quorate" completion fish > "$share/fish/vendor_completions.d/quorate.fish"
    install -d "$share/zsh/site-functions"
    "$image/quorate" completion zsh > "$share/zsh/site-functions/_quorate"
    man_pages "$share/man/man1"
    { cat packaging/linux/copyright; echo; sed -n '/^The repository/,$p' docs/licences.md; echo; cat src/main/resources/fonts/LICENSE.txt; } \
        > "$share/doc/quorate/copyright"
    find "$root" -newermt "@$SOURCE_DATE_EPOCH" ! -name '*.aot' -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
}

man_pages() {
    local picocli
    picocli=$(sed -n 's|.*<artifactId>picocli</artifactId><version>\(.*\)</version>.*|\1|p' pom.xml)
    download_tool "info.picocli:picocli-codegen:$picocli"
    "$jdk/bin/java" -cp "$work/tools/*:$image/quorate.jar:$image/lib/*" packaging/ManPages.java "$work/manual"
    sed -i -E 's/^(\*-[a-z]\*), _/\1 _/; s/^(== .*):$/\1/' "$work"/manual/*.adoc
    local others
    others=$(cd "$work/manual" && printf '%s, ' quorate-*.adoc | sed 's/\.adoc/(1)/g; s/, $//')
    printf '\n== See also\n\n%s\n\nThe manual, for a browser: /usr/share/doc/quorate/manual/index.html\n' "$others" >> "$work/manual/quorate.adoc"
    asciidoctor -b manpage -a "docdate=$(date -u -d "@$SOURCE_DATE_EPOCH" +%F)" -D "$1" "$work"/manual/*.adoc
    gzip -n -9 "$1"/*.1
}
