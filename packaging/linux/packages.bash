# Builds the deb and the rpm. Both use xz, which older distributions can read. Sourced by packaging/package.
# shellcheck shell=bash disable=SC2154

linux_deb() {
    local root=$work/deb share=$work/deb/usr/share architecture depends recommends
    architecture=$(dpkg --print-architecture)
    depends=$(deb_dependencies required)
    recommends=$(deb_dependencies recommended)
    cp -a "$out/root" "$root"
    mv "$share/zsh/site-functions" "$share/zsh/vendor-completions"
    install -d -m 755 "$root/DEBIAN"
    sed -e "s/@VERSION@/$version/; s/@ARCHITECTURE@/$architecture/; s/@SIZE@/$(du -sk "$root/usr" | cut -f1)/" \
        -e "s/@MAINTAINER@/$maintainer/; s/@DEPENDS@/$depends/; s/@RECOMMENDS@/$recommends/" packaging/linux/control > "$root/DEBIAN/control"
    printf 'quorate (%s) unstable; urgency=medium\n\n  * See manual/docs/upgrades.html for the changes.\n\n -- %s  %s\n' \
        "$version" "$maintainer" "$(date -u -R -d "@$SOURCE_DATE_EPOCH")" | gzip -n -9 > "$share/doc/quorate/changelog.gz"
    install -d "$share/lintian/overrides"
    install -m 644 packaging/linux/overrides "$share/lintian/overrides/quorate"
    (cd "$root" && find usr -type f -print0 | LC_ALL=C sort -z | xargs -0 md5sum) > "$root/DEBIAN/md5sums"
    in_background dpkg-deb --root-owner-group -Zxz -z"${DPKG_DEB_COMPRESSOR_LEVEL:-$compression}" \
        --build "$root" "$out/quorate_${version}_$architecture.deb"
}

linux_rpm() {
    in_background rpmbuild -bb --quiet --define "_binary_payload w$compression.xzdio" --define '_rpmformat 4' \
        --define "_topdir $work/rpmbuild" --define "_rpmdir $out" --define '_build_name_fmt %%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm' \
        --define 'use_source_date_epoch_as_buildtime 1' --define '_buildhost quorate' --define "packager $maintainer" \
        --define "quorate_version $version" --define "quorate_root $out/root" \
        --define "quorate_date $(LC_ALL=C date -u -d "@$SOURCE_DATE_EPOCH" '+%a %b %d %Y')" \
        --define "quorate_requires $(rpm_dependencies required)" --define "quorate_recommends $(rpm_dependencies recommended)" \
        packaging/linux/quorate.spec
}
