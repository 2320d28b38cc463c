package org.quorate.designfile;

import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.RecordForm;
import org.quorate.model.Bundle;

/// Bundles.
final class BundleForms {

    private static final String OWN_ID = "The CIB ID, if any.";
    private static final String OTHER_ID = "The CIB ID, if it differs from the generated ID.";

    private static final RecordForm<Bundle.Container> CONTAINER = RecordForm.of(Bundle.Container.class, "a container", "The container and its engine.",
            Field.required("engine", Forms.TEXT, "`docker`, `podman` or `rkt`."),
            Field.texts("options", "`image`, `replicas`, `replicas-per-host`, `promoted-max`, `run-command`, `network`, `options`."));

    private static final RecordForm<Bundle.PortMapping> PORT = RecordForm.of(Bundle.PortMapping.class, "a port mapping",
            "A container port or port range that is reachable from outside.",
            Field.optional("port", Forms.TEXT, "The port on the host."),
            Field.optional("internalPort", Forms.TEXT, "The port in the container, if different."),
            Field.optional("range", Forms.TEXT, "A port range instead of one port: FIRST-LAST."),
            Field.optional("id", Forms.TEXT, OTHER_ID));

    private static final RecordForm<Bundle.ContainerNetwork> NETWORK = RecordForm.of(Bundle.ContainerNetwork.class, "a container network",
            "The network settings of the replicas.",
            Field.texts("options", "`ip-range-start`, `control-port`, `host-interface`, `host-netmask`, `add-host`."),
            Field.list("ports", PORT, "The port mappings."),
            Field.optional("id", Forms.TEXT, OWN_ID));

    private static final RecordForm<Bundle.StorageMapping> STORAGE_MAPPING = RecordForm.of(Bundle.StorageMapping.class, "a storage mapping",
            "A host directory or file that is mounted in the container.",
            Field.optional("sourceDir", Forms.TEXT, "The directory or file on the host, the same for all replicas."),
            Field.optional("sourceDirRoot", Forms.TEXT, "A host directory with one subdirectory per replica."),
            Field.optional("targetDir", Forms.TEXT, "The mount point in the container."),
            Field.optional("options", Forms.TEXT, "The mount options."),
            Field.optional("id", Forms.TEXT, OTHER_ID));

    private static final RecordForm<Bundle.Storage> STORAGE = RecordForm.of(Bundle.Storage.class, "a container's storage",
            "The host storage that is mounted in the container.",
            Field.list("mappings", STORAGE_MAPPING, "The storage mappings."),
            Field.optional("id", Forms.TEXT, OWN_ID));

    static final RecordForm<Bundle> BUNDLE = RecordForm.element(Bundle.class, "bundle",
            "A container that the cluster runs in replicas; with a primitive inside, each replica is a guest node.",
            Field.optional("description", Forms.TEXT, "A free-text description."),
            Field.required("container", CONTAINER, "The container."),
            Field.optional("network", NETWORK, "The network settings of the replicas."),
            Field.optional("storage", STORAGE, "The host storage that is mounted in the container."),
            Field.optional("child", Forms.TEXT, "The name of the primitive that runs inside.").as("of"),
            NvForms.field("instanceAttributes", "The parameters (instance attributes).").as("parameters"),
            NvForms.field("metaAttributes", "The meta attributes.").as("meta"),
            NvForms.FOREIGN).inLines();

    private BundleForms() {
    }
}
