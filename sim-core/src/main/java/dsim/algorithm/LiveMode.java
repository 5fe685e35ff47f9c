package dsim.algorithm;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.Storage;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/// A command that runs an algorithm on real sockets: `dsim live WORD` for a client or peer, `dsim serve WORD` for a
/// server. Declared with the algorithm:
///
/// ```
/// Algorithm.named("gcd", GcdConfig.class, GroupMessage.class, Gcd::actor)
///         .serve("gcd", "Runs a Group Coordinator Daemon, with members on request", mode -> mode
///                 .port(config -> 23600)
///                 .flag("any-host", "hosts=any", "accepts members on other hosts")
///                 .options(Members.class)                 // further options: another record with @Param
///                 .scenario(members -> """
///                         nodes:
///                           gcd: {run: gcd, params: {hosts: local}}
///                           bot: {run: gcd-bully, count: %d, params: {gcd: gcd}}
///                         """.formatted(members.bots())))
/// ```
///
/// Every parameter of the configuration is an option of the command: `answerWithin` is `--answer-within`, a `boolean`
/// is a flag, [Param#position] makes an argument and [Param#file] reads the value from a file. All commands have
/// `--listen` (also `--port`), `--for`, `--record`, `--seed`, `--json` and `--set NAME=VALUE`.
///
/// The scenario says which nodes run. It is a scenario file without `seed` and `stop`; by default it has one node with
/// the name of the command. The first group that runs this algorithm is the main group: it listens at `--listen`. An
/// option sets the parameter of that name in the main group, and in every other group that has such a parameter and
/// does not set it.
public final class LiveMode {

    private LiveMode() {}

    /// Options of a command that has no further ones.
    public record NoOptions() {}

    /// Builds a live mode. Every method is optional.
    ///
    /// @param <C> the configuration of the algorithm
    /// @param <M> its messages
    /// @param <O> further options of the command
    public abstract static sealed class Builder<C extends Record, M, O extends Record>
            permits LiveModeDefinition.Builder {

        Builder() {}

        /// Adds further options. Called before the methods that use them.
        ///
        /// @param record its components are annotated with [Param]; they hide parameters of the same name
        public abstract <P extends Record> Builder<C, M, P> options(Class<P> record);

        /// The nodes that run, made from the further options; see [LiveMode].
        ///
        /// @param yaml throws [IllegalArgumentException] if the options contradict each other
        public abstract Builder<C, M, O> scenario(Function<O, String> yaml);

        /// Sets a scenario like [#scenario(Function)], which depends on the date or the time zone.
        public abstract Builder<C, M, O> scenario(BiFunction<O, ZonedDateTime, String> yaml);

        /// The port where the first node of the main group listens unless the user names one; any free port by default.
        public abstract Builder<C, M, O> port(ToIntFunction<C> byConfig);

        /// A request that the server answers. A copy of the server gets it at startup, so that the first client does
        /// not wait for classes to be loaded.
        public abstract Builder<C, M, O> sampleRequest(Function<C, byte[]> bytes);

        /// Gives a parameter of the main group another default in this command, which its help shows.
        public abstract Builder<C, M, O> byDefault(String parameter, String value);

        /// Replaces each host name in a list by all its addresses before the run, for names that resolve to several
        /// peers.
        public abstract Builder<C, M, O> everyAddress(String parameter, Function<C, ImmutableList<Address>> value);

        /// Refuses IPv6, for protocols that can write only IPv4 addresses.
        public abstract Builder<C, M, O> ipv4Only();

        /// Declares that the nodes announce the address at which they listen. Peers cannot connect to `0.0.0.0`, so it
        /// is replaced by the interface towards the remote endpoint.
        public abstract Builder<C, M, O> announcingAddress();

        /// Sets the condition under which the other groups of the scenario listen at the IP address of the main one,
        /// and not on loopback.
        public abstract Builder<C, M, O> sharingHost(Predicate<C> when);

        /// Another name of an option: `alias("count", "nodes")` makes `--count 3` the same as `--nodes 3`.
        public abstract Builder<C, M, O> alias(String name, String parameter);

        /// A flag that sets a parameter: `flag("hang", "answers-after=never", "never answers")`.
        ///
        /// @param setting `parameter=value`
        /// @param doc what it does, at most ten words, without a full stop
        public abstract Builder<C, M, O> flag(String name, String setting, String doc);

        /// Gives the first node of the main group a storage of real data, in place of the algorithm's storage.
        ///
        /// @param factory has the options and the working directory; it throws [IllegalArgumentException] if the stored
        ///     data do not suit the options, and [java.io.UncheckedIOException] if a file cannot be read or written
        public abstract Builder<C, M, O> storage(BiFunction<O, Path, Storage<M>> factory);

        /// Follows each run, to end it, judge it and report on it.
        public abstract Builder<C, M, O> observer(Function<LiveRequest<C, O>, LiveObserver> perRun);

        /// Lets `export --format scenario` turn a recording of this mode into a scenario.
        public abstract Builder<C, M, O> model(Function<C, LiveModel> perRecording);
    }
}
