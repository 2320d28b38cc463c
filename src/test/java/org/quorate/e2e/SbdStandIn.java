package org.quorate.e2e;

/// A replacement for sbd that resets no host. It fails to start if `/etc/sbd-fails` exists.
final class SbdStandIn {

    /// Pacemaker finds a script only by its name, and only if hacluster may signal it.
    private static final String SCRIPT = """
            #!/bin/sh
            case $1 in
                query-watchdog) [ ! -c /dev/watchdog ] || printf '[1] /dev/watchdog\\nIdentity: none\\nDriver: none\\n' ;;
                watch) [ ! -e /etc/sbd-fails ] || exit 1; exec setpriv --reuid hacluster /usr/sbin/sbd idle ;;
                idle) while :; do sleep 86400; done ;;
            esac
            """;

    private SbdStandIn() {
    }

    static void install(RealCluster cluster, String host) {
        cluster.write(host, "/usr/sbin/sbd", SCRIPT);
        cluster.output(host, "chmod +x /usr/sbin/sbd");
    }
}
