package org.quorate.rules.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.Listings;
import org.quorate.analysis.Facts;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.Fix;
import org.quorate.finding.Trait;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.rules.Problem;
import org.quorate.rules.RuleVerdict;

class Nod17NoPaddedAddressesTest {

    private final Nod17NoPaddedAddresses rule = new Nod17NoPaddedAddresses();

    private static Design parameter(String name, String value) {
        return Designs.cluster().nodes(2).resource("app", "ocf:site:app").param("app", name, value).design();
    }

    /// The octal readings are those of glibc's getaddrinfo.
    @ParameterizedTest
    @CsvSource({"172.18.9.021, 172.18.9.21 172.18.9.17, true", "010.020.030.011, 10.20.30.11 8.16.24.9, true",
            "010.020.039.011, 10.20.39.11, false", "10.0.0.007, 10.0.0.7, false", "10.0.0.0377, 10.0.0.255, true"})
    void theUserChoosesIfTheLibraryReadsAnotherAddress(String padded, String readings, boolean isChoice) {
        Design design = Designs.cluster().nodes(1).addresses("node1", padded).design();
        List<String> plain = List.of(readings.split(" "));

        Problem problem = RuleVerdict.of(rule, design)
                .finds(on("node1").ofCase(isChoice ? "two-readings" : "one-reading").stating(readings.split(" "))).everyFixRemoves()
                .first();

        assertThat(problem.fixes()).allMatch(fix -> fix.choice() == isChoice).map(fix -> fix.edit().apply(design))
                .isEqualTo(plain.stream().map(address -> Designs.cluster().nodes(1).addresses("node1", address).design()).toList());
        RuleVerdict.of(new Nod13AddressesAreReadable(), design).findsNothing();
    }

    @ParameterizedTest
    @ValueSource(strings = {"@", "@/24", "10.0.0.1 @", "10.0.0.1,@;10.0.0.2", "https://@:8443/status", "qemu+ssh://@/system", "@:/export",
            "//@/share", "node1:@;node2:10.0.0.2", "10.0.0.1-@", "@-10.0.0.99", "--peer=@", "gcomm://@,@"})
    void theFixChangesOnlyTheAddressInAValue(String form) {
        Design design = parameter("target", form.replace("@", "10.0.0.021"));

        Problem problem = RuleVerdict.of(rule, design).finds(on("app").ofCase("two-readings")).first();

        assertThat(problem.fixes().getFirst().edit().apply(design)).isEqualTo(parameter("target", form.replace("@", "10.0.0.21")));
    }

    @ParameterizedTest
    @CsvSource({"ip, 10.0.0.100", "version, 1.02.3.4", "api_version, 1.02.3.4", "home, /opt/db/12.01.0.2/home", "image, shop:1.02.3.4",
            "options, --version 1.02.3.4", "package, shop-1.02.3.4", "package, 1.02.3.4-rc1", "key, 1.3.6.01.4.1", "day, 2026.01.02.03",
            "host, 010.0.0.1.example.org", "password, 10.0.0.021"})
    void otherValuesAreNoAddresses(String name, String value) {
        RuleVerdict.of(rule, parameter(name, value)).findsNothing();
    }

    @Test
    void labelsAndOwnAttributesAreNoAddresses() {
        RuleVerdict.of(rule, Listings.text("""
                node 1: oak attributes bios=1.02.3.4
                primitive app Dummy description="was at 10.0.0.021"
                location new app rule -inf: bios lt 1.02.3.4
                """)).findsNothing();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcs stonith create bmc fence_ipmilan ip=@ pcmk_host_list=oak",
            "pcs resource create vm VirtualDomain config=/vm.xml meta remote-node=fir remote-addr=@",
            "primitive gateway ocf:pacemaker:ping params host_list=\"10.0.0.1 @\"", "node 1: oak attributes storage-ip=@",
            "totem {\nversion: 2\n}\nnodelist {\nnode {\n# was 10.0.0.033\nring0_addr: @\nnodeid: 1\n}\n}",
            "totem {\nversion: 2\ninterface {\nringnumber: 0\nbindnetaddr: @\n}\n}",
            "totem {\nversion: 2\n}\nquorum {\nprovider: corosync_votequorum\ndevice {\nmodel: net\nnet {\nhost: @\n}\n}\n}", """
                    <cib><configuration><crm_config/><nodes/><resources><bundle id="shop"><podman image="shop:1.02.3.4"/>
                    <network ip-range-start="@"/></bundle></resources><constraints/></configuration></cib>""", """
                    - hosts: oak
                      roles: [linux-system-roles.ha_cluster]
                      vars:
                        ha_cluster_resource_primitives:
                          - {id: vip, agent: 'ocf:heartbeat:IPaddr2', instance_attrs: [{attrs: [{name: ip, value: @}]}]}"""})
    void everyInputIsChecked(String form) {
        String text = form.replace("@", "10.0.0.021") + "\n";

        assertThat(CheckAnswer.typing(text).places("NOD-17")).hasSize(1);
        RuleVerdict.of(rule, Listings.text(text)).everyFixRemoves();
    }

    @Test
    void aSavedDesignOpensAndAllCopiesChangeTogether() throws IOException, UnusableFileException {
        Design plain = DesignFile.read(Path.of("samples/three-node-remotes-guests.yaml")).design();
        String sample = DesignText.print(plain, Comments.NONE);
        Design padded = DesignText.parse("design.yaml", sample.replaceAll("\\b(\\d+\\.\\d+\\.\\d+)\\.(\\d+)\\b", "$1.0$2")).design();

        List<Problem> problems = rule.check(Facts.of(padded.topology())).toList();

        assertThat(problems).anyMatch(problem -> problem.subjects().size() > 1 && rule.traits(problem).contains(Trait.WRONG_TARGET));
        for (Problem problem : problems) {
            Fix decimal = problem.fixes().getFirst();
            padded = decimal.edit().apply(padded);
        }
        assertThat(padded).isEqualTo(plain);
    }

    @ParameterizedTest
    @CsvSource({"010.020.030.011, 10.20.39.11", "10.20.30.11, 010.020.039.011", "10.20.30.011/24, 10.20.39.11",
            "10.20.30.11, https://10.20.39.021/"})
    void theImportOfATableRefusesIt(String address, String bmc, @TempDir Path folder) throws IOException {
        Path table = Files.writeString(folder.resolve("hosts.csv"),
                "Name,Role,IP address,BMC address,BMC user\nbirch,Cluster node,%s,%s,fencer\n".formatted(address, bmc));
        Path design = folder.resolve("design.yaml");

        Answer answer = Answer.to("import", table.toString(), "-o", design.toString());

        assertThat(answer.err()).contains("leading zeros");
        assertThat(design).doesNotExist();
    }
}
