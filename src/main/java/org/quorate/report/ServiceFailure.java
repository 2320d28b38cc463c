package org.quorate.report;

import static org.quorate.export.pcs.command.ShellQuoting.word;

import java.util.Locale;
import java.util.Optional;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;

/// What makes a service fail by itself, by what its agent looks after: an address has no processes.
///
/// Source: the agents' monitors, in resource-agents heartbeat/
final class ServiceFailure {

    private ServiceFailure() {
    }

    /// Whether it brings others what they need, and serves nobody itself: a test of such a resource says less.
    static boolean isAid(Primitive service) {
        return AgentDescriptions.bundled().of(service).is(AgentTrait.AID);
    }

    /// A command that ends this instance and no other. It finds the instance as the agent does: by its pid file, or by the file that the
    /// agent names on the command line.
    ///
    /// @return empty: nothing that fits every such service
    static Optional<String> command(Primitive service) {
        String type = service.agent().type();
        if (!service.agent().standard().equals("ocf")) {
            return Optional.empty();
        }
        return switch (type) {
            case "IPaddr2", "IPaddr" -> value(service, "ip").map(
                    address -> "ip -o address show to %s | awk '{print $4, \"dev\", $2}' | xargs ip address del".formatted(word(address)));
            case "Filesystem" -> value(service, "directory").map(directory -> "umount -l " + word(directory));
            case "azure-lb", "gcp-ilb" ->
                    value(service, "port", type.equals("azure-lb") ? "61000" : "60000").map(port -> "fuser -k -n tcp " + word(port));
            case "podman", "docker" -> value(service, "name", service.name()).map(name -> type + " kill " + word(name));
            case "SAPHana", "SAPHanaController" ->
                    value(service, "SID").map(sid -> "su - %s -c 'HDB kill -9'".formatted(word(sid.toLowerCase(Locale.ROOT) + "adm")));
            case "postfix" -> value(service, "config_dir", "/etc/postfix").map(folder -> "postfix -c %s abort".formatted(word(folder)));
            // mysqld_safe has the same option. It must end too, or it restarts mysqld before the monitor runs.
            case "mysql", "mariadb", "galera" -> pattern(service, "pid", "(/var)?/run/mysqld?/mysqld[.]pid")
                    .map(file -> "pkill -KILL -f -- " + word("--pid-file=" + file + "( |$)"));
            case "apache" -> pattern(service, "configfile", "/etc/(httpd/conf/httpd|apache2/httpd|apache2/apache2)[.]conf")
                    .map(file -> "pkill -KILL -f " + word("^[^ ]*(httpd|apache)[^ ]* (.* )?-f " + file + "( |$)"));
            // The workers are in the master's process group. If they stayed, they would keep the port.
            case "nginx" -> pattern(service, "configfile", "/etc/nginx/nginx[.]conf")
                    .map(file -> "pkill -KILL -g \"$(pgrep -f %s)\"".formatted(word("^nginx: master process .* -c " + file + "( |$)")));
            default -> pidFile(service).map(file -> "pkill -KILL -F " + word(file));
        };
    }

    /// The manual step for a service that has no command.
    static String manual(Primitive service) {
        String type = service.agent().type();
        return type.equals("Dummy") ? "remove its state file" : "kill the processes that the " + type + " agent started";
    }

    private static Optional<String> pidFile(Primitive service) {
        Optional<String> postgres = value(service, "pgdata", "/var/lib/pgsql/data");
        return switch (service.agent().type()) {
            case "pgsql" -> postgres.map(folder -> folder + "/postmaster.pid");
            case "pgsqlms" -> postgres.flatMap(folder -> value(service, "datadir", folder)).map(folder -> folder + "/postmaster.pid");
            case "redis" -> value(service, "rundir", "/var/run/redis")
                    .flatMap(folder -> value(service, "pidfile_name", "redis-server.pid").map(name -> folder + "/" + name));
            case "named" -> value(service, "named_pidfile", "/var/run/named/named.pid");
            case "anything" -> value(service, "pidfile", "/var/run/anything_" + service.name() + ".pid");
            default -> Optional.empty();
        };
    }

    /// An extended regular expression that matches exactly the parameter's value, or the agent's default on any distribution.
    private static Optional<String> pattern(Primitive service, String parameter, String defaults) {
        return isSet(service, parameter) ? value(service, parameter).map(text -> text.replaceAll("[\\\\^$.|?*+()\\[\\]{}]", "\\\\$0"))
                : Optional.of(defaults);
    }

    /// The default applies only to an unset parameter. For one that is set and unusable, it would point at another instance.
    private static Optional<String> value(Primitive service, String parameter, String standard) {
        return isSet(service, parameter) ? value(service, parameter) : Optional.of(standard);
    }

    private static boolean isSet(Primitive service, String parameter) {
        return NvSet.names(service.instanceAttributes(), parameter);
    }

    /// A parameter that a command cannot mistake for an option.
    private static Optional<String> value(Primitive service, String parameter) {
        return service.parameter(parameter).filter(text -> !text.isBlank() && !text.startsWith("-"));
    }
}
