package org.quorate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Designs and CIBs with values that agents write. The files named `-copied` were imported by release 0.2.0.
public final class RuntimeCases {

    public static final String DRBD_CONSTRAINT = "drbd-fence-by-handler-nfs-drbd-clone";

    private RuntimeCases() {
    }

    public static String path(String name) {
        return "src/test/resources/runtime/" + name;
    }

    public static String text(String name) throws IOException {
        return Files.readString(Path.of(path(name)));
    }

    public static String withoutLocations(String cib) {
        return cib.replaceAll("(?s)<rsc_location.*</rsc_location>", "");
    }

    /// A CIB whose first node has this health value.
    public static String azure(String health) {
        return """
                <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config>
                <cluster_property_set id="cib-bootstrap-options"><nvpair id="f" name="stonith-enabled" value="false"/>
                <nvpair id="s" name="node-health-strategy" value="custom"/>
                <nvpair id="h" name="hostName_vm1" value="n1"/></cluster_property_set></crm_config>
                <nodes><node id="1" uname="n1"><instance_attributes id="a1"><nvpair id="h1" name="#health-azure" value="%s"/>
                <nvpair id="z" name="azName" value="vm1"/></instance_attributes></node>
                <node id="2" uname="n2"><instance_attributes id="a2"><nvpair id="h2" name="#health-azure" value="0"/>
                </instance_attributes></node></nodes>
                <resources><clone id="events-clone"><primitive id="events" class="ocf" provider="heartbeat" type="azure-events-az"/></clone>
                <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></resources>
                <constraints><rsc_location id="home" rsc="web" node="n1" score="100"/>
                <rsc_location id="healthy" rsc="web"><rule id="r" score-attribute="#health-azure">
                <expression id="e" attribute="#uname" operation="defined"/></rule></rsc_location></constraints>
                </configuration><status/></cib>""".formatted(health);
    }
}
