# The files are laid out by packaging/package; nothing is built here.
Name: quorate
Version: %{quorate_version}
Release: 1
Summary: Designer for Pacemaker clusters
License: see /usr/share/doc/quorate/copyright
Group: System/Management
AutoReqProv: no
Requires: bash coreutils %{quorate_requires}
Recommends: %{quorate_recommends} shared-mime-info

# the run time is stripped, and its files are meant to stay as they are
%define __os_install_post %{nil}
%define debug_package %{nil}
%define _build_id_links none
%define clamp_mtime_to_source_date_epoch 1

%description
Draw hosts, power, networks, fencing and services on a canvas. Quorate
checks the design while you draw, shows what each failure would do, and exports
the script that builds the cluster. The same engine runs as a command, which
needs no display.

%install
cp -a %{quorate_root}/. %{buildroot}/

%files
/usr/bin/quorate
/usr/lib/quorate
/usr/share/applications/quorate.desktop
/usr/share/bash-completion/completions/quorate
/usr/share/doc/quorate
/usr/share/fish/vendor_completions.d/quorate.fish
/usr/share/icons/hicolor/*/apps/quorate.*
/usr/share/man/man1/quorate*
/usr/share/mime/packages/quorate.xml
/usr/share/zsh/site-functions/_quorate

%changelog
* %{quorate_date} %{packager} - %{quorate_version}-1
- See manual/docs/upgrades.html for the changes.
