package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.random.Seed;
import dsim.sim.Ties;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** @deprecated use {@link dsim.scenarios.model.Scenario#parse} */
@Deprecated(since = "0.2.0")
public final class ScenarioBuilder {

    private final String name;
    private final Catalogue catalogue;
    private final Map<String, Object> top = new LinkedHashMap<>();
    private final Map<String, Object> network = new LinkedHashMap<>();
    private final List<Object> links = new ArrayList<>();
    private final List<Map.Entry<String, Object>> groups = new ArrayList<>();
    private final List<Object> faults = new ArrayList<>();
    private final List<Object> workload = new ArrayList<>();
    private final List<Map<String, Object>> claims = new ArrayList<>();
    private final List<Object> measures = new ArrayList<>();
    private final Map<String, Object> sweep = new LinkedHashMap<>();
    private final Map<String, Object> vary = new LinkedHashMap<>();

    private final Set<Algorithm<?, ?>> algorithms = new LinkedHashSet<>();
    private final Set<Check> checks = new LinkedHashSet<>();
    private final Set<Measure> measuresUsed = new LinkedHashSet<>();

    ScenarioBuilder(String name, Catalogue catalogue) {
        this.name = name;
        this.catalogue = catalogue;
    }

    public String name() {
        return name;
    }

    public ScenarioBuilder question(String question) {
        return says("question", question);
    }

    public ScenarioBuilder expected(String expected) {
        return says("expected", expected);
    }

    public ScenarioBuilder seed(long seed) {
        return says("seed", Seed.of(seed));
    }

    public ScenarioBuilder stopAt(Duration time) {
        return stop("at", time);
    }

    public ScenarioBuilder stopWhenQuiescent() {
        return stop("when", "quiescent");
    }

    public ScenarioBuilder maxEvents(long events) {
        return stop("max-events", events);
    }

    public ScenarioBuilder ties(Ties ties) {
        return says("ties", ties);
    }

    public ScenarioBuilder network(ScenarioWords.LinkWords link) {
        network.putAll(link.keys());
        return this;
    }

    public ScenarioBuilder links(ScenarioWords.Links which, ScenarioWords.LinkWords change) {
        links.add(united(which.keys(), change.keys()));
        return this;
    }

    public ScenarioBuilder throughBytes() {
        network.put("codec", "always");
        return this;
    }

    public ScenarioBuilder nodes(String group, int count, Algorithm<?, ?> algorithm) {
        return nodes(group, count, ScenarioWords.run(algorithm));
    }

    public ScenarioBuilder nodes(String group, int count, ScenarioWords.GroupWords words) {
        return group(group, ImmutableMap.of("count", count), words);
    }

    public ScenarioBuilder node(String node, Algorithm<?, ?> algorithm) {
        return node(node, ScenarioWords.run(algorithm));
    }

    public ScenarioBuilder node(String node, ScenarioWords.GroupWords words) {
        return group(node, ImmutableMap.of(), words);
    }

    public ScenarioBuilder at(Duration time, ScenarioWords.FaultWords fault) {
        faults.add(united(ImmutableMap.of("at", time), fault.keys()));
        return this;
    }

    public ScenarioBuilder at(Duration time, ScenarioWords.ActionWords action) {
        workload.add(united(ImmutableMap.of("at", time), action.keys()));
        return this;
    }

    public ScenarioBuilder always(Check check) {
        return claim("always", check);
    }

    public ScenarioBuilder always(String condition) {
        return claim("always", condition);
    }

    public ScenarioBuilder eventually(Check check) {
        return claim("eventually", check);
    }

    public ScenarioBuilder eventually(String condition) {
        return claim("eventually", condition);
    }

    public ScenarioBuilder sometimes(String condition) {
        return claim("sometimes", condition);
    }

    public ScenarioBuilder sometimes(Check check) {
        return claim("sometimes", check);
    }

    public ScenarioBuilder within(Duration duration) {
        return ofLastClaim("within", duration);
    }

    public ScenarioBuilder after(String occasion) {
        return ofLastClaim("after", occasion);
    }

    public ScenarioBuilder atMost(Measure measure, Object value) {
        return bound(measure, "max", value);
    }

    public ScenarioBuilder atLeast(Measure measure, Object value) {
        return bound(measure, "min", value);
    }

    public ScenarioBuilder atMost(String metric, Object value) {
        return bound(metric, "max", value);
    }

    public ScenarioBuilder atLeast(String metric, Object value) {
        return bound(metric, "min", value);
    }

    public ScenarioBuilder measure(String metric) {
        measures.add(metric);
        return this;
    }

    public ScenarioBuilder measure(Measure measure) {
        measures.add(measure.name());
        measuresUsed.add(measure);
        return this;
    }

    public ScenarioBuilder sweepSeeds(long first, long last) {
        sweep.put("seeds", Seed.of(first) + ".." + Seed.of(last));
        return this;
    }

    public ScenarioBuilder vary(String path, Object first, Object... others) {
        vary.put(path, ImmutableList.builder().add(first).add(others).build());
        sweep.put("vary", vary);
        return this;
    }

    public Scenario build() {
        return read().orThrow();
    }

    public Reading read() {
        return new ScenarioReader(catalogue.with(algorithms, checks, measuresUsed)).read(name, yaml());
    }

    public String yaml() {
        StringBuilder yaml = new StringBuilder();
        top.forEach((key, value) -> yaml.append(line(key, value)));
        Map<String, Object> wholeNetwork = new LinkedHashMap<>(network);
        if (!links.isEmpty()) {
            wholeNetwork.put("links", links);
        }
        if (!wholeNetwork.isEmpty()) {
            yaml.append(line("network", wholeNetwork));
        }
        yaml.append(groups.isEmpty() ? "" : "nodes:\n");
        groups.forEach(group -> yaml.append("  ").append(line(group.getKey(), group.getValue())));
        append(yaml, "faults", faults);
        append(yaml, "workload", workload);
        append(yaml, "expect", claims);
        if (!measures.isEmpty()) {
            yaml.append(line("measure", measures));
        }
        if (!sweep.isEmpty()) {
            yaml.append(line("sweep", sweep));
        }
        return yaml.toString();
    }

    private static void append(StringBuilder yaml, String key, List<?> entries) {
        yaml.append(entries.isEmpty() ? "" : key + ":\n");
        entries.forEach(
                entry -> yaml.append("  - ").append(ScenarioWords.yaml(entry)).append('\n'));
    }

    private static String line(String key, Object value) {
        return ScenarioWords.yaml(key) + ": " + ScenarioWords.yaml(value) + "\n";
    }

    private ScenarioBuilder says(String key, Object value) {
        top.put(key, value);
        return this;
    }

    @SuppressWarnings("unchecked") // nobody else writes under this key
    private ScenarioBuilder stop(String key, Object value) {
        ((Map<String, Object>) top.computeIfAbsent("stop", stop -> new LinkedHashMap<String, Object>()))
                .put(key, value);
        return this;
    }

    private ScenarioBuilder group(String group, ImmutableMap<String, Object> count, ScenarioWords.GroupWords words) {
        words.algorithm().ifPresent(algorithms::add);
        Map<String, Object> keys = new LinkedHashMap<>();
        keys.put("run", words.run());
        keys.putAll(count);
        keys.putAll(words.keys());
        if (!words.params().isEmpty()) {
            keys.put("params", words.params());
        }
        groups.add(Map.entry(group, keys));
        return this;
    }

    private ScenarioBuilder claim(String key, Check check) {
        checks.add(check);
        return claim(key, check.name());
    }

    private ScenarioBuilder claim(String key, String condition) {
        Map<String, Object> claim = new LinkedHashMap<>();
        claim.put(key, condition);
        claims.add(claim);
        return this;
    }

    private ScenarioBuilder bound(Measure measure, String key, Object value) {
        measuresUsed.add(measure);
        return bound(measure.name(), key, value);
    }

    private ScenarioBuilder bound(String metric, String key, Object value) {
        Map<String, Object> claim = new LinkedHashMap<>();
        claim.put("at", "end");
        claim.put("metric", metric);
        claim.put(key, value);
        claims.add(claim);
        return this;
    }

    private ScenarioBuilder ofLastClaim(String key, Object value) {
        if (claims.isEmpty()) {
            throw new IllegalStateException("'" + key + "' needs a check before it");
        }
        claims.get(claims.size() - 1).put(key, value);
        return this;
    }

    private static ImmutableMap<String, Object> united(Map<String, Object> some, Map<String, Object> others) {
        return ImmutableMap.<String, Object>builder()
                .putAll(some)
                .putAll(others)
                .buildOrThrow();
    }
}
