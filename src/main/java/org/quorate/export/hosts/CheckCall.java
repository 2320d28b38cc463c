package org.quorate.export.hosts;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.preparation.HostRole;
import org.quorate.analysis.preparation.Need;
import org.quorate.analysis.preparation.PackageChoice;

/// The call of a bash function that checks one need.
///
/// @param library the file that defines the function, in the resource folder `export/hosts`
record CheckCall(String library, List<String> words) {

    /// Neither an option nor a pattern for systemctl.
    private static final Pattern UNIT = Pattern.compile("\\w[\\w@.:\\\\-]*");

    static CheckCall of(Need need, FenceQueries fencing) {
        return switch (need) {
            case Need.Program(var name, var packages) ->
                    call("software", name.contains("|") ? "need_one_of" : "need_file", name).with(packages(packages));
            case Need.PythonModule(var name, var packages) -> call("software", "need_module", name).with(packages(packages));
            case Need.Agent(_, var file, var packages) -> call("software", "need_file", file).with(packages(packages));
            case Need.Application(var agent) -> unchecked("The configuration and data for the agent " + agent + ": verify them manually");
            case Need.ManualCheck(var subject) -> unchecked("Verify manually: " + subject);
            case Need.Service(var unit, var state) -> service(unit, state);
            case Need.OpenPort(var port, var use, var subnets) -> call("network", "need_port", port, use).with(subnets);
            case Need.OwnAddresses _ -> call("network", "need_own_addresses");
            case Need.Bond(var network, var subnet, var ports) -> call("network", "need_bond", network, subnet, Integer.toString(ports));
            case Need.NameResolution(var roles) -> call("network", "need_names").with(roles.stream().map(CheckCall::function).toList());
            case Need.TimeSynchronisation(var packages) -> call("software", "need_time").with(packages(packages));
            case Need.HaclusterPassword _ -> call("cluster", "need_password");
            case Need.NoOtherCluster(var cluster) -> call("cluster", "need_no_other_cluster", cluster);
            case Need.Authkey(var program) -> call("cluster", "need_key", program);
            case Need.PacemakerSetting(var name, var value) -> call("cluster", "need_setting", "pacemaker", name, value);
            case Need.Watchdog(var device) -> call("sbd", "need_watchdog", device);
            case Need.SbdDaemon(var unit, var startedBy) -> call("sbd", "need_sbd", unit, startedBy);
            case Need.SbdSetting(var name, var value, var unset) -> call("sbd", "need_sbd_setting", name, value, unset);
            case Need.WatchdogTimeoutLimit(var seconds) -> call("sbd", "need_sbd_timeout_up_to", Long.toString(seconds));
            case Need.SbdDisk(var device, var watchdog, var wait) -> call("sbd", "need_sbd_disk", device, text(watchdog), text(wait));
            case Need.StartTimeout(var unit, var seconds) -> call("sbd", "need_start_timeout", unit, Long.toString(seconds));
            case Need.ExistingPath(var path, var resource) -> call("storage", "need_path", path, "for " + resource);
            case Need.NfsMount(var storage, var addresses) -> call("storage", "need_mount", storage).with(addresses);
            case Need.Libvirt(var packages) -> call("storage", "need_libvirt").with(packages(packages));
            case Need.VmDefinition(var path, var resource) -> call("storage", "need_vm", path, resource);
            case Need.Qnetd(var port) -> call("qnetd", "need_qnetd", Integer.toString(port));
            case Need.FenceStatus(var device, var target) -> fencing.call(device, target);
        };
    }

    /// The name of the function that lists the needs of a role.
    static String function(HostRole role) {
        return role.name().toLowerCase(Locale.ROOT);
    }

    static CheckCall call(String library, String... words) {
        return new CheckCall(library, List.of(words));
    }

    static CheckCall unchecked(String item) {
        return call("main", "unchecked", item);
    }

    CheckCall with(List<String> more) {
        return new CheckCall(library, Stream.concat(words.stream(), more.stream()).toList());
    }

    private static CheckCall service(String unit, Need.ServiceState state) {
        if (!UNIT.matcher(unit).matches()) {
            return unchecked("Service " + unit + ": this is not the name of a unit");
        }
        return switch (state) {
            case RUNNING -> call("software", "need_service", unit);
            case STARTED_BY_DEPLOYMENT -> call("software", "need_cluster_service", unit);
            case STOPPED_UNTIL_JOINED -> call("software", "need_remote_daemon");
            case MANAGED -> call("software", "need_managed_unit", unit, "required");
            case REPLACED -> call("software", "need_managed_unit", unit, "optional");
            case UNUSED -> call("software", "need_disabled", unit, "the design does not use it here");
        };
    }

    private static List<String> packages(PackageChoice packages) {
        List<String> words = new ArrayList<>(List.of(String.join(" ", packages.usual())));
        packages.exceptions().forEach((distribution, names) -> words.add(distribution + "=" + String.join(" ", names)));
        packages.repository().ifPresent(repository -> words.add("repository=" + repository));
        return words;
    }

    private static String text(Optional<Integer> number) {
        return number.map(String::valueOf).orElse("");
    }
}
