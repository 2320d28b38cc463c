package org.quorate.profile;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.effective.Known;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.votes.Votes;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Operation;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// What house rules can be about, each kind with the keys of its facts. A key that ends in a dot stands for all that begin with it.
enum Subjects {
    RESOURCES("name", "kind", "agent", "meta.", "parameters.", "operations.") {
        @Override
        Stream<Subject> in(Facts facts) {
            return facts.resources().all()
                    .map(resource -> new Subject(resource.name(), List.of(resource.id()), key -> fact(resource, key, facts)));
        }

        private static Known<String> fact(Resource resource, String key, Facts facts) {
            Optional<Primitive> primitive = resource instanceof Primitive one ? Optional.of(one) : Optional.empty();
            String name = key.substring(key.indexOf('.') + 1);
            return switch (key.substring(0, key.length() - name.length())) {
                case "meta." -> Subject
                        .known(Stream.concat(resource.metaAttributes().stream(), facts.topology().cluster().resourceDefaults().stream())
                                .toList(), name);
                case "parameters." -> Subject.known(resource.instanceAttributes(), name);
                case "operations." -> Subject.known(primitive.flatMap(one -> operation(one, name)));
                default -> Subject.known(switch (key) {
                    case "name" -> Optional.of(resource.name());
                    case "kind" -> Optional.of(resource.getClass().getSimpleName().toLowerCase(Locale.ROOT));
                    default -> primitive.map(one -> one.agent().toString());
                });
            };
        }

        // `monitor.interval`
        private static Optional<String> operation(Primitive primitive, String key) {
            int dot = key.indexOf('.');
            String name = dot < 0 ? key : key.substring(0, dot);
            Optional<Operation> operation = primitive.operationSet().list().stream().filter(each -> each.name().equals(name)).findFirst();
            return dot < 0 ? operation.map(Operation::name)
                    : operation.flatMap(each -> key.endsWith(".interval") ? Optional.of(each.interval())
                            : Optional.ofNullable(each.options().get(key.substring(dot + 1))));
        }
    },
    NODES("name", "kind", "votes", "rack", "site", "attributes.") {
        @Override
        Stream<Subject> in(Facts facts) {
            return facts.nodes().all().stream().map(node -> new Subject(node.name(), List.of(node.element()), key -> switch (key) {
                case "name" -> Subject.known(Optional.of(node.name()));
                case "kind" -> Subject.known(Optional.of(node.kind().name().toLowerCase(Locale.ROOT)));
                case "votes" -> votes(facts, Optional.ofNullable(facts.votes().nodes().get(node.name())).orElse(0));
                case "rack" -> place(facts, node.machine(), FailureDomain.Kind.RACK);
                case "site" -> place(facts, node.machine(), FailureDomain.Kind.SITE);
                default -> Subject.known(facts.nodes().attributes(node.name()), key.substring("attributes.".length()));
            }));
        }
    },
    HOSTS("name", "rack", "site", "cores", "memory") {
        @Override
        Stream<Subject> in(Facts facts) {
            return facts.topology().all(Host.class).map(host -> new Subject(host.name(), List.of(host.id()), key -> switch (key) {
                case "name" -> Subject.known(Optional.of(host.name()));
                case "rack" -> place(facts, Optional.of(host.id()), FailureDomain.Kind.RACK);
                case "site" -> place(facts, Optional.of(host.id()), FailureDomain.Kind.SITE);
                case "cores" -> stated(host.cores());
                default -> stated(host.memory());
            }));
        }
    },
    RACKS("name", "votes", "share") {
        @Override
        Stream<Subject> in(Facts facts) {
            return domains(facts, FailureDomain.Kind.RACK);
        }
    },
    SITES("name", "votes", "share") {
        @Override
        Stream<Subject> in(Facts facts) {
            return domains(facts, FailureDomain.Kind.SITE);
        }
    },
    ADDRESSES("address") {
        @Override
        Stream<Subject> in(Facts facts) {
            Map<String, Set<ElementId>> owners = new LinkedHashMap<>();
            facts.topology().all(Machine.class)
                    .forEach(machine -> machine.ports().forEach(port -> add(owners, port.address(), machine.id())));
            facts.topology().all(Host.class).forEach(host -> host.controller().ifPresent(controller -> {
                add(owners, controller.address(), host.id());
                add(owners, controller.port().flatMap(Port::address), host.id());
            }));
            facts.topology().all(Pdu.class).forEach(pdu -> add(owners, pdu.address(), pdu.id()));
            facts.topology().all(ClusterNode.class)
                    .forEach(node -> node.addresses().forEach(address -> add(owners, Optional.of(address), node.id())));
            facts.topology().all(Resource.class)
                    .forEach(resource -> Stream.concat(resource.instanceAttributes().stream(), resource.metaAttributes().stream())
                            .flatMap(set -> set.pairs().stream()).filter(pair -> !pair.name().contains("mask"))
                            .forEach(pair -> add(owners, pair.text(), resource.id())));
            return owners.entrySet().stream().map(entry -> new Subject(entry.getKey(), List.copyOf(entry.getValue()),
                    _ -> Subject.known(Optional.of(entry.getKey())), Optional.of(entry.getKey())));
        }

        private static void add(Map<String, Set<ElementId>> owners, Optional<String> address, ElementId owner) {
            address.filter(text -> IpAddress.parse(text).isPresent())
                    .ifPresent(text -> owners.computeIfAbsent(text, _ -> new TreeSet<>(Comparator.comparing(ElementId::value))).add(owner));
        }
    },
    CLUSTER("name", "properties.", "totem.", "quorum.") {
        @Override
        Stream<Subject> in(Facts facts) {
            Cluster cluster = facts.topology().cluster();
            return Stream.of(new Subject("The cluster", List.of(), key -> {
                String name = key.substring(key.indexOf('.') + 1);
                return switch (key.substring(0, key.length() - name.length())) {
                    case "properties." ->
                            facts.origins().cib() ? Subject.known(cluster.properties(), cluster.spelling(name)) : Known.unknown();
                    case "totem." -> corosync(facts, cluster.corosync().totem(), name);
                    case "quorum." -> corosync(facts, cluster.corosync().quorum(), name);
                    default -> Subject.known(Optional.of(cluster.name()).filter(text -> !text.isEmpty()));
                };
            }));
        }

        private static Known<String> corosync(Facts facts, Map<String, String> options, String name) {
            return facts.origins().corosync() ? Subject.known(Optional.ofNullable(options.get(name))) : Known.unknown();
        }
    };

    private final List<String> keys;

    Subjects(String... keys) {
        this.keys = List.of(keys);
    }

    abstract Stream<Subject> in(Facts facts);

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Whether the design has them all, if any: a CIB knows no racks.
    boolean areKnown(Facts facts) {
        return switch (this) {
            case RESOURCES -> facts.origins().cib();
            case HOSTS, RACKS, SITES -> in(facts).findAny().isPresent();
            case NODES, ADDRESSES, CLUSTER -> true;
        };
    }

    List<String> keys() {
        return keys;
    }

    boolean has(String key) {
        return keys.stream().anyMatch(each -> each.endsWith(".") ? key.startsWith(each) && key.length() > each.length() : each.equals(key));
    }

    private static Stream<Subject> domains(Facts facts, FailureDomain.Kind kind) {
        Votes votes = facts.votes();
        List<Node> members = facts.nodes().clusterNodes();
        boolean placed = members.stream().allMatch(node -> node.machine().isPresent());
        return FailureDomains.of(facts).of(kind).map(domain -> {
            int own = members.stream().filter(node -> node.machine().filter(domain.machines()::contains).isPresent())
                    .mapToInt(node -> votes.nodes().getOrDefault(node.name(), 0)).sum();
            return new Subject(domain.toString(), List.of(domain.element()), key -> switch (key) {
                case "name" -> Subject.known(Optional.of(domain.name()));
                case "votes" -> placed ? votes(facts, own) : Known.unknown();
                default -> placed && votes.expected() > 0 ? votes(facts, own + "/" + votes.expected()) : Known.unknown();
            });
        });
    }

    private static Known<String> votes(Facts facts, Object votes) {
        return facts.origins().corosync() ? Subject.known(Optional.of(votes.toString())) : Known.unknown();
    }

    private static Known<String> place(Facts facts, Optional<ElementId> machine, FailureDomain.Kind kind) {
        return machine.flatMap(id -> FailureDomains.of(facts).of(kind).filter(domain -> domain.machines().contains(id)).findFirst())
                .map(domain -> Subject.known(Optional.of(domain.name()))).orElseGet(Known::unknown);
    }

    private static Known<String> stated(Optional<Integer> number) {
        return number.map(value -> Subject.known(Optional.of(value.toString()))).orElseGet(Known::unknown);
    }
}
