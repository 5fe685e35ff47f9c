package dsim.scenarios.nodefile;

import static dsim.scenarios.nodefile.Folder.IMPORTS;
import static dsim.scenarios.nodefile.Folder.metric;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// The contract of `Node`, tried with small files. The members of each class begin in line 4.
class NodeTest {

    private static final String PING = "record Message() {}";
    private static final String IGNORES_MESSAGES = "\npublic void onMessage(Address from, Message message) {}";

    private Folder folder;

    @BeforeEach
    void createFolder(@TempDir Path path) {
        folder = new Folder(path);
    }

    private void write(String types, String members) throws IOException {
        folder.write("Mine.java", IMPORTS + types + "\nclass Mine extends Node<Message> {\n" + members + "\n}");
    }

    private JsonNode run(int exitCode, String... options) {
        return folder.json(
                exitCode,
                Stream.concat(Stream.of("run", "Mine.java"), Stream.of(options)).toArray(String[]::new));
    }

    private static List<String> failedChecks(JsonNode run) {
        return run.required("checks")
                .valueStream()
                .filter(check -> !check.required("holds").asBoolean())
                .map(check -> check.required("name").asString())
                .toList();
    }

    private static List<String> field(JsonNode run, String name) {
        return run.required("fields")
                .valueStream()
                .map(node -> node.required(name).asString())
                .toList();
    }

    private void assertThrowsAtLine(int line, String... options) {
        JsonNode run = run(1, options);

        assertEquals(List.of("no-actor-throws"), failedChecks(run));
        String last = run.required("checks").valueStream().toList().getLast().toString();
        assertTrue(last.contains("(Mine.java:" + line + ")"), last);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            if (isFirst()) lead();                        | 0
            if (isFirst()) { lead(); lead(); }            | 0
            lead(); if (!isFirst()) resign();             | 0
            if (id() < 0) lead();                         | 1
            if (isFirst()) { lead(); resign(); }          | 1
            if (nodes().indexOf(self()) < 2) lead();      | 1
            decide(7);                                    | 0
            if (isFirst()) decide("red");                 | 0
            decide(isFirst() ? Set.of(1, 2) : Set.of(2, 1)); | 0
            decide(new int[] {1, 2});                     | 0
            if (id() < 0) decide(7);                      | 1
            decide(id());                                 | 1
            if (isFirst()) { decide(1); decide(2); }      | 1
            decide(isFirst() ? 1.0000001 : 1.0000002);    | 1
            decide("x".repeat(500) + isFirst());          | 1
            decide(isFirst() ? List.of("a, b") : List.of("a", "b")); | 1
            decide(new HashSet<Integer>() {{ add(7); }}); | 0
            decide(new HashSet<Integer>() {{ add(id()); }}); | 1
            decide(isFirst() ? List.of(1, 2) : List.of(2, 1)); | 1
            """)
    void hasExactlyOneLeaderAndOneDecision(String start, int exitCode) throws IOException {
        write(PING, "public void onStart() { " + start + " }" + IGNORES_MESSAGES);

        JsonNode run = run(exitCode);

        List<String> check = List.of(start.contains("lead") ? "finally one-leader" : "finally consensus");
        assertEquals(check, Folder.checks(run));
        assertEquals(exitCode == 0 ? List.of() : check, failedChecks(run));
    }

    /// Exit code 5 means that the check had nothing to judge.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            always: at-most-one-leader | if (isFirst()) lead();                   | 0
            always: at-most-one-leader | if (nodes().indexOf(self()) < 2) lead(); | 1
            always: at-most-one-leader | if (id() < 0) lead();                    | 5
            always: agreement          | decide(7);                               | 0
            always: agreement          | decide(isFirst());                       | 1
            always: agreement          | if (id() < 0) decide(7);                 | 5
            always: agreement          | context().emit(new dsim.check.Property.Decided("", "" + id())); | 1
            finally: all-decided       | decide(id());                            | 0
            finally: all-decided       | if (!isFirst()) decide(7);               | 1
            finally: all-decided       | if (id() < 0) decide(7);                 | 1
            """)
    @Tag("proof")
    void offersReadyMadeChecks(String check, String start, int exitCode) throws IOException {
        write(PING, "public void onStart() { " + start + " }" + IGNORES_MESSAGES);

        JsonNode run = run(exitCode, "--set", "expect=[{" + check + "}]");

        assertEquals(exitCode == 1 ? List.of(check.replace(":", "")) : List.of(), failedChecks(run));
    }

    /// The first node never decides. The other nodes decide only at their first start.
    @ParameterizedTest
    @CsvSource({"n1@1s, n2@1s+1s, 0", "n1@1s+1s, n2@1s, 1"})
    void expectsOneDecisionFromEachRunningNode(String first, String second, int exitCode) throws IOException {
        write(PING, """
                @Persistent int starts;
                public void onStart() { if (++starts == 1 && !isFirst()) decide(7); }""" + IGNORES_MESSAGES);

        run(exitCode, "--set", "expect=[{finally: all-decided}]", "--crash", first, "--crash", second);
    }

    @Test
    void judgesAndMeasuresOnlyTheRunningNodes() throws IOException {
        write(PING, """
                @Finally boolean isNotFirst() { return !isFirst(); }
                @Always static boolean areEight(List<Mine> all) { return all.size() == 8; }
                @Finally static boolean areSeven(List<Mine> all) { return all.size() == 7; }
                @Measure static int running(List<Mine> all) { return all.size(); }
                @Measure static double undefined(List<Mine> all) { return 0.0 / 0.0; }""" + IGNORES_MESSAGES);

        JsonNode run = run(1, "--crash", "n1@1s", "--set", "stop={at: 2s}");
        JsonNode withoutCrash = run(1);

        assertEquals(List.of("always are-eight"), failedChecks(run));
        assertEquals(Set.of("finally is-not-first", "finally are-seven"), Set.copyOf(failedChecks(withoutCrash)));
        assertEquals(8, metric(withoutCrash, "running"));
        assertTrue(withoutCrash.at("/metrics/undefined").isNull());
    }

    @Test
    void countsTheLeadersThatItHasJudged() throws IOException {
        write(PING, "public void onStart() { lead(); resign(); }" + IGNORES_MESSAGES);

        JsonNode run = run(0, "--set", "expect=[{always: at-most-one-leader}]");

        assertEquals(8, run.at("/checks/0/judged/count").asInt());
    }

    /// The check is false from the start, and becomes true when the last node has joined.
    @Test
    void showsALateNodeToAStaticMethod() throws IOException {
        write(PING, """
                @Finally static boolean areEight(List<Mine> all) { return all.size() == 8; }
                @Measure static int running(List<Mine> all) { return all.size(); }""" + IGNORES_MESSAGES);

        JsonNode run = run(0, "--set", "nodes.n8.start=1s", "--set", "expect=[{eventually: are-eight}]");

        assertEquals(8, metric(run, "running"));
    }

    @Test
    void showsAStaticMethodNoNodeOfAnotherFile() throws IOException {
        write(PING, IGNORES_MESSAGES);
        folder.write("Other.java", folder.read("Mine.java").replace("Mine", "Other"));
        write(PING, "@Measure static int running(List<Mine> all) { return all.size(); }" + IGNORES_MESSAGES);
        folder.write(
                "s.yaml", "{stop: {at: 1s}, nodes: {a: {run: Mine.java, count: 2}, b: {run: Other.java, count: 3}}}");

        assertEquals(2, metric(folder.json(0, "run", "s.yaml"), "running"));
    }

    @Test
    void namesTheNodeWhoseStepHasMadeAStaticCheckFalse() throws IOException {
        write(PING, """
                boolean hasHeard;
                public void onStart() { if (isFirst()) send(left(), new Message()); }
                public void onMessage(Address from, Message message) { hasHeard = true; }
                @Always static boolean isSilent(List<Mine> all) { return all.stream().noneMatch(n -> n.hasHeard); }""");

        assertEquals("n8", run(1).at("/checks/0/node").asString());
    }

    @Test
    void measuresNothingInTheMiddleOfAHandler() throws IOException {
        write(PING, """
                public void onStart() { if (isFirst()) send(right(), new Message()); }
                public void onMessage(Address from, Message message) { throw new Error(); }
                @Measure static int running(List<Mine> all) { return all.size(); }""");

        assertTrue(run(1).at("/metrics/running").isNull());
    }

    @Test
    void knowsItsPlaceOnARing() throws IOException {
        write(PING, "Address before = left(), after = right(); int number = id();" + IGNORES_MESSAGES);

        JsonNode run = run(0, "--nodes", "3", "--topology", "ring", "--set", "nodes.n.identity=[30, 10, 20]");

        assertEquals(List.of("n3", "n1", "n2"), field(run, "before"));
        assertEquals(List.of("n2", "n3", "n1"), field(run, "after"));
        assertEquals(List.of("30", "10", "20"), field(run, "number"));
        assertEquals(
                List.of("1", "2", "3"),
                field(run(0, "--nodes", "3", "--set", "nodes.n.identity=by-position"), "number"));
    }

    @Test
    void replacesAndCancelsTimers() throws IOException {
        write(PING, """
                List<String> fired = new ArrayList<>();
                void set(String timer, int seconds) { setTimer(timer, java.time.Duration.ofSeconds(seconds)); }
                public void onStart() { set("a", 1); set("b", 2); set("c", 3); set("a", 4); cancelTimer("b"); }
                public void onTimer(Object timer) { fired.add(timer + "" + context().uptime().toSeconds()); }
                @Finally boolean areRight() { return fired.equals(List.of("c3", "a4")); }""" + IGNORES_MESSAGES);

        run(0, "--nodes", "1");
    }

    @Test
    void usesTheClockAndTheStorageOfItsContext() throws IOException {
        write(PING + " record Count(int starts) {}", """
                int starts;
                long adjusted;
                public void onStart() {
                    starts = context().restoredState().map(state -> ((Count) state).starts()).orElse(0) + 1;
                    context().persist(new Count(starts));
                    java.time.Instant before = context().now();
                    context().adjustClock(java.time.Duration.ofSeconds(40));
                    adjusted = java.time.Duration.between(before, context().now()).toSeconds();
                }""" + IGNORES_MESSAGES);

        JsonNode run = run(0, "--nodes", "2", "--crash", "n2@1s+1s");

        assertEquals(List.of("1", "2"), field(run, "starts"));
        assertEquals(List.of("40", "40"), field(run, "adjusted"));
    }

    @Test
    void showsBothLeadersInItsTrailAlthoughTheirFieldsChangeLater() throws IOException {
        write(PING, """
                int ticks;
                public void onStart() { if (nodes().indexOf(self()) < 2) lead(); onTimer(1); }
                public void onTimer(Object timer) { if (++ticks < 50) setTimer(1, java.time.Duration.ofSeconds(1)); }""" + IGNORES_MESSAGES);

        String story = run(1).required("story").toString();

        assertTrue(story.contains("n1 leads") && story.contains("n2 leads"), story);
    }

    @Test
    void showsWhatALateHandlerHasSentBeforeItsException() throws IOException {
        write("record Message(int hops) {}", """
                public void onStart() { send(self(), new Message(0)); }
                public void onMessage(Address from, Message message) {
                    send(self(), new Message(message.hops() + 1));
                    if (message.hops() == 20_000) throw new IllegalStateException();
                }""");

        JsonNode run = run(1, "--nodes", "1");

        assertTrue(run.required("story").toString().contains("hops=20001"), run.required("story")::toString);
    }

    @Test
    void placesAnEndlessRecursionInTheUsersFile() throws IOException {
        write("record Message(int hops) {}", """
                public void onStart() { send(self(), new Message(0)); onStart(); }
                public void onMessage(Address from, Message message) {}""");

        String failure = run(1, "--nodes", "1").required("checks").toString();

        assertTrue(failure.contains("Mine.java:") && !failure.contains("at dsim."), failure);
    }

    /// The loop sends so much that it would push all earlier steps out of the trail, if the second pass repeated it.
    @Test
    @Tag("proof")
    void showsTheStepsBeforeALateHandlerThatDoesNotEnd() throws IOException {
        write("record Message(int hops) {}", """
                public void onStart() { send(self(), new Message(0)); }
                public void onMessage(Address from, Message message) {
                    do { send(self(), new Message(message.hops() + 1)); } while (message.hops() == 10_000);
                }""");

        JsonNode run = run(1, "--nodes", "1");

        assertEquals(List.of("no-actor-throws"), failedChecks(run));
        assertTrue(run.required("story").toString().contains("hops=9999"), run.required("story")::toString);
    }

    @Test
    void losesTheLeadInACrashButNotItsDecision() throws IOException {
        write(PING, """
                public void onStart() { if (isFirst()) lead(); decide(isFirst()); setTimer(1, java.time.Duration.ofSeconds(2)); }
                public void onTimer(Object timer) {}""" + IGNORES_MESSAGES);

        assertEquals(List.of("finally consensus"), failedChecks(run(1)));
        assertEquals(List.of("finally one-leader", "finally consensus"), failedChecks(run(1, "--crash", "n1@1s")));
    }

    @Test
    void keepsOnlyItsPersistentFieldsOverACrash() throws IOException {
        write(PING, """
                @Persistent int starts;
                @Persistent final List<Integer> log = new ArrayList<>();
                @Persistent Address vote = self();
                int forgotten;
                public void onStart() {
                    log.add(++starts);
                    forgotten++;
                    if (starts == 2) vote = null;
                }""" + IGNORES_MESSAGES);

        JsonNode run = run(0, "--nodes", "2", "--crash", "n2@1s+1s", "--crash", "n2@3s+1s");

        assertEquals(List.of("1", "3"), field(run, "starts"));
        assertEquals(List.of("[1]", "[1, 2, 3]"), field(run, "log"));
        assertEquals(List.of("n1", "null"), field(run, "vote"));
        assertEquals(List.of("1", "1"), field(run, "forgotten"));
    }

    @Test
    void restoresACollectionThatBehavesAsBefore() throws IOException {
        write(PING + " enum Digit { A, B, C }", """
                @Persistent Set<Digit> digits = EnumSet.noneOf(Digit.class);
                @Persistent Set<Integer> sorted = new TreeSet<>();
                @Persistent Set<Integer> inserted = new HashSet<>();
                @Persistent Queue<Integer> heap = new PriorityQueue<>();
                @Persistent int next = 9;
                int least;
                public void onStart() {
                    next -= 3;
                    sorted.add(next);
                    digits.add(Digit.values()[next / 3]);
                    inserted.add(next);
                    heap.add(next);
                    least = heap.peek();
                }""" + IGNORES_MESSAGES);

        JsonNode run = run(0, "--nodes", "1", "--crash", "n@1s+1s", "--crash", "n@3s+1s");

        assertEquals(List.of("[A, B, C]"), field(run, "digits"));
        assertEquals(List.of("[0, 3, 6]"), field(run, "sorted"));
        assertEquals(List.of("[6, 3, 0]"), field(run, "inserted"));
        assertEquals(List.of("0"), field(run, "least"));
    }

    @Test
    void failsInsteadOfLosingAComparator() throws IOException {
        write(PING, "@Persistent Set<Integer> best = new TreeSet<>(Comparator.reverseOrder());" + IGNORES_MESSAGES);

        assertEquals(List.of("no-actor-throws"), failedChecks(run(1)));
    }

    @Test
    void judgesAllRunningNodesBeforeALateNodeStarts() throws IOException {
        write(
                PING,
                "@Always static boolean areNotSeven(List<Mine> all) { return all.size() != 7; }" + IGNORES_MESSAGES);

        assertEquals(List.of(), failedChecks(run(0)));
        assertEquals(List.of("always are-not-seven"), failedChecks(run(1, "--set", "nodes.n8.start=1s")));
    }

    @Test
    void isExcusedByNoAssumptionThatItHasNotMade() throws IOException {
        write(PING, "public void onStart() { if (isFirst()) lead(); }" + IGNORES_MESSAGES);

        JsonNode hunt = folder.json(1, "hunt", "Mine.java", "--crash", "n1@1s", "--seeds", "1..1");

        assertFalse(hunt.has("assumptions"), hunt.toString());
    }

    @Test
    void replaysAfterAFailedCast() throws IOException {
        write(PING, "Object set = new TreeSet<>(List.of(new Message(), new Message()));" + IGNORES_MESSAGES);

        run(1, "--out", "record");

        folder.expect(0, "replay", "record", "--run-programs");
    }

    @Test
    void sharesAScenarioWithAnotherFile() throws IOException {
        write(PING, "public void onStart() { if (id() == 1) lead(); }" + IGNORES_MESSAGES);
        folder.write("Other.java", folder.read("Mine.java").replace("Mine", "Other"));
        String scenario =
                "{stop: {at: 1s}, nodes: {a: {run: Mine.java, identity: [1]}, b: {run: Other.java, identity: [%d]}}}";
        folder.write("one.yaml", scenario.formatted(2));
        folder.write("two.yaml", scenario.formatted(1));

        assertEquals(List.of("finally one-leader"), Folder.checks(folder.json(0, "run", "one.yaml")));
        assertEquals(List.of("finally one-leader"), failedChecks(folder.json(1, "run", "two.yaml")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "public void onstart() {}",
                "public void onStart() { setTimer(1, java.time.Duration.ZERO); } public void onTimer(Integer timer) {}"
            })
    void isRefusedIfAHandlerWouldNeverBeCalled(String member) throws IOException {
        write(PING, member + IGNORES_MESSAGES);

        folder.expect(2, "run", "Mine.java");
    }

    @Test
    void givesEachReceiverItsOwnCopyOfAMessage() throws IOException {
        write("record Message(List<Integer> list, Map<String, Set<Integer>> map, int[] array) {}", """
                public void onStart() {
                    if (!isFirst()) return;
                    Set<Integer> set = new HashSet<>(List.of(10, -1, 9));
                    Message sent = new Message(new ArrayList<>(List.of(2, 1)), Map.of("b", set, "aa", Set.of()), new int[1]);
                    sendAll(sent);
                    sent.list().clear();
                    set.clear();
                    sent.array()[0] = 100;
                }
                List<Integer> list; Map<String, Set<Integer>> map; int count;
                public void onMessage(Address from, Message message) {
                    message.list().add(3);
                    list = message.list();
                    map = message.map();
                    count = ++message.array()[0];
                }""");

        JsonNode run = run(0, "--nodes", "3", "--set", "network.duplicate=100%");

        assertEquals(List.of("null", "[2, 1, 3]", "[2, 1, 3]"), field(run, "list"));
        assertEquals("[b: [10, -1, 9], aa: []]", field(run, "map").getLast());
        assertEquals(List.of("0", "1", "1"), field(run, "count"));
    }

    @Test
    void iteratesItsSetsInTheOrderOfInsertion() throws IOException {
        write(PING + " enum E { A, B, C, D, E, F }", """
                static final List<E> ORDER = List.of(E.F, E.B, E.E, E.A, E.D, E.C);
                @Finally boolean keepOrder() {
                    Set<E> hashed = HashSet.newHashSet(6);
                    hashed.addAll(ORDER);
                    return java.util.stream.Stream.<Collection<?>>of(
                                    hashed,
                                    Set.of(E.F, E.B, E.E, E.A, E.D, E.C),
                                    Set.of(ORDER.toArray()),
                                    Set.copyOf(ORDER),
                                    Map.of(E.F, 1, E.B, 1, E.E, 1, E.A, 1, E.D, 1, E.C, 1).keySet(),
                                    ORDER.stream().collect(java.util.stream.Collectors.toSet()),
                                    Map.copyOf(Map.of(E.F, 1, E.B, 1, E.E, 1, E.A, 1, E.D, 1, E.C, 1)).keySet(),
                                    ORDER.stream().collect(java.util.stream.Collectors.toUnmodifiableSet()),
                                    ORDER.stream().collect(java.util.stream.Collectors.toUnmodifiableMap(e -> e, e -> 1)).keySet(),
                                    ORDER.stream().collect(java.util.stream.Collectors.toUnmodifiableMap(e -> e, e -> 1, Integer::sum)).keySet(),
                                    ORDER.stream().collect(java.util.stream.Collectors.toCollection(HashSet::new)),
                                    ORDER.stream().collect(java.util.stream.Collectors.toMap(e -> e, e -> 1)).keySet(),
                                    ORDER.stream().collect(java.util.stream.Collectors.groupingBy(e -> e)).keySet())
                            .allMatch(set -> new ArrayList<>(set).equals(ORDER));
                }""" + IGNORES_MESSAGES);

        assertEquals(List.of("finally keep-order"), Folder.checks(run(0)));
    }

    @Test
    void failsAnInvariantThatIsFalseOnlyForAWhile() throws IOException {
        write(PING, """
                int seen;
                public void onStart() { if (isFirst()) { send(right(), new Message()); send(right(), new Message()); } }
                public void onMessage(Address from, Message message) { seen++; }
                @Always boolean isEven() { return seen % 2 == 0; }
                @Always static boolean sumIsEven(List<Mine> all) { return all.stream().mapToInt(n -> n.seen).sum() % 2 == 0; }
                @Always static boolean allRun(List<Mine> all) { return all.size() == 8; }
                @Finally boolean endsEven() { return isEven(); }""");

        JsonNode run = run(1);

        assertEquals(List.of("always is-even", "always sum-is-even"), failedChecks(run));
        assertEquals("n2", run.at("/checks/1/node").asString());
    }

    @Test
    void hasNoVerdictIfNoNodeRunsAtTheEnd() throws IOException {
        write(PING, """
                @Finally boolean isFine() { return true; }
                @Measure static int first(List<Mine> all) { return all.getFirst().id(); }""" + IGNORES_MESSAGES);

        assertTrue(metric(run(0, "--nodes", "1"), "first") > 0);
        assertEquals(List.of(), failedChecks(run(5, "--nodes", "1", "--crash", "n@1s")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@Always boolean divides() { return 1 / (id() - id()) > 0; }",
                "@Finally static boolean reads(List<Mine> all) { return all.get(99) != null; }",
                "@Finally boolean sends() { sendAll(new Message()); return true; }",
                "@Measure static int reads(List<Mine> all) { return all.get(99).id(); }",
                "@Formula static int spins(List<Mine> all) { while (all.size() > 0) {} return 1; }",
                "int broken = 1 / (id() - id());",
                "static final int BROKEN = Integer.parseInt(\"x\");",
                "public void onStart() { send(nodes().get((nodes().indexOf(self()) + 2) % 8), new Message()); }",
                "public void onStart() { send(null, new Message()); }",
                "public void onStart() { onStart(); }",
                "long fib(int n) { return n < 2 ? n : fib(n - 1) + fib(n - 2); } long value = fib(90);",
                "public void onStart() { throw new Error(); }",
                "public void onStart() { context().setTimer(1, java.time.Duration.ZERO); }",
                "boolean done; public void onStart() { while (!done) {} }",
                "public void onStart() { do { try { id(); } catch (Throwable e) {} } while (true); }",
                "public void onStart() { java.util.stream.IntStream.iterate(0, i -> i).sum(); }",
            })
    @Tag("proof")
    void failsAtTheLineThatThrowsOrNeverEnds(String member) throws IOException {
        write(PING, member + IGNORES_MESSAGES);

        assertThrowsAtLine(4, "--topology", "ring");
    }

    @Test
    void failsIfACheckThrowsWhereTheScenarioExpectsItToBeFalse() throws IOException {
        write(PING, "@Always boolean divides() { return 1 / (id() - id()) > 0; }" + IGNORES_MESSAGES);

        assertTrue(
                failedChecks(run(1, "--set", "expect=[{sometimes: divides}]")).contains("no-actor-throws"));
    }

    @Test
    @Tag("proof")
    void isNotBlamedForTheLoopOfAnEarlierRun() throws IOException {
        write(PING, "public void onStart() { while (id() > 0) {} }" + IGNORES_MESSAGES);
        run(1);
        write("enum Colour { RED } record Message(Colour colour) {}", IGNORES_MESSAGES);

        assertEquals(List.of(), failedChecks(run(0)));
    }

    @Test
    @Tag("proof")
    void mayComputeForLongInEachHandler() throws IOException {
        write(
                PING,
                "long sum; public void onStart() { for (int i = 0; i < 60_000_000; i++) sum++; }" + IGNORES_MESSAGES);

        assertEquals(List.of("60000000", "60000000"), field(run(0, "--nodes", "2"), "sum"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "double value = Math.random();",
                "java.util.function.DoubleSupplier value = Math::random;",
                "Random value = new Random();",
                "long value = System.currentTimeMillis();",
                "Object value = java.time.Instant.now();",
                "Thread value = new Thread(() -> {});",
                "Object value = java.util.concurrent.Executors.newCachedThreadPool();",
                "void pause() throws Exception { Thread.sleep(1); }",
                "static int count; public void onStart() { count++; }",
                "static final List<Integer> LOG = new ArrayList<>();",
                "static final int[] COUNTS = new int[8];",
                "static class Counter { int next; } static final Counter IDS = new Counter(); int number = IDS.next++;",
                "static final Iterator<Integer> IDS = java.util.stream.Stream.iterate(0, i -> i + 1).iterator();",
                "static final List<int[]> CELLS = List.of(new int[1], new int[1]);",
                "static final int N; static final List<Integer> SEEN; static { var l = new ArrayList<Integer>(); N = 3; SEEN = l; }",
                "static final List<List<Integer>> SHARED = List.of(new ArrayList<>());",
                "enum Counter { ONE; int count; } public void onStart() { Counter.ONE.count++; }",
                "static class Box { final Set<Integer> ids = new HashSet<>(); } static final Box BOX = new Box();",
                "static class Checks { @Finally boolean isNeverCalled() { return false; } }",
                "Object value = new java.util.concurrent.ConcurrentHashMap<>();",
                "enum Kind { A } record Key(Kind kind) {} int value = new Key(Kind.A).hashCode();",
                "int count; @Always boolean counts() { return ++count > 0; }",
            })
    void isRefusedIfItsRunWouldNotRepeat(String member) throws IOException {
        write(PING, member + IGNORES_MESSAGES);

        String complaints = folder.expect(2, "run", "Mine.java").complaints();

        assertTrue(
                Pattern.compile("Mine.java: 1 problem\\s+4:")
                        .matcher(complaints)
                        .find(),
                complaints);
    }

    @Test
    void mayBeginAMethodWithAConditionalArgumentOfAConstructor() throws IOException {
        write("record Message(boolean isOfFirst) {}", """
                Message mine() { return new Message(isFirst() ? true : id() < 0); }
                java.util.function.Supplier<Message> other = () -> new Message(id() < 0);
                public void onStart() { sendAll(mine()); sendAll(other.get()); }""" + IGNORES_MESSAGES);

        assertEquals(2 * 8 * 7, metric(run(0), "messages.sent"));
    }

    @Test
    void mayHaveConstants() throws IOException {
        write(
                PING + " enum Colour { RED, BLUE { int rank() { return 1; } }; int rank() { return 0; } }",
                """
                static int rounds = 3;
                static final java.time.Duration PAUSE = java.time.Duration.ofSeconds(rounds);
                static final List<String> NAMES = List.of("a", "b");
                static final Message EMPTY = new Message();
                static final Colour FIRST = Colour.BLUE;
                record Path(List<Integer> ids) {}
                enum Label { RED("r"); private String text; Label(String text) { this.text = text; } }
                static final Path NONE = new Path(List.of());
                static final Optional<Path> ABSENT = Optional.empty();
                static final List<Integer> MANY = List.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11);
                static final List<Integer> DIGITS = java.util.stream.IntStream.range(0, 10).boxed().toList();
                static final List<Colour> ALL = List.of(Colour.values());
                static final List<String> WORDS = List.of("a b".split(" "));
                static final Set<Colour> EACH = Set.copyOf(EnumSet.allOf(Colour.class));
                static final Map<String, Integer> TABLE = Map.copyOf(new HashMap<String, Integer>());
                static final java.util.function.Predicate<String> FULL = java.util.function.Predicate.not(String::isEmpty);
                String text; void rename() { text = "other"; }
                Random own = new Random(id());
                Map<String, Integer> ofLibrary = com.google.common.collect.Maps.newHashMap();
                int hash = EMPTY.hashCode();
                int rank = switch (FIRST) { case RED -> 0; case BLUE -> FIRST.rank(); };
                public void onStart() { assert rounds == 3; sendAll(EMPTY); }""" + IGNORES_MESSAGES);

        assertEquals(8 * 7, metric(run(0), "messages.sent"));
    }

    @Test
    void isShownWithoutACallOfItsMethods() throws IOException {
        String trap = "public String toString() { throw new IllegalStateException(\"LOOKED\"); }";
        write(
                "record Message(int hops, List<Address> path) { " + trap + " } enum Tick { ONE; " + trap + " }",
                """
                class Loop { Loop next = this; %s }
                Loop loop = new Loop();
                List<Integer> many = Collections.nCopies(1_000_000, 5);
                Tick tick = Tick.ONE;
                transient String hidden = "HIDDEN";
                int seen;
                public void onStart() { if (isFirst()) setTimer(tick, java.time.Duration.ZERO); }
                public void onTimer(Object timer) { send(right(), new Message(701, List.of(self()))); }
                public void onMessage(Address from, Message message) {
                    seen = message.hops();
                    if (!isFirst()) send(right(), new Message(seen + 1, List.of(self())));
                }
                @Always boolean isSmall() { return seen < 704; }""".formatted(trap));
        String digest = run(1, "--latency", "10ms", "--out", "record")
                .required("digest")
                .asString();

        Shell.Said moment = folder.run("replay", "record", "--run-programs", "--until", "25ms");
        Shell.Said story = folder.expect(1, "run", "Mine.java", "--latency", "10ms", "--narrate", "--details");
        JsonNode withPage = run(1, "--latency", "10ms", "--html", "page.html");
        Shell.Said log = folder.expect(0, "export", "record", "--run-programs", "--format", "shiviz");

        assertEquals(digest, withPage.required("digest").asString());
        assertTrue(moment.out().contains("seen=702") && moment.out().contains("hops=703, path=[n3]"), moment.out());
        assertFalse(moment.out().contains("seen=703"), moment.out());
        assertTrue(story.out().contains("seen=704"), story.out());
        for (Shell.Said said : List.of(moment, story, log)) {
            assertFalse(said.out().contains("LOOKED") || said.out().contains("HIDDEN"), said.out());
            assertTrue(said.out().length() < 20_000, said.out());
        }
    }

    @Test
    void isDrawnOnlyWhereItsFieldsChange() throws IOException {
        write(PING, """
                boolean hasHeard;
                public void onStart() { sendAll(new Message()); }
                public void onMessage(Address from, Message message) { hasHeard = true; }""");

        String diagram =
                folder.expect(0, "export", "Mine.java", "--format", "mermaid").out();

        assertEquals(
                2 * 8,
                diagram.lines().filter(line -> line.contains("Note over")).count(),
                diagram);
    }

    @Test
    @Tag("proof")
    void showsItsFieldsInTheTrailOfALongRun() throws IOException {
        write(PING, """
                int seen;
                public void onStart() { if (isFirst()) send(self(), new Message()); }
                public void onMessage(Address from, Message message) { if (++seen < 100_000) send(self(), message); }
                @Always boolean isSmall() { return seen < 100_000; }""");

        JsonNode run = run(1, "--nodes", "1", "--latency", "1ms");

        assertTrue(
                run.required("story").toString().contains("seen=99999"),
                run.required("story").toString());
    }

    /// A run that has only reached a limit is not repeated, so nobody has read its last fields.
    @Test
    void showsNoOutdatedFieldsInATrail() throws IOException {
        write(PING, """
                int seen;
                public void onStart() { send(self(), new Message()); }
                public void onMessage(Address from, Message message) { seen++; send(self(), message); }""");

        JsonNode run = run(1, "--nodes", "1", "--latency", "1ms", "--set", "stop.max-events=60000");

        assertFalse(
                run.required("story").toString().contains("seen="),
                run.required("story").toString());
    }
}
