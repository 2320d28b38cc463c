package org.quorate.simulate.schedule;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.cib.XmlText;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Info;
import org.quorate.template.Templates;

/// Something to ask both schedulers.
record Question(String name, ClusterState state) {

    /// examples that Pacemaker 2.1 refuses, and one that was saved with a second connection to its guest
    private static final Pattern UNUSABLE = Pattern.compile("fail-.*|11-.*|09-crmsh-lab.xml");

    /// What is asked of a design: the start from nothing, the settled cluster, and what follows from random events.
    static List<Question> of(String name, Design design, long seed) {
        return of(name, design, seed, target("2.1.5"));
    }

    static List<Question> of(String name, Design design, long seed, Info info) {
        Random random = new Random(seed);
        SchedulingProblem problem = SchedulingProblem.of(Facts.of(design.withInfo(info).topology()));
        ClusterState fresh = ClusterState.fresh(problem);
        ClusterState settled = fresh.settled();
        List<Question> questions = new ArrayList<>(List.of(new Question(name + " fresh", fresh), new Question(name + " settled", settled)));
        List<String> nodes = problem.nodes.stream().filter(node -> !node.isRemote()).map(SchedulerNode::name).toList();
        for (int i = 0; i < 2 && !nodes.isEmpty(); i++) {
            questions.add(event(name + " event " + i, settled, nodes, random));
        }
        return questions;
    }

    /// The questions of a random cluster for a Pacemaker version, and also a failed start and a node that returns.
    static List<Question> withRecoveries(long seed, String pacemaker) {
        Design design = new RandomCluster(seed).design();
        if (pacemaker.startsWith("3")) {
            // crm_simulate would spend most of its time on upgrading the schema
            design = design.withTopology(design.topology()
                    .withCluster(Components.with(design.topology().cluster(), "validateWith", Optional.of("pacemaker-4.0"))));
        }
        List<Question> questions = new ArrayList<>(of("seed " + seed, design, seed, target(pacemaker)));
        ClusterState settled = questions.get(1).state();
        Random random = new Random(new Random(seed).nextLong());
        for (List<Question> kind : List.of(failedStarts("seed " + seed, settled), returns("seed " + seed, settled))) {
            if (!kind.isEmpty()) {
                questions.add(kind.get(random.nextInt(kind.size())));
            }
        }
        return questions;
    }

    static Info target(String pacemaker) {
        return new Info("", "", "", "", List.of(), Optional.of(pacemaker), Optional.empty());
    }

    /// For each running instance: it has failed and cannot start again on its node.
    static List<Question> failedStarts(String name, ClusterState settled) {
        SchedulingProblem problem = settled.problem();
        return problem.items.stream().filter(Item::isPrimitive).flatMap(item -> settled.activity(item).nodes().stream()
                .map(node -> new Question(name + " failed start of " + item.id,
                        settled.failing(List.of(item.id)).failingToStart(item.id, problem.nodes.get(node).name())))).toList();
    }

    /// For each cluster node: it returns after the cluster has become stable without it.
    static List<Question> returns(String name, ClusterState settled) {
        return settled.problem().nodes.stream().filter(node -> !node.isRemote()).map(SchedulerNode::name)
                .map(node -> new Question(name + " return of " + node,
                        settled.without(List.of(node)).settled().with(Map.of(node, _ -> NodeState.UP)))).toList();
    }

    private static Question event(String name, ClusterState settled, List<String> nodes, Random random) {
        String node = nodes.get(random.nextInt(nodes.size()));
        boolean quorum = random.nextInt(5) > 0;
        ClusterState after = switch (random.nextInt(6)) {
            case 0, 1 -> settled.losing(List.of(node));
            case 2 -> settled.without(List.of(node));
            case 3 -> settled.with(Map.of(node, state -> state.resting(true, false)));
            case 4 -> settled.with(Map.of(node, state -> state.resting(false, true)));
            default -> {
                List<String> running = settled.problem().items.stream().filter(item -> item.isPrimitive() && !settled.activity(item).nodes().isEmpty())
                        .map(item -> item.id).toList();
                yield running.isEmpty() ? settled : settled.failing(List.of(running.get(random.nextInt(running.size()))));
            }
        };
        return new Question(name + (quorum ? "" : " without quorum"), after.quorate(quorum));
    }

    /// Returns the name of a random case without its seed.
    String label() {
        return name.replaceFirst("^seed \\d+ ", "");
    }

    Comparison compare(CrmSimulate tool) throws CrmSimulate.Failure {
        return Comparison.of(Scheduler.assign(state.problem(), state), tool.assign(StatusWriting.cib(state)));
    }

    /// Compares the placement, and labels a difference with its cause if that is known.
    void addTo(KnownDifferences known, int seed, CrmSimulate tool, Path folder) throws IOException, InterruptedException {
        try {
            Comparison comparison = compare(tool);
            if (comparison.different().isEmpty()) {
                known.add(seed, label() + " (hash table order)", comparison.uncertain().entrySet());
            } else {
                known.add(seed, label() + (hasConfirmedLoop(folder) ? " (invalid transition)" : ""), comparison.different().entrySet());
            }
        } catch (CrmSimulate.Failure failure) {
            known.add(seed, label() + " (crm_simulate fails)", List.of(failure));
        }
    }

    /// Whether both schedulers find an ordering loop. crm_simulate lists the starts in it, but then fails to execute them.
    boolean hasConfirmedLoop(Path folder) throws IOException, InterruptedException {
        if (Scheduler.assign(state.problem(), state).places().values().stream()
                .flatMap(placed -> placed.reason().stream()).noneMatch(List.of(Reason.CIRCLE, Reason.DEADLOCK, Reason.HELD)::contains)) {
            return false;
        }
        Path file = Files.writeString(folder.resolve("cib.xml"), XmlText.of(StatusWriting.cib(state)));
        Process process = new ProcessBuilder(RealTool.require("crm_simulate").program().toString(), "-x", file.toString(), "-S")
                .redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() != 0 && output.contains("invalid transition");
    }

    @Override
    public String toString() {
        return name;
    }

    static List<Question> random(long seed) {
        return of("seed " + seed, new RandomCluster(seed).design(), seed);
    }

    /// Templates, which are the samples, and the examples that Pacemaker 2.1 accepts.
    static List<Question> designs() throws IOException {
        List<Question> questions = new ArrayList<>();
        Templates.all().forEach(template -> questions.addAll(Question.of(template.name(), template.create(Map.of()), 1)));
        try (Stream<Path> examples = Files.list(Path.of("src/test/resources/cib-examples"))) {
            for (Path example : examples.filter(file -> file.toString().endsWith(".xml") && !UNUSABLE.matcher(file.getFileName().toString()).matches()).sorted().toList()) {
                questions.addAll(Question.of(example.getFileName().toString(), imported(example), 2));
            }
        }
        return questions;
    }

    private static Design imported(Path cib) throws IOException {
        try {
            return Importer.read(List.of(new NamedText(cib.toString(), Files.readString(cib))), false).design();
        } catch (UnusableFileException broken) {
            throw new IllegalStateException(broken);
        }
    }
}
