package org.quorate.app.panel.inspector.form;

import static org.quorate.app.panel.inspector.editor.Form.section;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.agents.OptionCatalogue;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.ListEditor;
import org.quorate.app.panel.inspector.editor.OptionalEditor;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.parameter.KnownParameters;
import org.quorate.app.panel.inspector.parameter.OptionsEditor;
import org.quorate.app.panel.inspector.parameter.OptionsEditor.Known;
import org.quorate.model.Bundle;

/// Forms of bundles.
///
/// Source: Pacemaker Explained, "Bundles"
final class BundleForms {

    private BundleForms() {
    }

    static List<Form<?>> all() {
        return List.of(bundle(), container(), network(), port(), storage(), mapping());
    }

    private static Form<Bundle> bundle() {
        return new Form<>(Bundle.class, List.of(
                Form.general(ClusterForms.NAME,
                        Field.of("child", "Resource inside the container", Editors.naming(Codec.TEXT.optional(), "none (container only)", Suggestions::primitives))
                                .help("Resource that runs inside each replica. If set, each replica is a guest node."),
                        Field.of("description", "Description", Editors.optionalText("none")).help(ClusterForms.DESCRIPTION)),
                section("Container", Field.of("container", "", RecordEditor.of(container()))),
                section("Network", Field.of("network", "", OptionalEditor.of(RecordEditor.of(network()), "network",
                        context -> Optional.of(new Bundle.ContainerNetwork(Optional.empty(), Map.of(), List.of()))))),
                section("Storage", Field.of("storage", "", OptionalEditor.of(RecordEditor.of(storage()), "storage",
                        context -> Optional.of(new Bundle.Storage(Optional.empty(), List.of()))))),
                section("Meta attributes", Field.of("metaAttributes", "", KnownParameters.of("meta attribute",
                        (_, _, _) -> OptionCatalogue.BUNDLE_META.all(), SetForms.sets()))),
                section("Parameters", Field.of("instanceAttributes", "", SetForms.sets())),
                ClusterForms.RAW));
    }

    private static Form<Bundle.Container> container() {
        return Form.of(Bundle.Container.class,
                Field.of("engine", "Container engine", Editors.suggesting(Codec.required("An engine"), "", "podman", "docker", "rkt"))
                        .help("Container engine. Pacemaker 3.0 does not support rkt."),
                Field.of("options", "", OptionsEditor.of(
                        Known.of("image", "Image", "required", "Container image, including its tag"),
                        Known.of("replicas", "Replicas", "promoted-max, or 1", "Number of containers in the whole cluster", "1", "2", "3"),
                        Known.of("replicas-per-host", "Replicas per host", "1 (default)", "Maximum replicas on one node. More than 1 requires a network that does not use the host's ports.", "1", "2"),
                        Known.of("promoted-max", "Promoted replicas", "0 (default)", "Maximum promoted replicas. Above 0, the bundled resource is promotable.", "0", "1"),
                        Known.of("masters", "Promoted replicas (legacy: masters)", "not set", "Deprecated name of promoted-max"),
                        Known.of("run-command", "Command to run in the container", "pacemaker-remoted, or image default", "Command that runs as the first process in the container"),
                        Known.of("network", "Container network", "engine default", "Network passed to the container engine, such as host", "host"),
                        Known.of("options", "Extra options for the container engine", "none", "Added unchanged to the command line of the container engine"))));
    }

    private static Form<Bundle.ContainerNetwork> network() {
        return Form.of(Bundle.ContainerNetwork.class,
                Field.of("options", "", OptionsEditor.of(
                        Known.of("ip-range-start", "First IP address", "none", "Each replica gets its own IP address, starting with this one"),
                        Known.of("host-interface", "Interface", "automatic", "Host interface for the replica addresses", "eth0"),
                        Known.of("host-netmask", "Netmask", "32 (default)", "Prefix length of the replica addresses", "24", "32"),
                        Known.of("control-port", "Pacemaker Remote port", "3121 (default)", "TCP port of pacemaker-remoted in the container", "3121"),
                        Known.of("add-host", "Add replica names to /etc/hosts", "true (default)", "Whether each container's /etc/hosts lists the replica names", "true", "false"))),
                Field.of("ports", "Port mappings", ListEditor.ofRecords("port", port(),
                        context -> Optional.of(new Bundle.PortMapping(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty())),
                        port -> port.port().isPresent() || port.range().isPresent())).help("Ports that are reachable from outside the containers"),
                Field.of("id", "CIB ID", Editors.optionalText("none")).help(SetForms.ID_HELP));
    }

    private static Form<Bundle.PortMapping> port() {
        return Form.of(Bundle.PortMapping.class,
                Field.inRow("port", "Port", Editors.optionalText("port")).help("Port on the host, or on the replica's address"),
                Field.inRow("internalPort", "Internal port", Editors.optionalText("same port")).help("Port inside the container, if different"),
                Field.inRow("range", "Port range", Editors.optionalText("or a range")).help("Port range to forward instead of a single port, such as 8000-8010"),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(SetForms.ID_HELP));
    }

    private static Form<Bundle.Storage> storage() {
        return Form.of(Bundle.Storage.class,
                Field.of("mappings", "Storage mappings", ListEditor.ofRecords("mapping", mapping(),
                        context -> Optional.of(new Bundle.StorageMapping(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty())),
                        mapping -> mapping.targetDir().isPresent() && (mapping.sourceDir().isPresent() || mapping.sourceDirRoot().isPresent())))
                        .help("Host directories and files that are mounted in the containers"),
                Field.of("id", "CIB ID", Editors.optionalText("none")).help(SetForms.ID_HELP));
    }

    private static Form<Bundle.StorageMapping> mapping() {
        return Form.of(Bundle.StorageMapping.class,
                Field.inRow("sourceDir", "Host path", Editors.optionalText("host path")).help("Host directory or file, shared by all replicas on that host"),
                Field.inRow("targetDir", "Container path", Editors.optionalText("container path")).help("Mount point inside the container"),
                Field.of("sourceDirRoot", "Host directory for per-replica subdirectories", Editors.optionalText("none"))
                        .help("Alternative to Host path: host directory with one subdirectory per replica"),
                Field.of("options", "Mount options", Editors.suggesting(Codec.TEXT.optional(), "none", "rw", "ro", "rw,Z")).help("Passed to the container engine"),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(SetForms.ID_HELP))
                .saying(mapping -> mapping.sourceDirRoot().map(root -> "one directory per replica in " + root).orElse(""));
    }
}
