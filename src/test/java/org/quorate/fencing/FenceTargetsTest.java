package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agents.AgentDescriptions;
import org.quorate.model.AgentName;
import org.quorate.model.ElementId;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;

/// In the tables, `&` separates parameters, `@` abbreviates `pcmk_host_`, and `-` is an empty result.
class FenceTargetsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fence_virsh            | @list=a, b&@map=c:1 d=2                  | a b c d
            external/libvirt       | hostlist=a:vm1,b                         | a b
            external/libvirt       | hostlist=a b&@list=b c                   | b
            external/libvirt       | hostlist=a b&@check=static-list          | ''
            external/libvirt       | hostlist=a b&@list=c&@check=dynamic-list | a b
            external/libvirt       | hostlist=a b&@list=c&@check=none         | a b
            external/ipmi          | hostname=a.example&@list=a               | a
            external/vcenter       | HOSTLIST=a=VM 1;b                        | a b
            external/vmware        | host_map=a=/vm/a.vmx                     | a
            external/ibmrsa-telnet | nodename=a                               | a
            external/rackpdu       | hostlist=AUTO                            | ''
            """)
    void reads(String agent, String parameters, String nodes) {
        assertThat(String.join(" ", targets(agent, parameters).nodes())).isEqualTo(nodes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fence_virsh      | @list=a; b;           | @list=a; b; c;
            fence_virsh      | @list=C               | @list=C
            fence_virsh      | @check=static-list    | @check=static-list&@list=c
            fence_virsh      | ip=h                  | -
            fence_virsh      | @map=a:vm1            | -
            fence_virsh      | @list=a&plug=vm1      | -
            fence_ipmilan    | @list=a               | -
            fence_apc        | @list=a               | -
            fence_pve        | @list=a               | -
            external/libvirt | hostlist=a b          | hostlist=a b c
            external/libvirt | hostlist=a&@list=a    | hostlist=a c&@list=a,c
            external/libvirt | hostlist=c:vm&@list=a | hostlist=c:vm&@list=a,c
            external/libvirt | hostlist=a:vm1        | -
            external/vcenter | HOSTLIST=a            | HOSTLIST=a;c
            external/hetzner | hostname=a            | -
            """)
    void adds(String agent, String before, String after) {
        assertThat(text(targets(agent, before).add("c"))).isEqualTo(after);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fence_apc        | @map=a=1 b=2       | 3,4  | @map=a=1 b=2 c:3,4
            fence_apc        | @map=c=1;b:2;c:5   | 3    | @map=c=3;b:2
            fence_apc        | @list=a&@map=a:1   | 3    | @list=a,c&@map=a:1;c:3
            fence_apc        | ip=h               | 3    | -
            fence_virsh      | @map=a:1           | VM 3 | @map=a:1;c:VM\\ 3
            external/libvirt | hostlist=a c       | vm3  | hostlist=a c:vm3
            external/libvirt | hostlist=a         | VM 3 | -
            external/vcenter | HOSTLIST=a=VM 1    | VM 3 | HOSTLIST=a=VM 1;c=VM 3
            """)
    void addsWithPorts(String agent, String before, String ports, String after) {
        assertThat(text(targets(agent, before).add("c", List.of(ports.split(","))))).isEqualTo(after);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fence_apc        | @map=A:1,2 b=2;odd&pcmk_delay_base=a:5s | @map=b=2;odd
            fence_virsh      | @map=a:1&@check=dynamic-list            | @check=dynamic-list
            external/vcenter | HOSTLIST=b=a;a=VM 1;c                   | HOSTLIST=b=a;c
            external/libvirt | hostlist=a b&@list=a                    | -
            external/ipmi    | hostname=a                              | -
            """)
    void removes(String agent, String before, String after) {
        assertThat(text(targets(agent, before).remove("a"))).isEqualTo(after);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            external/libvirt | hostlist=a:a, aa&@list=A | hostlist=c:a, aa&@list=c
            fence_apc        | @map=c:1;a:2             | @map=c:1
            """)
    void renames(String agent, String before, String after) {
        assertThat(text(targets(agent, before).rename("a", "c"))).isEqualTo(after);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fence_ipmilan | @map=a:1&plug=1     | @list=c
            fence_ipmilan | @check=none         | @list=c
            ipmilan       | hostname=a&port=623 | hostname=c&port=623
            """)
    void retargets(String agent, String before, String after) {
        assertThat(text(targets(agent, before).retarget("c"))).isEqualTo(after);
    }

    @Test
    void setsTheTargetsOfANewDevice() {
        assertThat(text(targets("fence_sbd", "x=1").set(List.of("a", "b")))).isEqualTo("x=1&@list=a,b");
        assertThat(text(targets("fence_apc", "x=1").set(Map.of("a", List.of("1", "2"))))).isEqualTo("x=1&@map=a:1,2");
        assertThat(text(targets("external/libvirt", "x=1").set(Map.of("a", List.of("vm"))))).isEqualTo("x=1&hostlist=a:vm");
    }

    @Test
    void theProfileFormatHasNoListSyntax() {
        assertThatIllegalArgumentException().isThrownBy(() -> AgentDescriptions.bundled().with(Map.of("fence_x", "target-list single x")));
    }

    private static FenceTargets targets(String agent, String parameters) {
        List<Nv> pairs = Stream.of(parameters.replace("@", "pcmk_host_").split("&")).map(pair -> pair.split("=", 2))
                .map(pair -> Nv.of(pair[0], pair[1])).toList();
        Primitive device = Primitive.of(ElementId.of("f"), "f", AgentName.stonith(agent));
        return FenceTargets.of(device.withInstanceAttributes(List.of(NvSet.of(pairs))));
    }

    private static String text(Optional<Primitive> device) {
        return device.map(FenceTargetsTest::text).orElse("-");
    }

    private static String text(Primitive device) {
        return device.instanceAttributes().stream().flatMap(set -> set.pairs().stream())
                .map(pair -> pair.name().replace("pcmk_host_", "@") + "=" + pair.text().orElseThrow()).collect(Collectors.joining("&"));
    }
}
