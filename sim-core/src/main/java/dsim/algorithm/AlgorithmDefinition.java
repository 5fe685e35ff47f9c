package dsim.algorithm;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.Storage;
import dsim.algorithm.ActionDefinition.NoArguments;
import dsim.algorithm.LiveMode.NoOptions;
import dsim.algorithm.LiveModeDefinition.Command;
import dsim.algorithm.local.LocalWarning;
import dsim.algorithm.local.NodeResult;
import dsim.check.Condition;
import dsim.check.Linearizable;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.check.ReportObserver;
import dsim.check.RequestTracker;
import dsim.check.RoleTracker;
import dsim.codec.Deadlines;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// An [Algorithm] as dsim reads it. A shipped algorithm that needs an internal setting begins its description with
/// [#named] of this class.
public final class AlgorithmDefinition<C extends Record, M, T> extends Algorithm<C, M, T> {

    private final Builder<C, M, T> parts;
    private final ImmutableList<String> assumptions;
    private final ImmutableList<Revision> revisions;
    private final ImmutableList<ActionDefinition<?, M>> actions;
    private final ImmutableList<CheckDefinition<C>> checks;
    private final ImmutableList<MetricDefinition> metrics;
    private final ImmutableList<RoleDefinition> roles;
    private final ImmutableList<LiveModeDefinition<C, M, ?>> liveModes;
    private final ImmutableList<Function<Map<Address, Object>, NodeResult>> localResults;
    private final ImmutableList<Function<GroupContext<C>, LocalWarning>> localWarnings;
    private final ImmutableMap<String, BiFunction<Deployment<C>, SharedAggregates, ReportObserver>> reportObservers;

    private AlgorithmDefinition(Builder<C, M, T> parts) {
        this.parts = parts;
        this.assumptions = parts.assumptions.build();
        this.revisions = ImmutableList.copyOf(parts.revisions);
        this.actions = parts.actions.build();
        this.checks = requestTracker().isPresent() ? withRequestsDone(parts.checks.build()) : parts.checks.build();
        this.metrics = parts.metrics.build();
        this.roles = parts.roles.build();
        this.liveModes = parts.liveModes.build();
        this.localResults = ImmutableList.copyOf(parts.localResults);
        this.localWarnings = ImmutableList.copyOf(parts.localWarnings);
        this.reportObservers = parts.reportObservers.buildOrThrow();
    }

    private static <C extends Record> ImmutableList<CheckDefinition<C>> withRequestsDone(
            ImmutableList<CheckDefinition<C>> own) {
        CheckDefinition<C> done = new CheckDefinition<>(
                "requests-done",
                "there are client requests, and all are done. The check is never vacuous",
                (_, shared) -> shared.of(Aggregate.REQUESTS).allDone());
        return ImmutableList.<CheckDefinition<C>>builder().addAll(own).add(done).build();
    }

    /// Returns the definition behind a description.
    public static <C extends Record, M, T> AlgorithmDefinition<C, M, T> of(Algorithm<C, M, T> algorithm) {
        return (AlgorithmDefinition<C, M, T>) algorithm;
    }

    /// Like the method of [Algorithm], but the builder also has the internal settings.
    public static <C extends Record, M, T> Builder<C, M, T> named(
            String name, Class<C> config, Class<M> messages, Function<GroupContext<C>, ActorFactory<M, T>> actor) {
        return new Builder<>(name, config, messages, actor);
    }

    /// Like the method of [Algorithm], but the builder also has the internal settings.
    public static <C extends Record, M, T> Builder<C, M, T> named(
            String name,
            Class<C> config,
            Class<M> messages,
            BiFunction<GroupContext<C>, Context<M, T>, Actor<M, T>> actor) {
        Function<GroupContext<C>, ActorFactory<M, T>> perGroup = group -> context -> actor.apply(group, context);
        return named(name, config, messages, perGroup);
    }

    @Override
    public String name() {
        return parts.name;
    }

    public String summary() {
        return parts.summary;
    }

    /// The shortest `nodes:` section that runs it.
    public String example() {
        return parts.example;
    }

    public Class<C> config() {
        return parts.config;
    }

    public Optional<Class<? extends Record>> identity() {
        return parts.identity;
    }

    /// The types of its messages, as reports and faults name them.
    public ImmutableSortedSet<String> messageTypes() {
        return MessageTypes.names(parts.messages);
    }

    /// Whether a run can show further [#messageTypes].
    public boolean hasOpenMessageTypes() {
        return MessageTypes.areOpen(parts.messages);
    }

    public ImmutableList<String> assumptions() {
        return assumptions;
    }

    /// Returns the faults that a group tolerates, given its configuration and the number of all nodes that run this
    /// algorithm.
    public Tolerance tolerance(Record group, int nodes) {
        return parts.tolerance.apply(parts.config.cast(group), nodes);
    }

    /// Returns the nodes that the algorithm needs to make progress.
    public Optional<Quorum<C>> quorum() {
        return parts.quorum;
    }

    /// Returns the declared corrections of this algorithm, the oldest first.
    public ImmutableList<Revision> revisions() {
        return revisions;
    }

    public ActorFactory<M, T> actor(GroupContext<C> group) {
        return parts.actor.apply(group);
    }

    /// Returns the transport of the nodes that have a configuration. Equal configurations get the same object.
    public Transport<M> transport(C config) {
        return parts.transport.apply(config);
    }

    public Optional<Storage<M>> storage(C config) {
        return parts.storage.map(factory -> factory.apply(config));
    }

    public Deadlines deadlines(C config) {
        return parts.deadlines.apply(config);
    }

    /// Whether its nodes accept connections. Live, a node that does not has no port of its own, unless it sends
    /// datagrams.
    public boolean isListening() {
        return parts.isListening;
    }

    public boolean isServer() {
        return parts.isServer;
    }

    public ImmutableList<ActionDefinition<?, M>> actions() {
        return actions;
    }

    /// The conditions that `expect:` can name.
    public ImmutableList<CheckDefinition<C>> checks() {
        return checks;
    }

    /// The data that `linearizable:` can name.
    public Optional<Linearizable.Model> history() {
        return parts.history;
    }

    /// The numbers that `measure:` and `expect:` can name.
    public ImmutableList<MetricDefinition> metrics() {
        return metrics;
    }

    public ImmutableList<RoleDefinition> roles() {
        return roles;
    }

    public ImmutableList<LiveModeDefinition<C, M, ?>> liveModes() {
        return liveModes;
    }

    /// The observers of a run. The caller passes the events to them, and to the aggregates that they have asked for.
    public ImmutableMap<String, ReportObserver> reportObservers(Deployment<C> run, SharedAggregates aggregates) {
        return ImmutableMap.copyOf(Maps.transformValues(reportObservers, each -> each.apply(run, aggregates)));
    }

    /// Why nodes cannot run: a sentence for the user, without a full stop; empty if they can.
    ///
    /// @param group the configuration of a group
    /// @param nodes the number of nodes in all groups that run the algorithm
    public Optional<String> problem(Record group, int nodes) {
        return parts.problem.apply(parts.config.cast(group), nodes);
    }

    /// The statements that apply to a run, to be read when the aggregates have received its events.
    public Supplier<ImmutableList<String>> theory(Deployment<C> run, SharedAggregates aggregates) {
        return parts.theory.apply(run, aggregates);
    }

    /// Creates the tracker of one run; empty if the algorithm has no client requests.
    public Optional<RequestTracker> requestTracker() {
        return parts.requests
                .map(Supplier::get)
                .or(() -> actions.isEmpty() ? Optional.empty() : Optional.of(RequestTracker.ofOperations()));
    }

    /// See [Builder#timeout].
    ///
    /// @param nodes the number of all nodes that run this algorithm
    public Optional<Duration> timeout(String metric, Record group, int nodes) {
        return Optional.ofNullable(parts.timeouts.get(metric))
                .map(timeout -> timeout.apply(parts.config.cast(group), nodes));
    }

    /// See [Builder#sameForAllSeeds].
    public Optional<String> sameForAllSeeds(Record group) {
        return parts.sameForAllSeeds.apply(parts.config.cast(group));
    }

    /// Creates a narrator for a run. It sees every event and returns a sentence where the algorithm has something to
    /// say, without a full stop.
    public Function<TraceEvent, Optional<String>> narrator() {
        return parts.narrator.map(Supplier::get).orElse(_ -> Optional.empty());
    }

    public boolean hasNarrator() {
        return parts.narrator.isPresent();
    }

    /// See [Builder#appearances].
    public Function<TraceEvent, Map<Address, Appearance>> appearances(Deployment<C> run) {
        return parts.appearances.apply(run);
    }

    public ImmutableList<String> details(TraceEvent event) {
        return parts.details.apply(event);
    }

    /// Creates the parts of one node's result, given the identities of all nodes.
    public ImmutableList<NodeResult> localResults(Map<Address, Object> identities) {
        return localResults.stream().map(part -> part.apply(identities)).collect(ImmutableList.toImmutableList());
    }

    /// Creates the warnings for the local nodes of a group.
    public ImmutableList<LocalWarning> localWarnings(GroupContext<C> group) {
        return localWarnings.stream().map(warning -> warning.apply(group)).collect(ImmutableList.toImmutableList());
    }

    /// See [Builder#rejoinsWithoutState].
    public boolean mayLoseState() {
        return parts.mayLoseState;
    }

    /// See [Builder#answersWithMessages].
    public boolean answersWithMessages() {
        return parts.answersWithMessages;
    }

    /// See [Builder#answer].
    public String answer(Function<String, Measurement> metricByName) {
        return parts.answer.apply(metricByName);
    }

    @Override
    public String toString() {
        return name();
    }

    /// The builder with the settings that only dsim's own algorithms use.
    public static final class Builder<C extends Record, M, T> extends Algorithm.Builder<C, M, T> {

        private final String name;
        private final Class<C> config;
        private final Class<M> messages;
        private final Function<GroupContext<C>, ActorFactory<M, T>> actor;
        private String summary = "";
        private String example;
        private Optional<Class<? extends Record>> identity = Optional.empty();
        private Function<C, Transport<M>> transport;
        private Function<C, Deadlines> deadlines = _ -> Deadlines.DEFAULT;
        private Optional<Function<C, Storage<M>>> storage = Optional.empty();
        private Optional<Linearizable.Model> history = Optional.empty();
        private boolean isListening = true;
        private boolean isServer;
        private boolean mayLoseState;
        private boolean answersWithMessages;
        private Optional<Quorum<C>> quorum = Optional.empty();
        private BiFunction<C, Integer, Tolerance> tolerance = (_, _) -> Tolerance.ALL;
        private BiFunction<C, Integer, Optional<String>> problem = (_, _) -> Optional.empty();
        private BiFunction<Deployment<C>, SharedAggregates, Supplier<ImmutableList<String>>> theory =
                (_, _) -> ImmutableList::of;
        private Optional<Supplier<RequestTracker>> requests = Optional.empty();
        private final Map<String, BiFunction<C, Integer, Duration>> timeouts = new TreeMap<>();
        private Function<C, Optional<String>> sameForAllSeeds = _ -> Optional.empty();
        private Optional<Supplier<Function<TraceEvent, Optional<String>>>> narrator = Optional.empty();
        private Function<Deployment<C>, Function<TraceEvent, Map<Address, Appearance>>> appearances =
                _ -> _ -> ImmutableMap.of();
        private Function<TraceEvent, ImmutableList<String>> details = _ -> ImmutableList.of();
        private Function<Function<String, Measurement>, String> answer = _ -> "";
        private final ImmutableList.Builder<String> assumptions = ImmutableList.builder();
        private final List<Revision> revisions = new ArrayList<>();
        private final List<Function<Map<Address, Object>, NodeResult>> localResults = new ArrayList<>();
        private final List<Function<GroupContext<C>, LocalWarning>> localWarnings = new ArrayList<>();
        private final ImmutableList.Builder<ActionDefinition<?, M>> actions = ImmutableList.builder();
        private final ImmutableList.Builder<CheckDefinition<C>> checks = ImmutableList.builder();
        private final ImmutableList.Builder<MetricDefinition> metrics = ImmutableList.builder();
        private final ImmutableList.Builder<RoleDefinition> roles = ImmutableList.builder();
        private final ImmutableList.Builder<LiveModeDefinition<C, M, ?>> liveModes = ImmutableList.builder();
        private final ImmutableMap.Builder<String, BiFunction<Deployment<C>, SharedAggregates, ReportObserver>>
                reportObservers = ImmutableMap.builder();

        private Builder(
                String name, Class<C> config, Class<M> messages, Function<GroupContext<C>, ActorFactory<M, T>> actor) {
            this.name = name;
            this.config = config;
            this.messages = messages;
            this.actor = actor;
            this.example = "nodes: {p: {run: " + name + ", count: 7}}";
            Transport<M> datagrams = RecordTransport.datagram(messages);
            this.transport = _ -> datagrams;
        }

        @Override
        public Builder<C, M, T> summary(String text) {
            summary = text;
            return this;
        }

        @Override
        public Builder<C, M, T> example(String yaml) {
            example = yaml;
            return this;
        }

        @Override
        public Builder<C, M, T> identity(Class<? extends Record> record) {
            for (RecordComponent component : record.getRecordComponents()) {
                checkArgument(
                        List.of(int.class, long.class, Integer.class, Long.class)
                                .contains(component.getType()),
                        "an identity consists of whole numbers: make %s.%s an int or a long",
                        record.getSimpleName(),
                        component.getName());
            }
            identity = Optional.of(record);
            return this;
        }

        @Override
        public Builder<C, M, T> assumes(String statement) {
            assumptions.add(statement);
            return this;
        }

        /// Declares the nodes that the algorithm needs to make progress.
        public Builder<C, M, T> quorum(Quorum<C> needed) {
            quorum = Optional.of(needed);
            return this;
        }

        @Override
        public Builder<C, M, T> tolerates(BiFunction<C, Integer, Tolerance> byConfigAndNodes) {
            tolerance = byConfigAndNodes;
            return this;
        }

        @Override
        public Builder<C, M, T> revision(int number, String correction, String... results) {
            int next = Revision.FIRST + revisions.size() + 1;
            if (number != next) {
                throw new IllegalArgumentException("the next revision of " + name + " is " + next + ", not " + number);
            }
            revisions.add(new Revision(number, correction, ImmutableSet.copyOf(results)));
            return this;
        }

        @Override
        public Builder<C, M, T> transport(Function<C, Transport<M>> byConfig) {
            transport = byConfig;
            return this;
        }

        @Override
        public Builder<C, M, T> storage(Function<C, Storage<M>> byConfig) {
            storage = Optional.of(byConfig);
            return this;
        }

        @Override
        public Builder<C, M, T> deadlines(Function<C, Deadlines> byConfig) {
            deadlines = byConfig;
            return this;
        }

        @Override
        public Builder<C, M, T> client() {
            isListening = false;
            return this;
        }

        @Override
        public Builder<C, M, T> server() {
            isServer = true;
            return this;
        }

        @Override
        public Builder<C, M, T> action(String word, String doc, M message) {
            return action(word, doc, NoArguments.class, _ -> message);
        }

        @Override
        public <A extends Record> Builder<C, M, T> action(
                String word, String doc, Class<A> arguments, Function<A, M> message) {
            actions.add(new ActionDefinition<>(word, doc, arguments, message));
            return this;
        }

        @Override
        public Builder<C, M, T> check(String word, String doc, Function<Deployment<C>, Condition> condition) {
            return check(word, doc, (run, _) -> condition.apply(run));
        }

        /// A condition on aggregates of the run, which receive each event before it does ([Condition#reading]).
        public Builder<C, M, T> check(
                String word, String doc, BiFunction<Deployment<C>, SharedAggregates, Condition> condition) {
            checks.add(new CheckDefinition<>(word, doc, condition));
            return this;
        }

        /// A condition that declares how scenarios should use it.
        public Builder<C, M, T> check(
                String word,
                String doc,
                Function<Deployment<C>, Condition> condition,
                CheckDefinition.Trait... traits) {
            return check(word, doc, (run, _) -> condition.apply(run), traits);
        }

        /// A condition on aggregates that declares how scenarios should use it.
        public Builder<C, M, T> check(
                String word,
                String doc,
                BiFunction<Deployment<C>, SharedAggregates, Condition> condition,
                CheckDefinition.Trait... traits) {
            checks.add(new CheckDefinition<>(word, doc, condition, ImmutableSet.copyOf(traits)));
            return this;
        }

        @Override
        public Builder<C, M, T> history(Linearizable.Model data) {
            history = Optional.of(data);
            return this;
        }

        @Override
        public Builder<C, M, T> metric(String word, MetricDefinition.Unit unit, String doc, Supplier<Metric> metric) {
            return metric(new MetricDefinition(word, doc, unit, metric));
        }

        @Override
        public Builder<C, M, T> metric(MetricDefinition metric) {
            metrics.add(metric);
            return this;
        }

        @Override
        public Builder<C, M, T> role(String word, String doc, Supplier<RoleTracker> tracker) {
            return role(word, doc, new Aggregate<>(tracker));
        }

        @Override
        public Builder<C, M, T> role(String word, String doc, Aggregate<? extends RoleTracker> tracker) {
            roles.add(new RoleDefinition(word, doc, tracker));
            return this;
        }

        @Override
        public Builder<C, M, T> live(
                String word, String summary, Consumer<LiveMode.Builder<C, M, NoOptions>> settings) {
            return command(Command.LIVE, word, summary, settings);
        }

        @Override
        public Builder<C, M, T> serve(
                String word, String summary, Consumer<LiveMode.Builder<C, M, NoOptions>> settings) {
            return command(Command.SERVE, word, summary, settings);
        }

        /// Adds a command like [#live] or [#serve]. Its settings may be internal.
        public Builder<C, M, T> command(
                Command command,
                String word,
                String summary,
                Consumer<? super LiveModeDefinition.Builder<C, M, NoOptions>> settings) {
            LiveModeDefinition.Builder<C, M, NoOptions> mode =
                    new LiveModeDefinition.Builder<>(command, word, summary, name, NoOptions.class);
            settings.accept(mode);
            liveModes.add(mode.build());
            return this;
        }

        @Override
        public Builder<C, M, T> report(String word, Function<Deployment<C>, ReportObserver> observer) {
            reportObservers.put(word, (run, _) -> observer.apply(run));
            return this;
        }

        /// Adds sections to the report like [#report], from an observer that reads the shared aggregates.
        public Builder<C, M, T> reportOfAggregates(String word, Function<SharedAggregates, ReportObserver> observer) {
            reportObservers.put(word, (run, aggregates) -> observer.apply(aggregates.knowing(config, run.groups())));
            return this;
        }

        @Override
        public Builder<C, M, T> answer(Function<Function<String, Measurement>, String> sentence) {
            answer = sentence;
            return this;
        }

        @Override
        public Builder<C, M, T> localResult(Supplier<NodeResult> perStart) {
            return localResult(_ -> perStart.get());
        }

        /// Adds a part of a node's result that needs the identities of all nodes.
        public Builder<C, M, T> localResult(Function<Map<Address, Object>, NodeResult> perStart) {
            localResults.add(perStart);
            return this;
        }

        /// Adds a warning to `live run --only`.
        public Builder<C, M, T> localWarning(Function<GroupContext<C>, LocalWarning> perGroup) {
            localWarnings.add(perGroup);
            return this;
        }

        /// Lets each short answer count the messages by type, and list no checks that have passed.
        public Builder<C, M, T> answersWithMessages() {
            answersWithMessages = true;
            return this;
        }

        /// Declares that a node that has lost its persisted state safely joins like a new node.
        public Builder<C, M, T> rejoinsWithoutState() {
            mayLoseState = true;
            return this;
        }

        @Override
        public Builder<C, M, T> problem(BiFunction<C, Integer, Optional<String>> sentence) {
            problem = sentence;
            return this;
        }

        @Override
        public Builder<C, M, T> theory(Function<Deployment<C>, ImmutableList<String>> statements) {
            return observedTheory((run, _) -> () -> statements.apply(run));
        }

        /// Sets predictions like [#theory], whose conditions depend on what happens in the run.
        ///
        /// @param statements asks for its aggregates before the run; its result is read after the run
        public Builder<C, M, T> observedTheory(
                BiFunction<Deployment<C>, SharedAggregates, Supplier<ImmutableList<String>>> statements) {
            theory = statements;
            return this;
        }

        @Override
        public Builder<C, M, T> requests(Supplier<RequestTracker> perRun) {
            requests = Optional.of(perRun);
            return this;
        }

        @Override
        public Builder<C, M, T> timeout(String metric, Function<C, Duration> timeout) {
            return timeoutBySize(metric, (group, _) -> timeout.apply(group));
        }

        /// Like [#timeout], for a time that also depends on the number of nodes that run the algorithm.
        public Builder<C, M, T> timeoutBySize(String metric, BiFunction<C, Integer, Duration> timeout) {
            timeouts.put(metric, timeout);
            return this;
        }

        @Override
        public Builder<C, M, T> sameForAllSeeds(Function<C, Optional<String>> sentence) {
            sameForAllSeeds = sentence;
            return this;
        }

        @Override
        public Builder<C, M, T> narrator(Supplier<Function<TraceEvent, Optional<String>>> perRun) {
            narrator = Optional.of(perRun);
            return this;
        }

        @Override
        public Builder<C, M, T> narrator(Sentences sentences) {
            return narrator(() -> sentences);
        }

        @Override
        public Builder<C, M, T> appearances(
                Function<Deployment<C>, Function<TraceEvent, Map<Address, Appearance>>> perRun) {
            appearances = perRun;
            return this;
        }

        @Override
        public Builder<C, M, T> details(Function<TraceEvent, ImmutableList<String>> lines) {
            details = lines;
            return this;
        }

        @Override
        public Builder<C, M, T> with(Consumer<Algorithm.Builder<C, M, T>> settings) {
            return include(settings);
        }

        /// Applies shared settings like [#with]. They may be internal.
        public Builder<C, M, T> include(Consumer<? super Builder<C, M, T>> settings) {
            settings.accept(this);
            return this;
        }

        @Override
        public AlgorithmDefinition<C, M, T> build() {
            return new AlgorithmDefinition<>(this);
        }
    }
}
