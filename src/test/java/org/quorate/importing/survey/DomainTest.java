package org.quorate.importing.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DomainTest {

    private static final String DEFINITION = """
            <domain type='kvm' xmlns:qemu='http://libvirt.org/schemas/domain/qemu/1.0'>
              <name>web</name>
              <devices>
                <disk type='file' device='disk'>
                  <source index='1'
                          file='/srv/r&amp;d/web.qcow2'/>
                  <backingStore type='file'><source file="/srv/base.qcow2"/></backingStore>
                </disk>
                <disk type='file' device='cdrom'/>
                <interface type='direct'><source dev='/dev/tap0'/></interface>
                <!--
                <disk type='file'><source file='/srv/old.raw'/></disk>
                -->// break
                <disk type='block'><source dev='/dev/vg/data'></source></disk>
                <disk type='network'><source protocol='nfs' name='/export/web.raw'/></disk>
                <disk type='volume'><source pool='images' volume='web'/></disk>
                <filesystem type='mount'><source dir='/srv/share'/></filesystem>
              </devices>
            </domain>
            """;

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", " "})
    void disksAreTheLocalSourcesOfDiskElements(String lineBreak) {
        String text = DEFINITION.replace("\n", lineBreak);
        List<String> paths = List.of("/srv/r&d/web.qcow2", "/srv/base.qcow2", "/dev/vg/data");

        assertThat(new Domain(text).disks()).contains(paths);
        assertThat(new Domain(MachineText.essence(text)).disks()).as("in a support report").contains(paths);
    }

    @Test
    void disksAreUnknownWithoutAReadableDiskElement() {
        assertThat(new Domain("<domain type='kvm'><name>web</name></domain>").disks()).isEmpty();
        assertThat(new Domain(DEFINITION.substring(0, DEFINITION.indexOf("</disk>"))).disks()).isEmpty();
    }

    @Test
    void aNetworkDiskHasNoPath() {
        assertThat(new Domain("<domain type='kvm'><disk><source protocol='rbd' name='a/b'/></disk></domain>").disks()).contains(List.of());
    }
}
