package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.model.AgentName;
import org.quorate.model.Topology;

class DisclosureTest {

    private static final Topology DESIGN = Designs.cluster().resource("ledger").design().topology();

    /// `?` stands for a withheld part, and `!` for a password.
    private static String shown(Topology topology, String agent, String name, String text) {
        AgentName full = agent.startsWith("fence_") ? AgentName.parse("stonith:" + agent) : AgentName.ocf("heartbeat", agent);
        StoredValue value = new StoredValue("r", Optional.of(full), false, name, text);
        return value.replacing(new Disclosure(topology).withheld(value), part -> part.isPassword() ? "!" : "?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Filesystem    | options            | rw,noatime,nodiratime,_netdev,errors=remount-ro,data=ordered,inode64,logbsize=256k
            Filesystem    | options            | vers=4.1,hard,timeo=600,retrans=2,rsize=1048576,proto=tcp,sec=krb5p,noresvport
            Filesystem    | options            | credentials=/etc/cifs,uid=www,file_mode=0640,context="system_u:object_r:a_t:s0:c1,c2"
            Filesystem    | device             | UUID=3f9a1c7e-2e8b-4d0a-9c11-0123456789ab
            exportfs      | options            | rw,sync,no_root_squash,no_subtree_check,anonuid=99
            podman        | run_opts           | --rm -it -p 8080:80/tcp -v /shop:/data:Z --network=host -e TZ=Europe/Berlin -e WORKERS=4
            podman        | monitor_cmd        | curl -f http://localhost:8080/health
            pgsql         | restore_command    | cp /var/lib/pgsql/archive/%f %p
            pgsql         | primary_conninfo_opt | keepalives_idle=60 keepalives_interval=5
            nfsserver     | nfsd_args          | -G 30 --lease-time=20
            VirtualDomain | migrate_options    | --unsafe --p2p --timeout 60
            fence_ipmilan | password_script    | /usr/local/bin/bmc-password
            fence_ipmilan | password_script    | bmc-login.sh
            fence_mpath   | key                | 1a
            fence_shop    | plug               | Outlet7
            own           | peers              | 10.0.0.1:7000, db.example.com fd00::1 ledger
            own           | store              | /srv/Ledger
            own           | wait               | 30s
            own           | description        | Any words
            own           | dbpass             | lrm://
            """)
    void showsWhatIsKnownToBeHarmless(String agent, String name, String text) {
        assertThat(shown(DESIGN, agent, name, text)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            own        | flavour       | hunter                                | ?
            own        | flavour       | Abc=123                               | ?
            own        | flavour       | /Xy7k2Q/a8Bc                          | ?
            own        | pin           | 1234                                  | ?
            own        | unlock_key    | ledger                                | ?
            own        | dbpass        | 10.0.0.1                              | !
            own        | trap_options  | -u mon -A 12345678 -X 87654321        | -u mon -A ? -X ?
            own        | trap_options  | -a SHA -A one -x AES -X 'two words'   | -a SHA -A ! -x AES -X '!'
            own        | args          | --password --Hunter2 --level 3        | --password ! --level 3
            own        | args          | --licence Abc=1 aGVsbG8=              | --licence ? ?
            Filesystem | options       | user=svc,password=/etc/x,ro,odd=maybe | user=svc,password=!,ro,odd=?
            Filesystem | options       | user=svc%Hunter2,ro                   | user=!,ro
            podman     | run_opts      | -e API_PIN=1234 -e "A=b c"            | -e API_PIN=? -e "A=?"
            fence_apc  | passwd_script | bin/get.sh Hunter2                    | bin/get.sh ?
            own        | login_script  | Hunter2                               | ?
            apache     | statusurl     | http://localhost/s?auto&who=Hunter2   | http://localhost/s?auto&who=?
            """)
    void withholdsEachOtherPart(String agent, String name, String text, String expected) {
        assertThat(shown(DESIGN, agent, name, text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            primitve a params ip=10.0.0.1 dsn=Hunter2 port=1 | primitve a params ip=10.0.0.1 dsn=(withheld)
            primitve a params pin="1234" passwd=x            | primitve a params pin=(withheld)
            <nvpair name="dsn" value="Hunter2"               | <nvpair name="dsn" value=(withheld)
            login --level 3 --licence Hunter2                | login --level 3 --licence (withheld)
            primitve a op monitor interval=10s               | primitve a op monitor interval=10s
            Hunter2! op monitor interval=10s                 | (withheld)
            10.0.0.1/24 op monitor                           | 10.0.0.1/24 op monitor
            """)
    void cutsALineAtItsFirstUnknownValue(String line, String expected) {
        assertThat(Disclosure.ofUnparsedLine(line)).isEqualTo(expected);
    }

    @Test
    void aProfileClearsTheParametersThatItMentionsButNoPassword() {
        Topology described = DESIGN.withOwnAgents(Map.of("own", "harmless flavour password; owns service {unit}"));

        assertThat(shown(described, "own", "flavour", "mild")).isEqualTo("mild");
        assertThat(shown(described, "own", "unit", "books")).isEqualTo("books");
        assertThat(shown(described, "own", "password", "mild")).isEqualTo("!");
    }
}
