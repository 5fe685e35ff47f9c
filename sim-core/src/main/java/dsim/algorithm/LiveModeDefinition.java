package dsim.algorithm;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.Storage;
import dsim.document.Document;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/// A [LiveMode] as dsim reads it.
///
/// @param <C> the configuration of the algorithm
/// @param <M> its messages
/// @param <O> further options of the command
public final class LiveModeDefinition<C extends Record, M, O extends Record> {

    /// The command above.
    public enum Command {
        /// Runs a client or a peer.
        LIVE,
        /// Runs a server.
        SERVE
    }

    /// Another spelling of an option.
    ///
    /// @param name the spelling, without hyphens in front
    /// @param parameter the parameter that it sets
    /// @param value the value that it sets; empty: it is given on the command line
    /// @param doc what it does; empty: what the parameter means
    public record Alias(String name, String parameter, Optional<String> value, String doc) {}

    /// An option that writes a section of the report to a file.
    ///
    /// @param option its name, without hyphens in front
    /// @param section the key of a [dsim.document.Listing]
    /// @param doc what the file contains
    public record SectionFile(String option, String section, String doc) {}

    /// A dialect, and the port that is reserved for it.
    public record DialectPort(String dialect, int port) {}

    /// A report made from a file, without a run.
    @FunctionalInterface
    public interface FileReport<O> {

        /// Makes the report.
        ///
        /// @throws IllegalArgumentException if the file has no such content; the message is shown to the user
        Document of(O options, InputFile file, ProgressListener progress);
    }

    private final Builder<C, M, O> parts;

    private LiveModeDefinition(Builder<C, M, O> parts) {
        this.parts = parts;
    }

    public Command command() {
        return parts.command;
    }

    /// Returns the name of the subcommand of `live` or `serve`.
    public String word() {
        return parts.word;
    }

    public String summary() {
        return parts.summary;
    }

    public Class<O> options() {
        return parts.options;
    }

    public ImmutableList<Alias> aliases() {
        return parts.aliases.build();
    }

    public ImmutableList<SectionFile> files() {
        return parts.files.build();
    }

    /// The nodes that run.
    ///
    /// @param options further options as given
    /// @param now the time, in the time zone of the user
    /// @throws IllegalArgumentException if the options contradict each other; the message is shown to the user
    public String scenario(O options, ZonedDateTime now) {
        return parts.scenario.apply(options, now);
    }

    public int port(C config) {
        return parts.port.applyAsInt(config);
    }

    /// The parameters that have another default in this command, with their values as they are written.
    public ImmutableMap<String, String> defaults() {
        return parts.defaults.buildOrThrow();
    }

    /// Returns the parameters in which a host name is replaced by all its addresses.
    public ImmutableMap<String, Function<C, ImmutableList<Address>>> addressLists() {
        return parts.addressLists.buildOrThrow();
    }

    /// See [Builder#dialectPort].
    public Optional<DialectPort> dialectPort() {
        return parts.dialectPort;
    }

    /// The parameters that an argument [stands for][Builder#shorthand]; none for an ordinary value.
    public ImmutableMap<String, String> shorthand(String argument) {
        return parts.shorthand.apply(argument);
    }

    /// See [Builder#implying].
    public ImmutableMap<String, String> implied(Map<String, String> chosen) {
        return parts.implied.apply(chosen);
    }

    /// See [Builder#expecting].
    public Optional<String> expectations(C config) {
        return parts.expectations.apply(config);
    }

    public boolean isIpv4Only() {
        return parts.isIpv4Only;
    }

    /// See [Builder#servingIpv4Peers].
    public boolean servesIpv4Peers() {
        return parts.servesIpv4Peers;
    }

    public boolean isAnnouncingAddress() {
        return parts.isAnnouncingAddress;
    }

    public boolean isSharingHost(C config) {
        return parts.isSharingHost.test(config);
    }

    public Optional<Function<C, byte[]>> sampleRequest() {
        return parts.sampleRequest;
    }

    /// Reads messages from a file for `--offline`, if the command supports that.
    public Optional<BiFunction<C, InputFile, MessageFile<M>>> offlineMessages() {
        return parts.offlineMessages;
    }

    /// Makes a report from a file for `--offline`, if the command supports that.
    public Optional<FileReport<O>> offlineReport() {
        return parts.offlineReport;
    }

    /// Creates the storage of the first node of the main group, if the command replaces the algorithm's storage.
    ///
    /// @param directory the working directory of the user
    /// @throws IllegalArgumentException if the stored data do not suit the options; the message is shown to the user
    /// @throws java.io.UncheckedIOException if a file cannot be read or written
    public Optional<Storage<M>> storage(O options, Path directory) {
        return parts.storage.map(factory -> factory.apply(options, directory));
    }

    public LiveObserver observer(LiveRequest<C, O> request) {
        return parts.observer.apply(request);
    }

    /// A new model of the other programs of a run; empty if the mode has none.
    public Optional<LiveModel> model(C config) {
        return parts.model.map(factory -> factory.apply(config));
    }

    /// The builder with the settings that only dsim's own algorithms use.
    public static final class Builder<C extends Record, M, O extends Record> extends LiveMode.Builder<C, M, O> {

        private final Command command;
        private final String word;
        private final String summary;
        private final ImmutableList.Builder<Alias> aliases = ImmutableList.builder();
        private final ImmutableList.Builder<SectionFile> files = ImmutableList.builder();
        private final ImmutableMap.Builder<String, String> defaults = ImmutableMap.builder();
        private final ImmutableMap.Builder<String, Function<C, ImmutableList<Address>>> addressLists =
                ImmutableMap.builder();
        private Optional<DialectPort> dialectPort = Optional.empty();
        private Function<Map<String, String>, ImmutableMap<String, String>> implied = _ -> ImmutableMap.of();
        private Function<String, ImmutableMap<String, String>> shorthand = _ -> ImmutableMap.of();
        private Function<C, Optional<String>> expectations = _ -> Optional.empty();
        private boolean isIpv4Only;
        private boolean servesIpv4Peers;
        private boolean isAnnouncingAddress;
        private Predicate<C> isSharingHost = _ -> false;
        private Class<O> options;
        private BiFunction<O, ZonedDateTime, String> scenario;
        private ToIntFunction<C> port = _ -> 0;
        private Function<LiveRequest<C, O>, LiveObserver> observer = _ -> _ -> {};

        private Optional<BiFunction<O, Path, Storage<M>>> storage = Optional.empty();
        private Optional<BiFunction<C, InputFile, MessageFile<M>>> offlineMessages = Optional.empty();
        private Optional<Function<C, LiveModel>> model = Optional.empty();
        private Optional<FileReport<O>> offlineReport = Optional.empty();
        private Optional<Function<C, byte[]>> sampleRequest = Optional.empty();

        Builder(Command command, String word, String summary, String algorithm, Class<O> options) {
            this.command = command;
            this.word = word;
            this.summary = summary;
            this.options = options;
            this.scenario = (_, _) -> "nodes: {" + word + ": {run: " + algorithm + "}}";
        }

        @Override
        @SuppressWarnings("unchecked") // nothing has used the record before
        public <P extends Record> Builder<C, M, P> options(Class<P> record) {
            Builder<C, M, P> typed = (Builder<C, M, P>) this;
            typed.options = record;
            return typed;
        }

        @Override
        public Builder<C, M, O> scenario(Function<O, String> yaml) {
            return scenario((given, _) -> yaml.apply(given));
        }

        @Override
        public Builder<C, M, O> scenario(BiFunction<O, ZonedDateTime, String> yaml) {
            scenario = yaml;
            return this;
        }

        @Override
        public Builder<C, M, O> port(ToIntFunction<C> byConfig) {
            port = byConfig;
            return this;
        }

        @Override
        public Builder<C, M, O> sampleRequest(Function<C, byte[]> bytes) {
            sampleRequest = Optional.of(bytes);
            return this;
        }

        @Override
        public Builder<C, M, O> byDefault(String parameter, String value) {
            defaults.put(parameter, value);
            return this;
        }

        @Override
        public Builder<C, M, O> everyAddress(String parameter, Function<C, ImmutableList<Address>> value) {
            addressLists.put(parameter, value);
            return this;
        }

        /// Ties a value of `--dialect` to the server's port. The port selects the dialect, and with the dialect, an
        /// address needs no port.
        public Builder<C, M, O> dialectPort(String dialect, int reserved) {
            dialectPort = Optional.of(new DialectPort(dialect, reserved));
            return this;
        }

        /// Lets an argument stand for values of other parameters, as the name of a service stands for its URL and
        /// protocol.
        ///
        /// @param parameters returns no values for an ordinary argument; the user reads its [IllegalArgumentException]
        public Builder<C, M, O> shorthand(Function<String, ImmutableMap<String, String>> parameters) {
            shorthand = parameters;
            return this;
        }

        /// Derives defaults from the values that the user has chosen, or that dsim tries after a refusal. Both maps
        /// contain values as they are written, by the names of their options.
        public Builder<C, M, O> implying(Function<Map<String, String>, ImmutableMap<String, String>> defaults) {
            implied = defaults;
            return this;
        }

        /// Replaces the scenario's list `expect` if the parameters of the main group meet a condition.
        public Builder<C, M, O> expecting(Predicate<C> when, String yaml) {
            expectations = config -> when.test(config) ? Optional.of(yaml) : Optional.empty();
            return this;
        }

        /// Warns if the server listens at an IPv6 address, which its peers could not announce.
        public Builder<C, M, O> servingIpv4Peers() {
            servesIpv4Peers = true;
            return this;
        }

        @Override
        public Builder<C, M, O> ipv4Only() {
            isIpv4Only = true;
            return this;
        }

        @Override
        public Builder<C, M, O> announcingAddress() {
            isAnnouncingAddress = true;
            return this;
        }

        @Override
        public Builder<C, M, O> sharingHost(Predicate<C> when) {
            isSharingHost = when;
            return this;
        }

        @Override
        public Builder<C, M, O> alias(String name, String parameter) {
            aliases.add(new Alias(name, parameter, Optional.empty(), ""));
            return this;
        }

        @Override
        public Builder<C, M, O> flag(String name, String setting, String doc) {
            int equals = setting.indexOf('=');
            aliases.add(new Alias(name, setting.substring(0, equals), Optional.of(setting.substring(equals + 1)), doc));
            return this;
        }

        /// An option that writes a section of the report to a file:
        /// `file("write-block", "tampered-block", "writes ...")`.
        ///
        /// @param section the key of a [dsim.document.Listing]
        /// @param doc what it does, at most ten words, without a full stop
        public Builder<C, M, O> file(String option, String section, String doc) {
            files.add(new SectionFile(option, section, doc));
            return this;
        }

        @Override
        public Builder<C, M, O> storage(BiFunction<O, Path, Storage<M>> factory) {
            storage = Optional.of(factory);
            return this;
        }

        @Override
        public Builder<C, M, O> observer(Function<LiveRequest<C, O>, LiveObserver> perRun) {
            observer = perRun;
            return this;
        }

        /// Adds `--offline FILE`: the simulator delivers the messages of a file to one node at their times. No socket
        /// is opened; the observer reports on the run.
        ///
        /// @param reader throws [IllegalArgumentException] if the file is wrong; the message is shown to the user
        public Builder<C, M, O> offline(BiFunction<C, InputFile, MessageFile<M>> reader) {
            offlineMessages = Optional.of(reader);
            return this;
        }

        /// Adds `--offline FILE`: a report is made from a file, without a run.
        public Builder<C, M, O> offline(FileReport<O> report) {
            offlineReport = Optional.of(report);
            return this;
        }

        @Override
        public Builder<C, M, O> model(Function<C, LiveModel> perRecording) {
            model = Optional.of(perRecording);
            return this;
        }

        LiveModeDefinition<C, M, O> build() {
            return new LiveModeDefinition<>(this);
        }
    }
}
